// The tests that stage 2 adds.

const replicationTests = (budget) => [
  scripted("A follower that missed entries catches up", budget(20, 5), cluster(THREE, 1), () => [
    elect("S1", "S2"), ...Array.from({ length: 4 }, () => perform("Ann", "put", "S1", ["S2"])), lose(),
  ]),
  scripted("Entries arrive out of order", budget(30, 8), cluster(THREE, 3), () => [
    elect("S1", "S2", "S3"), append("S1", "Ann"), talk("S1", [], 1), append("S1", "Ben"), append("S1", "Cem"), talk("S1", [], 1),
    deliver(["S1"], "S2"), copy("S1", ["S2", "S3"]),
  ]),
  scripted("A new leader finds where a short log ends", budget(30, 8), cluster(THREE, 1), () => [
    elect("S1", "S2"), ...Array.from({ length: 3 }, () => perform("Ann", "put", "S1", ["S2"])), copy("S1", ["S2"]), lose(),
    elect("S2", "S1"), talk("S2", [], 3), deliver(["S2"], "S3"), talk("S2", ["S3"], 20), request("Ann"),
  ]),
  scripted("A new leader replaces conflicting entries", budget(30, 8), cluster(THREE, 3), () => [
    elect("S1", "S2"), append("S1", "Ann"), append("S1", "Ben"), lose(),
    elect("S2", "S3"), append("S2", "Cem"), copy("S2", ["S3"]), lose(),
    elect("S3", "S2"), appendOwn("S3", "Ann"), copy("S3", ["S1"]),
  ]),
  scripted("A replaced leader keeps sending entries", budget(20, 5), cluster(THREE, 2), () => [
    elect("S1", "S2"), elect("S3", "S2"), append("S3", "Ben"), copy("S3", ["S2"]), append("S1", "Ann"), talk("S1", ["S2"], 10),
  ]),
  scripted("Three of five servers keep copying", budget(10, 2), cluster(FIVE, 2), () => [elect("S5", "S3", "S4"), append("S5", "Ann"), copy("S5", ["S1"])], {
    ending: { crash: ["S4", "S5"], requests: [["Ben", "put"]] },
    liveness: livenessOf(THREE),
  }),
  { name: "Random faults in replication, three servers", schedules: budget(160, 12), ...cluster(THREE, 2) },
  { name: "Random faults in replication, five servers", schedules: budget(60, 4), steps: 200, ...cluster(FIVE, 2) },
];
