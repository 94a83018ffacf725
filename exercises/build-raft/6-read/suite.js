// The tests that stage 6 adds.

const READS = ["get", "put"];

/** Ann's read reaches S1. */
const readAtS1 = () => [...request("Ann", "get"), ...deliver(["Ann"], "S1")];

/** Ann asks the deposed leader S1, which can reach only `others`. */
const readAtOldLeader = (others) => [
  ...readAtS1(), ...deliver(others, "S1"), ...talk("S1", others, 16), ...talk("Ann", ["S1"], 6),
];

/** S2 replies to everything that S1 has sent, and the replies wait. Then S3 takes over, and Ben writes. */
const deposeWithRepliesWaiting = () => [
  ...talk("S1", [], 2), ...deliver(["S1"], "S2"), ...elect("S3", "S2"), ...perform("Ben", "put", "S3", ["S2"]),
];

const readTests = (budget) => [
  scripted("A deposed leader gets a read", budget(5), cluster(THREE, 2, READS), () => [
    elect("S1", "S2"), perform("Ann", "put", "S1", ["S2"]), perform("Ann", "get", "S1", ["S2"]), lose(),
    elect("S2", "S3"), perform("Ben", "put", "S2", ["S3"]), lose(), readAtOldLeader([]),
  ]),
  scripted("A follower that is behind gets a read", budget(3), cluster(THREE, 2, READS), () => [
    elect("S2", "S3"), perform("Ben", "put", "S2", ["S1"]), talk("S2", ["S1"], 4), perform("Ben", "put", "S2", ["S3"]), lose(),
    readAtS1(), exchange("S1", "S2"), exchange("S2", "S3"), talk("S2", ["S1"], 8), deliver(["S1"], "Ann"),
  ]),
  scripted("Replies to old heartbeats arrive after a read", budget(8), cluster(THREE, 2, READS), () => [
    elect("S1", "S2"), perform("Ann", "put", "S1", ["S2", "S3"]), copy("S1", ["S2", "S3"]), perform("Ann", "get", "S1", ["S2"]), copy("S1", ["S3"]),
    deposeWithRepliesWaiting(), readAtOldLeader(["S2"]),
  ]),
  scripted("A read arrives while an earlier one waits", budget(8), cluster(THREE, 2, READS), () => [
    elect("S1", "S2"), perform("Ann", "put", "S1", ["S2", "S3"]), copy("S1", ["S2", "S3"]), deliverAll(), readAtS1(),
    deposeWithRepliesWaiting(), finish("Ann", "S3", ["S2"]), readAtOldLeader(["S2"]),
  ]),
  scripted("Heartbeats from before a restart arrive", budget(8), cluster(THREE, 2, READS), () => [
    elect("S1", "S3"), perform("Ann", "get", "S1", ["S3"]), deliver(["S1"], "S2"), perform("Ann", "get", "S1", ["S3"]), restart("S1"),
    elect("S1", "S3"), perform("Ann", "put", "S1", ["S3"]), deposeWithRepliesWaiting(), readAtOldLeader(["S2"]),
  ]),
  scripted("A deposed leader still reaches one of five servers", budget(5), cluster(FIVE, 2, READS), () => [
    elect("S1", "S2", "S3"), perform("Ann", "put", "S1", ["S2", "S3"]), perform("Ann", "get", "S1", ["S2", "S3"]), lose(),
    elect("S3", "S4", "S5"), perform("Ben", "put", "S3", ["S4", "S5"]), lose(), readAtOldLeader(["S2"]),
  ]),
  scripted("A new leader gets a read before its first commit", budget(8), cluster(THREE, 2, READS), () => [
    elect("S2", "S1"), repeat(3, () => perform("Ben", "put", "S2", ["S1"])), putQuietly("Ben", "S2", ["S1"]),
    elect("S1", "S3"), readAtS1(), finish("Ann", "S1", ["S3"]),
  ]),
  scripted("A former leader returns and gets a read", budget(8), cluster(THREE, 2, READS), () => [
    elect("S1", "S2"), perform("Ann", "put", "S1", ["S2"]), perform("Ann", "get", "S1", ["S2"]), copy("S1", ["S2"]),
    elect("S2", "S1"), putQuietly("Ben", "S2", ["S1"]), elect("S1", "S3"), readAtS1(), finish("Ann", "S1", ["S3"]),
  ]),
  scripted("A leader is elected again with a read waiting", budget(6), cluster(THREE, 2, READS), () => [
    elect("S1", "S2"), perform("Ann", "put", "S1", ["S2"]), repeat(3, () => perform("Ann", "get", "S1", ["S2"])), readAtS1(), lose(),
    elect("S2", "S3"), perform("Ben", "put", "S2", ["S3"]), copy("S2", ["S1"]), elect("S1", "S3"), finish("Ann", "S1", ["S3"]), copy("S1", ["S3"]), lose(),
    elect("S3", "S2"), perform("Ben", "put", "S3", ["S2"]), lose(), readAtOldLeader([]),
  ]),
  scripted("A read is answered when nobody writes", budget(4), cluster(THREE, 2, [...READS, "put 0", "get y"]), () => [
    elect("S1", "S2"), perform("Ann", "put 0", "S1", ["S2"]), lose(), restart("S2"),
  ], {
    ending: { crash: ["S1"], requests: [["Ben", "get"], ["Ann", "get y"]] },
    liveness: livenessOf(["S2", "S3"]),
  }),
  scripted("The messages for a read are lost", budget(3), cluster(THREE, 1, READS), () => [
    elect("S1", "S2"), perform("Ann", "put", "S1", ["S2", "S3"]), deliverAll(), readAtS1(), stayInOffice("S1", "S2", "S3"),
  ], thenPut()),
  longRun("Many reads and writes of two keys", budget(2), [...READS, "cas"]),
  { name: "Random faults, three servers", schedules: budget(120), steps: 200, maxRequests: 10, ...cluster(THREE, 3, [...READS, "cas"]), ...withCommitRule() },
  { name: "Random faults, five servers", schedules: budget(20), steps: 250, maxRequests: 8, ...cluster(FIVE, 2, [...READS, "cas"]), ...withCommitRule() },
];
