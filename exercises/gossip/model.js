// The first values are out of order, contain one another as text, and differ by round numbers.
const VALUES = [12, 1, 0, 21, 2, 120, 999, 256, 100, 512, 10, 128];
const valueOf = (number) => VALUES[number - 1] ?? 200 + ((number * 37) % 800);
const listOf = (values) => (values.length > 4 ? `${values.length} values` : values.map((value) => JSON.stringify(value)).join(", "));

// Calls the reader's handler, and records how it changed `state.values`.
function watch(state, before, out, handler) {
  handler();
  const { values } = state;
  if (!Array.isArray(values)) throw new TypeError("state.values must be an array");
  const [old, now] = [new Set(before), new Set(values)];
  const learned = [...now].filter((value) => !old.has(value));
  const forgot = [...old].filter((value) => !now.has(value));
  const twice = now.size < values.length ? values.filter((value, index) => values.indexOf(value) < index) : [];
  if (learned.length + forgot.length + twice.length === 0) return;
  out.record({ node: out.self, learned, forgot, twice });
  if (forgot.length > 0) out.note(`forgets ${listOf(forgot)}`);
  else if (learned.length > 0) out.note(`learns ${listOf(learned)}`);
}

const listener = {
  init: solution.init,
  onStart: (state, out) => watch(state, [], out, () => solution.onStart?.(state, out)),
  onMessage: (state, from, message, out) => watch(state, [...state.values], out, () => solution.onMessage(state, from, message, out)),
  onTimer: solution.onTimer && ((state, name, out) => watch(state, [...state.values], out, () => solution.onTimer(state, name, out))),
};

function broadcast(state, value, out) {
  out.record({ node: out.self, broadcast: value });
  out.mark("broadcast");
  watch(state, [...state.values], out, () => solution.onBroadcast(state, value, out));
}

const peer = { ...listener, requests: ["broadcast"], onRequest: (state, { number }, out) => broadcast(state, valueOf(number), out) };

// Broadcasts values at the very start, so that they have to outlast the whole outage.
const early = (values, node = listener) => ({
  ...node,
  onStart(state, out) {
    listener.onStart(state, out);
    for (const value of values) broadcast(state, value, out);
  },
});

// Broadcasts one value at `time`, in milliseconds.
const CLIENT_TIMER = "a client’s request";
const late = (time) => ({
  ...listener,
  onStart(state, out) {
    listener.onStart(state, out);
    out.setTimer(CLIENT_TIMER, time);
  },
  onTimer: (state, name, out) => (name === CLIENT_TIMER ? broadcast(state, 7, out) : listener.onTimer?.(state, name, out)),
});

const named = (nodes) => Object.fromEntries(nodes.map((node, index) => [`S${index + 1}`, node]));
const cluster = (size) => named(Array(size).fill(peer));
// The settings for rows 2 to 4 of the table in task.md.
const LARGE = { maxRequests: 6, maxMessages: 10000, maxInFlight: 2000 };
const LONG = { maxRequests: 2, duration: 6000, settle: 8000, maxMessages: 20000, maxInFlight: 5000 };
const BUSY = { minRequests: 60, maxRequests: 60, duration: 2000, settle: 8000, maxMessages: 100000, maxInFlight: 5000 };
// The requests and faults crowd into the start of the 600 ms, so that they race. The deadline stays the same.
const crowded = (duration) => ({ duration, settle: 3600 - duration, minRequests: 2, group: "Values close together" });
const ONE_SENDER = { S1: peer, S2: listener };

// A partition between the nodes of `left` and of `right`, which list the values of each node. No later broadcast gives the
// nodes a new reason to send.
function split(name, group, limits, left, right) {
  const nodes = named([...left, ...right].map((values) => early(values)));
  const names = Object.keys(nodes);
  const partition = [names.slice(0, left.length), names.slice(left.length)];
  return { ...limits, name, group, nodes, faults: { partition }, minRequests: 0, maxRequests: 0, schedules: 1 };
}

// One test for each 100 ms of an outage. In one of them, the last retry before a long backoff is only just lost.
// The model is evaluated for every call, so a test's nodes are built only when they are read.
const CUT = { partition: [["S1"], ["S2"]] };
const sweep = ({ duration = 600, settle = 3000, maxMessages = 3000, maxInFlight = 500 }) =>
  Array.from({ length: duration / 100 }, (_, index) => ({
    name: `A broadcast ${100 * index + 50} ms into an outage of ${duration} ms`,
    group: "A broadcast at any moment of an outage",
    get nodes() {
      return { S1: late(100 * index + 50), S2: listener };
    },
    faults: CUT,
    duration,
    settle,
    maxMessages,
    maxInFlight,
    minRequests: 0,
    maxRequests: 0,
    schedules: 1,
  }));

