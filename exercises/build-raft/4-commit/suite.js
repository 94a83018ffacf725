// The tests that stage 4 adds.

/** The keys of a random test, which also checks the commit rule itself. */
const withCommitRule = () => ({ safety: { ...SAFETY, "The commit rule": commitRule } });

/** S1 loses entries that it had copied to S2, is elected again, and copies a new entry at one of their indexes to S4. */
const leadTwice = (afterCopying, afterElection) => [
  elect("S1", "S2", "S3", "S4", "S5"), lose(), append("S1", "Ann"), append("S1", "Ben"), afterCopying,
  elect("S3", "S4", "S5"), appendOwn("S3", "Cem"), copy("S3", ["S1"]),
  elect("S1", "S4", "S5"), appendOwn("S1", "Ann"), afterElection, copy("S1", ["S4"]), deliver(["S4"], "S1"),
];

const commitTests = (budget) => [
  scripted("A write commits with one server down", budget(10, 2), cluster(THREE, 2), () => [elect("S1", "S2")], {
    ending: { crash: ["S3"], requests: [["Ann", "put"], ["Ben", "put"]] },
    liveness: livenessOf(["S1", "S2"]),
  }),
  scripted("Two of five servers commit nothing", budget(20, 5), cluster(FIVE, 1), () => [
    elect("S1", "S2", "S3"), append("S1", "Ann"), talk("S1", ["S2", "Ann"], 25),
  ]),
  scripted("A reply covers only the entries that were sent", budget(20, 5), cluster(THREE, 3), () => [
    elect("S1", "S2"), append("S1", "Ann"), append("S1", "Ben"), append("S1", "Cem"), talk("S1", ["S2"], 12),
  ]),
  scripted("A deposed leader's write is overwritten", budget(20, 6), cluster(THREE, 3), () => [
    elect("S1", "S2"), append("S1", "Ann"), append("S1", "Cem"), lose(),
    elect("S2", "S3"), perform("Ben", "put", "S2", ["S3"]), perform("Ben", "put", "S2", ["S3"]),
    talk("S2", ["S1"], 25), deliver(["S1"], "Ann"), deliver(["S1"], "Cem"),
  ]),
  scripted("A follower with a stale entry learns of commits", budget(20, 6), cluster(THREE, 2), () => [
    elect("S1", "S2"), perform("Ann", "put", "S1", ["S2"]), perform("Ann", "put", "S1", ["S2"]), copy("S1", ["S2"]), append("S1", "Ann"), lose(),
    elect("S2", "S3"), perform("Ben", "put", "S2", ["S3"]), copy("S2", ["S3"]), lose(),
    elect("S3", "S2"), perform("Ben", "put", "S3", ["S2"]), lose(), talk("S3", ["S1"], 20),
  ]),
  scripted("A new leader knows of fewer commits than its follower", budget(20, 5), cluster(THREE, 1), () => [
    elect("S1", "S2"), perform("Ann", "put", "S1", ["S2"]), lose(), elect("S2", "S3"), talk("S2", ["S1"], 10),
  ]),
  scripted("Leaders fail with entries in flight (Figure 8)", budget(40, 12), cluster(THREE, 3), () => [
    elect("S1", "S2"), append("S1", "Ann"), append("S1", "Ben"), lose(),
    elect("S3", "S2"), appendOwn("S3", "Cem"), lose(), restart("S1", "S3"),
    elect("S1", "S2"), copy("S1", ["S2"], 2), deliver(["S2"], "S1"), lose(), tryToElect("S3", "S2"),
  ]),
  scripted("A leader is elected a second time", budget(30, 8), cluster(FIVE, 3), () =>
    leadTwice([...copy("S1", ["S2"]), ...deliver(["S2"], "S1"), ...lose()], [])),
  scripted("Replies from an earlier term arrive", budget(30, 8), cluster(FIVE, 3), () =>
    leadTwice([{ ...copy("S1", ["S2"], 2)[0], block: [["S2", "S1"]] }], deliver(["S2"], "S1"))),
  { name: "Random faults in commits, three servers", schedules: budget(200, 20), ...cluster(THREE, 3), ...withCommitRule() },
  { name: "Random faults in commits, five servers", schedules: budget(60, 6), steps: 250, ...cluster(FIVE, 2), ...withCommitRule() },
];
