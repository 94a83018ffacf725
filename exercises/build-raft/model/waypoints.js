// The building blocks of scripts. Each returns waypoints that name a goal and not the messages that reach it, so that they
// work for any design. Messages outside a waypoint's group wait, and may arrive in a later one.

const lose = () => [{ lose: true, groups: [], until: () => true }];
const restart = (...servers) => [{ crash: servers, restart: servers, groups: [], until: () => true }];

/** Lets `candidate` win an election among `voters`. */
function elect(candidate, ...voters) {
  const groups = [[candidate, ...voters]];
  const until = ({ nodes }) =>
    isLeader(nodes[candidate]) &&
    Object.keys(nodes).every((name) => name === candidate || !isServer(name) || !outranks(nodes[name], nodes[candidate]));
  const outranks = (other, state) => isLeader(other) && termOf(other) > termOf(state);
  // In some designs, a voter stays loyal to the old leader until its own timer fires.
  return [
    { groups, timers: [candidate], until, steps: 25 * voters.length, optional: true },
    { groups: voters.map((name) => [name]), until, steps: 18 * voters.length, optional: true },
    { groups, timers: [candidate], until, steps: 25 * voters.length },
  ];
}

/** Gives `candidate` every chance to win an election that it should lose. */
const tryToElect = (candidate, ...voters) => elect(candidate, ...voters).map((waypoint) => ({ ...waypoint, optional: true }));

/** Lets each of `servers` start an election, whose messages wait. */
const campaign = (...servers) =>
  servers.map((name) => ({ groups: [[name]], until: ({ nodes }) => nodes[name].role !== "follower", steps: 10, optional: true }));

const isIdle = ({ nodes }, client) => nodes[client].disk.current === null;

/** Makes `client` start an operation, unless it still waits for one. */
const request = (client, operation = "put") => [
  { groups: [], until: () => true, plan: (world) => ({ requests: isIdle(world, client) ? [[client, operation]] : [] }) },
];

const hasCommand = ({ nodes }, name, client) =>
  logOf(nodes[name]).some(({ command }) => command?.client === client && command.seq === nodes[client].disk.seq);

/** Lets `leader` append a command of `client`, without telling the other servers. */
const append = (leader, client, operation) => [
  ...request(client, operation),
  { groups: [[leader, client]], timers: [client], until: (world) => hasCommand(world, leader, client), steps: 20 },
];

/** Like `append`, but only if `leader` has no entry of its own term, such as a no-op. */
function appendOwn(leader, client) {
  const hasOwn = ({ nodes }) => logOf(nodes[leader]).at(-1)?.term === termOf(nodes[leader]);
  return [
    { groups: [], until: () => true, plan: (world) => ({ requests: !hasOwn(world) && isIdle(world, client) ? [[client, "put"]] : [] }) },
    { groups: [[leader, client]], timers: [client], until: hasOwn, steps: 20 },
  ];
}

/** Lets `leader` copy its log, or its first `length` entries, to `followers`. */
function copy(leader, followers, length = Infinity) {
  const names = (state) => logOf(state).slice(0, length).map(entryName);
  const until = ({ nodes }) => {
    const log = names(nodes[leader]);
    return followers.every((name) => commonLength(log, names(nodes[name])) === log.length);
  };
  return [{ groups: [[leader, ...followers]], timers: [leader], until, steps: 60 * followers.length }];
}

/** Delivers the messages from `senders` to `receiver`, and no others. */
const deliver = (senders, receiver) => [
  { groups: senders.map((name) => [name, receiver]), block: senders.map((name) => [receiver, name]), timers: [] },
];

/** Lets `leader` fire its timers and talk to `others` for some steps. */
const talk = (leader, others, steps) => [{ groups: [[leader, ...others]], timers: [leader], until: () => false, steps, optional: true }];

/** Lets `client` finish its operation, with `leader` and `followers`. */
const finish = (client, leader, followers) => [
  { groups: [[leader, ...followers], [leader, client]], timers: [leader, client], until: (world) => isIdle(world, client), steps: 120 },
];

const perform = (client, operation, leader, followers) => [...request(client, operation), ...finish(client, leader, followers)];

/** A test that follows a script. The script is built on demand, because the model may be loaded again for every call. */
function scripted(name, schedules, { nodes, faults }, build, rest) {
  return {
    name,
    schedules,
    nodes,
    faults,
    steps: 0,
    ...rest,
    get script() {
      return build().flat();
    },
  };
}
