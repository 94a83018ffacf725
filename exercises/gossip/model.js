// The first values are out of order, include 0, and contain one another as text.
const valueOf = (number) => [12, 1, 0, 21, 2, 120][number - 1] ?? 200 + ((number * 37) % 800);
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
  if (learned.length > 0) out.note(`learns ${listOf(learned)}`);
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

// Broadcasts a value at the very start, so that it has to outlast the whole outage.
const earlyPeer = (value) => ({
  ...peer,
  onStart(state, out) {
    listener.onStart(state, out);
    broadcast(state, value, out);
  },
});

const cluster = (size) => Object.fromEntries(Array.from({ length: size }, (_, index) => [`S${index + 1}`, peer]));
const FAULTS = { loss: true, duplication: true, delay: true, partition: true };
// The rows of the table in the task, after the first.
const LARGE = { maxRequests: 6, maxMessages: 10000, maxInFlight: 2000 };
const LONG = { nodes: { ...cluster(4), S1: earlyPeer(150), S4: earlyPeer(15) }, maxRequests: 2, duration: 6000, settle: 8000, maxMessages: 20000, maxInFlight: 5000 };
const BUSY = { minRequests: 60, maxRequests: 60, duration: 2000, settle: 8000, maxMessages: 100000, maxInFlight: 5000 };

exercise({
  requires: ["init", "onBroadcast", "onMessage"],
  nodes: cluster(4),
  run: [
    ["S1", "broadcast"],
    ["S4", "broadcast"],
  ],
  faults: FAULTS,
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
        const loss = history.findLast(({ node, forgot }) => node === name && forgot?.includes(value));
        const start = `${origin.node} ${cite(origin, `broadcasts the value ${value}`)}`;
        return `${start}, but ${name} ${loss ? cite(loss, "forgets it") : "hasn’t learned it by the deadline"}`;
      }
    },
  },
  tests: [
    { name: "A node is cut off", faults: { partition: [["S1", "S2", "S3"], ["S4"]] }, maxRequests: 1, schedules: 6 },
    { name: "Random faults", schedules: 80 },
    { ...LARGE, name: "Random faults on three nodes", nodes: cluster(3), minRequests: 4, schedules: 30 },
    { ...LARGE, name: "Random faults on six nodes", nodes: cluster(6), schedules: 12 },
    { ...LONG, name: "A node is cut off for six seconds", faults: { partition: [["S1"], ["S2", "S3", "S4"]] }, schedules: 2 },
    { ...LONG, name: "The network splits in half for six seconds", faults: { partition: [["S1", "S2"], ["S3", "S4"]] }, schedules: 1 },
    { ...LONG, name: "Six seconds of random faults", schedules: 3 },
    { ...BUSY, name: "A node misses 60 values", nodes: { S1: peer, S2: listener, S3: listener }, faults: { partition: [["S1", "S2"], ["S3"]] }, schedules: 1 },
    { ...BUSY, name: "Random faults with 60 values", nodes: cluster(3), schedules: 4 },
  ],
});
