// The generated tests of the store. Each combines a way in which S1 becomes the leader with something that then happens to it.

/** Performs several reads, so that a stale read counter exceeds the next term's counter. */
const observeOften = (leader, follower) => repeat(3, () => complete(leader, [follower], observing("x")));

/** In each, S1 ends as the leader, S3 can hear it, and some operations are unfinished. */
const LEADERS = {
  "The first leader": () => [elect("S1", "S3"), work("S1", ["S3"], 2), interrupt("S1", "S3")],
  "A new leader": () => [
    elect("S2", "S1"), work("S2", ["S1"], 3), interrupt("S2", "S1"), sometimes("restart", 0.3, restart("S1")), elect("S1", "S3"),
  ],
  "A restarted leader": () => [
    elect("S1", "S3"), work("S1", ["S3"], 2), observeOften("S1", "S3"), sometimes("delay", 0.5, deliver(["S1"], "S2")),
    interrupt("S1", "S3", { loses: 0.3 }), restart("S1"), sometimes("restart", 0.5, restart("S2", "S3")), elect("S1", "S3"),
  ],
  "A reelected leader": () => [
    elect("S1", "S2"), work("S1", ["S2"], 1), observeOften("S1", "S2"), interrupt("S1", "S2", { copies: 0.4 }),
    elect("S2", "S3"), complete("S2", ["S1"], writing), sometimes("interrupt", 0.5, submit("S2", anything)),
    sometimes("lose", 0.7, lose()), elect("S1", "S3"),
  ],
};

/** The deposed leader S1 gets requests, and then the replies that `others` sent it before and after it was deposed. */
function askDeposed(others) {
  const first = (world) => (!hasReads(world) && draw(world, "again") < 0.4 ? rewriting : observing("x"))(world);
  return [
    ...submit("S1", first), ...sometimes("second", 0.6, submit("S1", observing("x"))), ...sometimes("third", 0.6, submit("S1", anything)),
    ...sometimes("retry", 0.8, retry("S1")),
    ...deliver(others, "S1"), ...talk("S1", [], 2), ...answerAll("S1"), ...talk("S1", others, 12), ...answerAll("S1"),
  ];
}

/** S1 settles into its term, and starts operations that S2 acknowledges. Those replies are delayed. */
const delayReplies = () => [
  sometimes("early", 0.5, submit("S1", observing("x"))), sometimes("early", 0.3, submit("S1", observing("y"))),
  completeAll("S1", ["S3"]), sometimes("write", 0.5, complete("S1", ["S3"], writing)),
  copy("S1", ["S3"]), sometimes("catch up", 0.5, copy("S1", ["S2"])),
  sometimes("waiting", 0.65, submit("S1", observing("x"))), sometimes("waiting write", 0.3, submit("S1", writing)),
  talk("S1", [], 1), deliver(["S1"], "S2"), deliver(["S1"], "S3"), sometimes("confirm", 0.5, deliver(["S3"], "S1")),
];

/** S3 takes over and writes. S1 gets requests before it knows, and may then catch up, or even lead again, while they still wait. */
const depose = () => [
  elect("S3", "S2"), sometimes("write y", 0.4, complete("S3", ["S2"], (world) => informedCas(world, "y"))), complete("S3", ["S2"], writing),
  sometimes("move on", 0.3, completeAll("S3", ["S2"])), askDeposed(["S2"]),
  sometimes("rejoin", 0.35, [...lose(), ...copy("S3", ["S1"]), ...talk("S3", ["S1"], 4), ...answerAll("S1")]),
  complete("S3", ["S2"], observing("x")),
  sometimes("return", 0.15, [...lose(), ...copy("S3", ["S1"]), ...elect("S1", "S2"), ...talk("S1", ["S2"], 12), ...answerAll("S1")]),
];

const EVENTS = {
  "loses messages": {
    build: () => [sometimes("early", 0.7, submit("S1", observing("x"))), sometimes("retry", 0.5, retry("S1")), stayInOffice("S1", "S2", "S3")],
    keys: { ending: {} },
  },
  "is deposed": { build: () => [...delayReplies(), ...depose()] },
  "gets retries": {
    build: () => [
      sometimes("early", 0.6, submit("S1", observing("x"))), sometimes("early retry", 0.5, retry("S1")),
      sometimes("overtake", 0.4, complete("S1", ["S3"], anything)), retry("S1"), audit(),
    ],
  },
};

