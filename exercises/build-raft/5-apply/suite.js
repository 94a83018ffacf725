// The tests that stage 5 adds.

const WRITES = ["put", "cas"];
const WRITES_OF_0 = [...WRITES, "put 0", "cas to 0", "cas from 0"];

/** Ann writes 0, but the reply is lost. Ben replaces the 0, `leader` gets Ann's retry, and Ben checks his value. */
const loseReply = (operation, change, leader = "S1", follower = "S2") => [
  elect("S1", "S2"), append("S1", "Ann", operation), commit("S1", ["S2"]), lose(),
  perform("Ben", "cas from 0", "S1", ["S2"]), talk("S1", ["S2"], 3), lose(), change,
  finish("Ann", leader, [follower]), perform("Ben", "cas", leader, [follower]),
];

/** Many operations on two keys, under random faults. */
const longRun = (name, schedules, requests) => ({
  name,
  schedules,
  ...cluster(THREE, 2, [...requests, ...requests.map((request) => `${request} y`)]),
  untimed: false,
  minRequests: 30,
  maxRequests: 40,
  duration: 4000,
  settle: 10000,
});

const applyTests = (budget) => [
  scripted("The reply to a put is lost", budget(8, 2), cluster(THREE, 2, WRITES_OF_0), () => loseReply("put 0", [])),
  scripted("The reply to a cas is lost", budget(8, 2), cluster(THREE, 2, WRITES_OF_0), () => loseReply("cas to 0", [])),
  scripted("A failed cas is repeated", budget(8, 3), cluster(THREE, 2, WRITES_OF_0), () => [
    elect("S1", "S2"), append("S1", "Ann", "cas from 0"), commit("S1", ["S2"]), lose(), finish("Ann", "S1", ["S2"]),
    perform("Ben", "put 0", "S1", ["S2"]), copy("S1", ["S2"]), elect("S2", "S1"), deliver(["Ann"], "S2"), perform("Ben", "cas", "S2", ["S1"]),
  ]),
  scripted("A retry reaches a new leader", budget(8, 3), cluster(THREE, 2, WRITES_OF_0), () => loseReply("cas to 0", elect("S2", "S1"), "S2", "S1")),
  scripted("A retry arrives after every server restarts", budget(8, 3), cluster(THREE, 2, WRITES_OF_0), () =>
    loseReply("cas to 0", [...restart("S1", "S2", "S3"), ...elect("S1", "S2")])),
  scripted("A retry arrives before the first attempt commits", budget(10, 3), cluster(THREE, 2, WRITES_OF_0), () => [
    elect("S1", "S2"), append("S1", "Ann", "put 0"), append("S1", "Ben", "cas from 0"), talk("Ann", ["S1"], 2),
    commit("S1", ["S2"]), lose(), finish("Ben", "S1", ["S2"]), perform("Ben", "cas", "S1", ["S2"]), stayInOffice("S1", "S2", "S3"),
  ], { ending: {} }),
  scripted("A new leader gets a retry before it commits the first attempt", budget(10, 5), cluster(THREE, 2, WRITES_OF_0), () => [
    elect("S1", "S2"), append("S1", "Ann", "put 0"), append("S1", "Ben", "cas from 0"), copy("S1", ["S2"]), lose(),
    elect("S2", "S3"), talk("Ann", ["S2"], 2), appendOwn("S2", "Ann"), commit("S2", ["S3"]), stayInOffice("S2", "S1", "S3"),
  ], { ending: { requests: [["Ben", "cas"]] } }),
  scripted("An overwritten command is retried", budget(10, 3), cluster(THREE, 2, WRITES_OF_0), () => [
    elect("S1", "S2"), append("S1", "Ann", "put 0"), lose(), elect("S2", "S3"), perform("Ben", "cas from 0", "S2", ["S3"]), copy("S2", ["S1"]), lose(),
    elect("S1", "S3"), finish("Ann", "S1", ["S3"]), perform("Ben", "cas from 0", "S1", ["S3"]),
  ]),
  scripted("An old request arrives after a newer one", budget(15, 6), cluster(THREE, 2, WRITES), () => [
    elect("S1", "S2"), repeat(2, () => perform("Ann", "put", "S1", ["S2"])), perform("Ben", "put", "S1", ["S2"]), copy("S1", ["S2"]),
    elect("S2", "S1"), deliver(["Ann"], "S2"), append("S2", "Ann", "cas"), finish("Ann", "S2", ["S1"]), perform("Ben", "cas", "S2", ["S1"]),
  ]),
  scripted("A server restarts and rebuilds its store", budget(8, 2), cluster(FIVE, 2, WRITES), () => [
    elect("S1", "S2", "S3"), repeat(2, () => perform("Ann", "cas", "S1", ["S2", "S3"])), lose(), restart("S1"),
    elect("S1", "S2", "S3"), perform("Ben", "cas", "S1", ["S2", "S3"]), perform("Ann", "cas", "S1", ["S2", "S3"]),
  ]),
  scripted("A client sends more than nine commands", budget(2, 1), cluster(THREE, 2, [...WRITES_OF_0, "cas y"]), () => [
    elect("S1", "S2"), repeat(12, (index) => perform("Ann", index % 2 ? "cas y" : "cas", "S1", ["S2"])), copy("S1", ["S2"]),
    elect("S2", "S1"), perform("Ann", "cas to 0", "S2", ["S1"]), perform("Ben", "cas from 0", "S2", ["S1"]), perform("Ann", "cas y", "S2", ["S1"]),
  ]),
  longRun("Many writes to two keys", budget(4, 1), WRITES),
  { name: "Random faults in retries, three servers", schedules: budget(120, 10), steps: 200, ...cluster(THREE, 2, WRITES), ...withCommitRule() },
  { name: "Random faults in retries, five servers", schedules: budget(30, 3), steps: 250, ...cluster(FIVE, 2, WRITES), ...withCommitRule() },
];
