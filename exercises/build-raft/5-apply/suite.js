// The tests that stage 5 adds.

const WRITES = ["put", "cas"];

/** Ann's operation commits, but the reply is lost. Ben overwrites the value, `leader` gets Ann's retry, and Ben checks his value. */
const loseReply = (operation, change, leader) => [
  elect("S1", "S2"), append("S1", "Ann", operation), copy("S1", ["S2"]), deliver(["S2"], "S1"), lose(),
  perform("Ben", "put", "S1", ["S2"]), lose(), ...change,
  finish("Ann", leader, [leader === "S1" ? "S2" : "S1"]), perform("Ben", "cas", leader, [leader === "S1" ? "S2" : "S1"]),
];

/** Many operations on two keys, so that indexes and sequence numbers pass 9. */
const longRun = (name, schedules, requests) => ({
  name,
  schedules,
  ...cluster(THREE, 2, requests),
  untimed: false,
  minRequests: 30,
  maxRequests: 40,
  duration: 4000,
  settle: 10000,
});

const applyTests = (budget) => [
  scripted("The reply to a put is lost", budget(15, 4), cluster(THREE, 2, WRITES), () => loseReply("put", [], "S1")),
  scripted("The reply to a cas is lost", budget(15, 4), cluster(THREE, 2, WRITES), () => loseReply("cas", [], "S1")),
  scripted("A retry reaches a new leader", budget(15, 4), cluster(THREE, 2, WRITES), () => loseReply("cas", [elect("S2", "S1")], "S2")),
  scripted("A retry arrives after every server restarts", budget(15, 4), cluster(THREE, 2, WRITES), () =>
    loseReply("cas", [restart("S1", "S2", "S3"), elect("S1", "S2")], "S1")),
  scripted("A retry arrives before the first attempt commits", budget(20, 6), cluster(THREE, 2, WRITES), () => [
    elect("S1", "S2"), append("S1", "Ann", "cas"), [{ groups: [["S1", "Ann"]], timers: ["Ann"], until: () => false, steps: 2, optional: true }],
    copy("S1", ["S2"]), deliver(["S2"], "S1"), lose(), finish("Ann", "S1", ["S2"]), perform("Ann", "cas", "S1", ["S2"]),
  ]),
  scripted("An old request arrives after a newer one", budget(20, 6), cluster(THREE, 1, WRITES), () => [
    elect("S1", "S2"), perform("Ann", "put", "S1", ["S2"]), perform("Ann", "put", "S1", ["S2"]),
    elect("S2", "S1"), deliver(["Ann"], "S2"), perform("Ann", "cas", "S2", ["S1"]),
  ]),
  scripted("A server restarts and rebuilds its store", budget(15, 4), cluster(FIVE, 2, WRITES), () => [
    elect("S1", "S2", "S3"), perform("Ann", "cas", "S1", ["S2", "S3"]), perform("Ann", "cas", "S1", ["S2", "S3"]), lose(), restart("S1"),
    elect("S1", "S2", "S3"), perform("Ben", "cas", "S1", ["S2", "S3"]), perform("Ann", "cas", "S1", ["S2", "S3"]),
  ]),
  longRun("Many writes to two keys", budget(4, 1), [...WRITES, "put y", "cas y"]),
  { name: "Random faults in retries, three servers", schedules: budget(150, 15), steps: 200, ...cluster(THREE, 2, WRITES), ...withCommitRule() },
  { name: "Random faults in retries, five servers", schedules: budget(40, 4), steps: 250, ...cluster(FIVE, 2, WRITES), ...withCommitRule() },
];