/** The server with the most up-to-date log. */
function bestServer({ nodes }) {
  const lastTerm = (name) => logOf(nodes[name]).at(-1)?.term ?? 0;
  return THREE.toSorted((one, other) => lastTerm(other) - lastTerm(one) || logOf(nodes[other]).length - logOf(nodes[one]).length)[0];
}

/** A few steps between two random servers and the clients, sometimes after a request, a restart, or the loss of all messages. */
function disturb(round) {
  const plan = (world) => {
    const chance = (label, probability) => draw(world, `${label} ${round}`) < probability;
    const active = chance("stay", 0.65) ? bestServer(world) : pick(world, `active ${round}`, THREE);
    const other = pick(world, `other ${round}`, THREE.filter((name) => name !== active));
    const restarted = chance("restart", 0.15) ? [pick(world, `restarted ${round}`, THREE)] : [];
    const [client, operation] = anything(world);
    return {
      crash: restarted,
      restart: restarted,
      lose: chance("lose", 0.2),
      requests: client ? [[client, operation]] : [],
      groups: [[active, other], [active, ...CLIENTS]],
      timers: [active, pick(world, `timeout ${round}`, CLIENTS)],
      steps: pick(world, `steps ${round}`, [3, 6, 10, 20]),
    };
  };
  return [{ plan, until: () => false, optional: true }];
}

/** Lets the server with the best log lead until S1 has that log, and then elects S1. */
function reunite() {
  const names = (world, name) => logOf(world.nodes[name]).map(entryName).join();
  const until = (world) => names(world, "S1") === names(world, bestServer(world));
  return [{ groups: [THREE], plan: (world) => ({ timers: [bestServer(world)] }), until, steps: 150 }, ...elect("S1", "S3")];
}

const byOneClient = (world) => [idleClients(world)[0], pick(world, "operation", ["cas", "cas", "cas y", "put"])];

/** The situations that stand alone. */
const SITUATIONS = {
  "Copies of requests arrive late": () => [elect("S1", "S3"), repeat(3, () => [...delayCopy("S1", "S3"), ...lose()])],
  "Replies to a deposed leader arrive late": () => [
    elect("S1", "S3"), complete("S1", ["S2", "S3"], writing), sometimes("observe", 0.6, complete("S1", ["S2", "S3"], observing("x"))),
    copy("S1", ["S2", "S3"]), lose(),
    sometimes("waiting", 0.85, submit("S1", (world) => (draw(world, "write") < 0.3 ? writing : observing("x"))(world))),
    talk("S1", [], 1), deliver(["S1"], "S2"), deliver(["S1"], "S3"), sometimes("confirm", 0.45, deliver(["S3"], "S1")),
    elect("S3", "S2"), complete("S3", ["S2"], writing), sometimes("move on", 0.25, completeAll("S3", ["S2"])),
    askDeposed(["S2"]), inspect("S3", ["S2"], "x"),
  ],
  "A follower that is behind gets requests": () => [
    elect("S2", "S1"), repeat(3, () => complete("S2", ["S1"], writing)), talk("S2", ["S1"], 12), complete("S2", ["S3"], writing), lose(),
    sometimes("restart", 0.2, restart("S1")), sometimes("campaign", 0.3, campaign("S1")),
    submit("S1", observing("x")), exchange("S1", "S2"), exchange("S2", "S3"), talk("S2", ["S1"], 8), answerAll("S1"),
  ],
  "A leader's write is overwritten": () => [
    elect("S1", "S3"), complete("S1", ["S3"], writing), copy("S1", ["S2", "S3"]), lose(),
    sometimes("overlap", 0.6, submit("S1", observing("x"))), deliver(["S1"], "S3"), submit("S1", writing), deliver(["S3"], "S1"), answerAll("S1"), lose(),
    elect("S3", "S2"), complete("S3", ["S2"], observing("x")), sometimes("write", 0.7, complete("S3", ["S2"], writing)),
    copy("S3", ["S1"]), lose(), elect("S1", "S3"), sometimes("early", 0.5, complete("S1", ["S3"], observing("x"))), audit(),
  ],
  "A leader restarts with a long log": () => [
    elect("S1", "S3"), submit("S1", unrepeatable), repeat(12, () => complete("S1", ["S3"], byOneClient)),
    complete("S1", ["S3"], writing), lose(), restart("S1"), elect("S1", "S3"),
    complete("S1", ["S3"], observing("x")), completeAll("S1", ["S3"]), inspect("S1", ["S3"], "x"), inspect("S1", ["S3"], "y"),
  ],
};