exercise({
  requires: ["init", "onBroadcast", "onMessage"],
  nodes: cluster(4),
  run: [
    ["S1", "broadcast"],
    ["S4", "broadcast"],
  ],
  faults: { loss: true, duplication: true, delay: true, partition: true },
  maxRequests: 3,
  settle: 3000,
  maxMessages: 3000,
  maxInFlight: 500,
  maxStateBytes: 65536,
  safety: {
    "Each value is learned once"({ history, cite }) {
      const again = history.find(({ twice }) => twice?.length > 0);
      if (!again) return;
      const [value] = again.twice;
      const first = history.findLast(({ node, learned }) => node === again.node && learned?.includes(value)) ?? again;
      return `${again.node} ${cite(first, `learns the value ${JSON.stringify(value)}`)} and ${cite(again, "adds it a second time")}`;
    },
    "Only broadcast values are learned"({ history, cite }) {
      const known = new Set();
      for (const record of history) {
        if (!record.learned) known.add(record.broadcast);
        const invented = record.learned?.find((value) => !known.has(value));
        if (invented !== undefined) return `${record.node} ${cite(record, `adds the value ${JSON.stringify(invented)}`)}, which no node has broadcast`;
      }
    },
  },
  liveness: {
    "Every value reaches every node"({ nodes, history, cite }) {
      for (const origin of history.filter((record) => "broadcast" in record)) {
        const value = origin.broadcast;
        const name = Object.keys(nodes).find((name) => !nodes[name].values.includes(value));
        if (!name) continue;
        const loss = history.findLast(({ node, forgot }) => forgot?.includes(value) && !nodes[node].values.includes(value));
        const start = `${origin.node} ${cite(origin, `broadcasts the value ${value}`)}`;
        return `${start}, but ${loss ? `${loss.node} ${cite(loss, "forgets it")}` : `${name} hasn’t learned it by the deadline`}`;
      }
    },
  },
  tests: [
    { name: "A node is cut off", faults: { partition: [["S1", "S2", "S3"], ["S4"]] }, maxRequests: 1, schedules: 4 },
    { ...crowded(100), name: "Close values and lost messages", nodes: ONE_SENDER, faults: { loss: true }, schedules: 60 },
    { ...crowded(200), name: "Close values and late messages", nodes: ONE_SENDER, faults: { loss: true, delay: true }, schedules: 60 },
    { ...crowded(150), name: "Close values and repeated messages", nodes: ONE_SENDER, faults: { loss: true, duplication: true }, schedules: 120 },
    { ...crowded(400), name: "Close values and late copies", nodes: ONE_SENDER, faults: { loss: true, duplication: true, delay: true }, minRequests: 3, schedules: 100 },
    { ...crowded(300), name: "Close values and partitions", nodes: ONE_SENDER, faults: { partition: true }, schedules: 40 },
    { ...crowded(200), name: "Close values from two nodes", nodes: cluster(2), schedules: 50 },
    { ...crowded(150), name: "Close values from three nodes", nodes: cluster(3), schedules: 40 },
    { name: "Random faults", schedules: 60 },
    { ...LARGE, name: "Random faults on three nodes", nodes: cluster(3), minRequests: 4, schedules: 24 },
    { ...LARGE, name: "Random faults on six nodes", nodes: cluster(6), schedules: 8 },
    { ...LARGE, name: "Two nodes share the lowest and highest values", nodes: named([early([0, 999], peer), peer]), minRequests: 2, maxRequests: 2, schedules: 24 },
    split("One of six nodes is cut off", "Partitions", LARGE, [[7], [], [], [], []], [[]]),
    split("Both sides have the same count and sum", "Partitions", LARGE, [[0], [3]], [[1, 2]]),
    split("Both sides have the same digits", "Partitions", LARGE, [[1, 23], []], [[12, 3]]),
    split("The sender is cut off", "Six seconds of faults", LONG, [[999]], [[], [], []]),
    split("A receiver is cut off", "Six seconds of faults", LONG, [[0], [], []], [[]]),
    split("The network splits in half", "Six seconds of faults", LONG, [[150], []], [[], [15]]),
    { ...LONG, name: "Long random faults", group: "Six seconds of faults", nodes: named([early([150], peer), peer, peer, peer]), schedules: 3 },
    { ...LONG, name: "Long random faults on two nodes", group: "Six seconds of faults", nodes: cluster(2), maxRequests: 4, schedules: 10 },
    // A run usually ends once every node has every value. This one lasts until the deadline, so that caches expire.
    { ...LONG, name: "Values last until the deadline", nodes: named([early([5]), early([6])]), faults: {}, duration: 13900, settle: 100, minRequests: 0, maxRequests: 0, schedules: 1 },
    ...sweep({}),
    ...sweep(LONG),
    { ...BUSY, name: "A node misses 60 values", nodes: { S1: peer, S2: listener, S3: listener }, faults: { partition: [["S1", "S2"], ["S3"]] }, schedules: 1 },
    { ...BUSY, name: "Random faults with 60 values", nodes: cluster(3), schedules: 3 },
  ],
});
