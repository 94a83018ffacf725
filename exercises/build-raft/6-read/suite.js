// The tests that stage 6 adds.

const READS = ["get", "put"];

/** Ann asks the deposed leader S1, which can reach only `others`. */
const readAtOldLeader = (others) => [
  request("Ann", "get"), deliver(["Ann"], "S1"), deliver(others, "S1"), talk("S1", ["Ann", ...others], 20), deliver(["S1"], "Ann"),
];

const readTests = (budget) => [
  scripted("A deposed leader gets a read", budget(15), cluster(THREE, 2, READS), () => [
    elect("S1", "S2"), perform("Ann", "put", "S1", ["S2"]), perform("Ann", "get", "S1", ["S2"]), lose(),
    elect("S2", "S3"), perform("Ben", "put", "S2", ["S3"]), lose(), ...readAtOldLeader([]),
  ]),
  scripted("Replies to old heartbeats arrive after a read", budget(20), cluster(THREE, 2, READS), () => [
    elect("S1", "S2"), perform("Ann", "put", "S1", ["S2"]), copy("S1", ["S2", "S3"]), perform("Ann", "get", "S1", ["S2"]),
    talk("S1", [], 2), deliver(["S1"], "S2"), deliver(["S1"], "S3"),
    elect("S2", "S3"), perform("Ben", "put", "S2", ["S3"]), request("Ann", "get"), deliver(["Ann"], "S1"),
    deliver(["S3"], "S1"), deliver(["S1"], "Ann"),
  ]),
  scripted("A deposed leader still reaches one of five servers", budget(15), cluster(FIVE, 2, READS), () => [
    elect("S1", "S2", "S3"), perform("Ann", "put", "S1", ["S2", "S3"]), lose(),
    elect("S3", "S4", "S5"), perform("Ben", "put", "S3", ["S4", "S5"]), lose(), ...readAtOldLeader(["S2"]),
  ]),
  scripted("A new leader gets a read before its first commit", budget(20), cluster(THREE, 2, READS), () => [
    elect("S1", "S2"), perform("Ann", "put", "S1", ["S2"]), perform("Ann", "put", "S1", ["S2"]), lose(),
    elect("S2", "S3"), request("Ben", "get"), deliver(["Ben"], "S2"), finish("Ben", "S2", ["S3"]),
  ]),
  scripted("A leader is elected again with a read waiting", budget(15), cluster(THREE, 2, READS), () => [
    elect("S1", "S2"), perform("Ann", "put", "S1", ["S2"]), perform("Ann", "get", "S1", ["S2", "S3"]), request("Ann", "get"), deliver(["Ann"], "S1"), lose(),
    elect("S2", "S3"), perform("Ben", "put", "S2", ["S3"]), copy("S2", ["S1"]), elect("S1", "S3"), finish("Ann", "S1", ["S3"]), lose(),
    elect("S3", "S2"), perform("Ben", "put", "S3", ["S2"]), lose(), ...readAtOldLeader([]),
  ]),
  scripted("A read is answered when nobody writes", budget(10), cluster(THREE, 2, READS), () => [
    elect("S1", "S2"), perform("Ann", "put", "S1", ["S2"]), lose(), restart("S2"),
  ], {
    ending: { crash: ["S1"], requests: [["Ben", "get"]] },
    liveness: livenessOf(["S2", "S3"]),
  }),
  longRun("Many reads and writes of two keys", budget(3), Object.keys(OPERATIONS)),
  { name: "Random faults, three servers", schedules: budget(150), steps: 200, maxRequests: 10, ...cluster(THREE, 3, [...READS, "cas"]), ...withCommitRule() },
  { name: "Random faults, five servers", schedules: budget(40), steps: 250, maxRequests: 8, ...cluster(FIVE, 2, [...READS, "cas"]), ...withCommitRule() },
];