const deposeAmongFive = () => [
  elect("S1", "S2", "S3"), work("S1", ["S2", "S3"], 1), complete("S1", ["S2", "S3"], writing), lose(),
  elect("S3", "S4", "S5"), complete("S3", ["S4", "S5"], writing), lose(), askDeposed(["S2"]), complete("S3", ["S4", "S5"], observing("x")),
];

/** Only with five servers can an entry that a follower has stored be overwritten so easily. An earlier command awaits its reply. */
const overwriteAmongFive = () => [
  elect("S5", "S1", "S3"), sometimes("unanswered", 0.7, submit("S5", unrepeatable)), complete("S5", ["S1", "S3"], conflicting),
  copy("S5", ["S1", "S3"]), lose(), submit("S5", writing), copy("S5", ["S1"]), lose(),
  elect("S3", "S2", "S4"), lose(), complete("S3", ["S2", "S4"], anything), complete("S3", ["S2", "S4"], writing), lose(),
  copy("S3", ["S1", "S4"]), lose(), elect("S1", "S2", "S4"), completeAll("S1", ["S3", "S4"]), inspect("S1", ["S3", "S4"], "x"), lose(),
  copy("S1", ["S3", "S4"]), elect("S3", "S2", "S4"), lose(), inspect("S3", ["S1", "S4"], "x"),
];

const auditAfterFaults = () => [elect("S1", "S3"), repeat(9, disturb), reunite(), audit()];

/** The generated tests, with or without reads. `schedules` has a number for each event, and for each other test, by its name. */
function storeTests(withReads, schedules) {
  const [three, five] = [drawingCluster(THREE, withReads), drawingCluster(FIVE, withReads)];
  // Most of these tests check only linearizability. Earlier stages test the properties of logs, which are slow to check. An audit
  // replaces a leader that is stuck, and its long logs would make a deadline unfair.
  const test = (name, build, { nodes = three, count = schedules[name], keys = { safety: {}, liveness: {} } } = {}) =>
    scripted(withReads ? `${name}, with reads` : name, count, nodes, build, keys);
  const combinations = Object.entries(EVENTS).flatMap(([event, { build, keys }]) =>
    Object.entries(LEADERS).map(([leader, lead]) => test(`${leader} ${event}`, () => [...lead(), ...build()], { count: schedules[event], keys })));
  return [
    ...Object.entries(SITUATIONS).map(([name, build]) => test(name, build)),
    ...combinations,
    test("A deposed leader reaches one of five servers", deposeAmongFive, { nodes: five }),
    test("A follower's entry is overwritten", overwriteAmongFive, { nodes: five }),
    test("Every replica is read after random faults", auditAfterFaults),
  ];
}

/** S1 answers a read, applies a write as a follower, and gets another read before it writes as the leader again. */
const readAfterReturn = () => [
  elect("S1", "S3"), complete("S1", ["S3"], writing), complete("S1", ["S3"], observing("x")), lose(),
  elect("S3", "S2"), complete("S3", ["S2"], writing), copy("S3", ["S1"]), talk("S3", ["S1"], 12), lose(),
  elect("S1", "S3"), complete("S1", ["S3"], observing("x")),
];

const returningLeaderTest = () =>
  scripted("A reelected leader reads another leader's write", 4, drawingCluster(THREE, true), readAfterReturn, { safety: {}, liveness: {} });
