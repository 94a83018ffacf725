const NAMES = "ABCDEFGHI";
// Until a run has this many events, each new event is compared with all the others.
const ALL_PAIRS_MAX = 40;

// Every call gets its own copy of each clock, so the reader's functions may change their arguments.
const copy = (clock) => JSON.parse(JSON.stringify(clock));

function clockFrom(name, ...values) {
  const clock = solution[name](...values);
  if (clock === undefined) throw new TypeError(`${name} must return a clock`);
  const isInvalid = Number.isNaN(clock) || (typeof clock === "object" && Object.values(clock ?? {}).some(Number.isNaN));
  if (isInvalid) throw new TypeError(`${name} returns a clock with NaN, the result of arithmetic on a missing entry`);
  return clock;
}

// Timestamps `count` events and records the last one. `past` is the true vector clock, which the reader never sees.
function stamp(state, count, out) {
  const index = NAMES.indexOf(out.self);
  for (let event = 0; event < count; event++) state.clock = clockFrom("tick", copy(state.clock), index);
  state.past[index] += count;
  state.event = out.self + state.past[index];
  out.record({ name: state.event, index, clock: state.clock, past: state.past });
  out.note(`${state.event}: ${JSON.stringify(state.clock).slice(0, 24)}`);
}

function processes(count, bursts = []) {
  const names = [...NAMES.slice(0, count)];
  const process = (self) => ({
    requests: ["local event", ...bursts, ...names.filter((name) => name !== self).map((name) => `send to ${name}`)],
    init: () => ({ event: null, clock: null, past: names.map(() => 0) }),
    show: ({ event, clock }) => ({ event, clock }),
    inspect: ({ clock }) => ({ clock }),
    showMessage: ({ type, clock }) => ({ type, clock }),
    label: ({ event }) => event,
    onStart: (state) => void (state.clock = clockFrom("init", count)),
    onRequest(state, { name }, out) {
      stamp(state, parseInt(name) || 1, out);
      if (name.startsWith("send")) out.send(name.at(-1), { type: "note", ...state });
    },
    onMessage(state, from, { clock, past }, out) {
      state.clock = clockFrom("merge", state.clock, clock);
      state.past = state.past.map((own, index) => Math.max(own, past[index]));
      stamp(state, 1, out);
    },
  });
  return Object.fromEntries(names.map((name) => [name, process(name)]));
}

const precedes = (a, b) => a.past[a.index] <= b.past[a.index];

// In a long run, an event is compared with each process's oldest and newest events, and with those at the edge of its past.
function rivalsOf(latest, history) {
  const total = latest.past.reduce((sum, count) => sum + count);
  if (Math.max(history.length, total) <= ALL_PAIRS_MAX) return history.slice(0, -1).reverse();
  const rivals = latest.past.flatMap((_, index) => {
    const events = history.filter((event) => event.index === index && event !== latest);
    const known = events.filter((event) => precedes(event, latest)).length;
    return [events.at(-1), events[known], events[known - 1], events[0]];
  });
  return [...new Set(rivals)].filter(Boolean);
}

// If a clock looks like a vector but miscounts its past, the mistake is in `tick` or `merge`, not in `compare`. This only
// affects the explanation: any clock that compares correctly passes.
function miscount(events, history, cite) {
  const isMiscounted = ({ clock, past }) =>
    Array.isArray(clock) && clock.length === past.length && clock.every(Number.isInteger) && `${clock}` !== `${past}`;
  const first = events.some(isMiscounted) && history.find(isMiscounted);
  return first ? `; ${cite(first, `${first.name} gets the clock [${first.clock}]`)}, but counting the events that it knows of gives [${first.past}]` : "";
}

function disagreement(a, b, history, cite) {
  const expected = a === b ? "equal" : precedes(a, b) ? "before" : precedes(b, a) ? "after" : "concurrent";
  const actual = solution.compare(copy(a.clock), copy(b.clock));
  if (actual === expected) return;
  const [first, second] = [a, b].map((event) => cite(event, event.name));
  const fact = {
    equal: `${first} is compared with itself`,
    concurrent: `no chain of messages connects ${first} and ${second}`,
  }[expected] ?? `${first} happened ${expected} ${second}`;
  const [left, right, result] = [a.clock, b.clock, actual].map((value) => `${JSON.stringify(value)}`.replace(/(?<=^.{60}).+/, "…"));
  if (a !== b && JSON.stringify(a.clock) === JSON.stringify(b.clock)) return `${fact}, but both have the clock ${left}`;
  return `${fact}, but compare(${left}, ${right}) returns ${result} instead of "${expected}"${miscount([a, b], history, cite)}`;
}

const act = (...requests) => ({ requests });
const times = (count, name, request) => Array(count).fill([name, request]);

// The model is evaluated for every call, so a test's processes are built only when they are read.
const onProcesses = (count, bursts, test) => ({
  ...test,
  get nodes() {
    return processes(count, bursts);
  },
});

// `name` has about 300 events. `behind` learns of only the first few, and `informed` keeps learning of more.
const longCounter = (count, name, behind, informed) =>
  onProcesses(count, ["16 events"], {
    name: `${name} has 300 events among ${count} processes`,
    group: "Counters pass 99 and 255",
    script: [
      act([name, "local event"], [behind, "local event"], [informed, "local event"], [name, `send to ${behind}`]),
      ...Array(6).fill(act(...times(3, name, "16 events"), [name, `send to ${informed}`])),
      act([behind, `send to ${informed}`], [informed, `send to ${behind}`]),
    ],
    steps: 0,
    schedules: 1,
  });

exercise({
  requires: ["init", "tick", "merge", "compare"],
  nodes: processes(3),
  run: [
    ["A", "send to B"],
    ["B", "send to C"],
    ["C", "send to A"],
    ["A", "local event"],
  ],
  faults: { loss: true, duplication: true, delay: true },
  untimed: true,
  settle: 100,
  maxStateBytes: 65536,
  safety: {
    // A step records at most one event, so only the latest needs checking.
    "Clocks match the happened-before order"({ history, cite }) {
      const latest = history.at(-1);
      if (!latest) return;
      for (const rival of rivalsOf(latest, history)) {
        const problem = disagreement(rival, latest, history, cite) ?? disagreement(latest, rival, history, cite);
        if (problem) return problem;
      }
      return disagreement(latest, latest, history, cite);
    },
  },
  tests: [
    { name: "C acts while A and B communicate", script: [act(["A", "send to B"]), act(["C", "local event"])], steps: 0, schedules: 1 },
    { name: "Random faults", minRequests: 3, maxRequests: 12, steps: 40, schedules: 100 },
    ...[2, 4, 5, 6, 7, 8, 9].map((count) =>
      onProcesses(count, [], { name: `${count} processes`, group: "Two to nine processes", minRequests: 3 * count, maxRequests: 12 + 2 * count, steps: 8 * count + 20, schedules: [2, 9].includes(count) ? 16 : 4 }),
    ),
    {
      name: "Counters pass 9",
      script: [act(["A", "send to B"], ["B", "send to A"]), act(...times(10, "A", "local event"), ...times(10, "B", "local event"))],
      steps: 12,
      schedules: 4,
    },
    onProcesses(4, ["9 events", "16 events"], { name: "Bursts of events", minRequests: 10, maxRequests: 16, steps: 40, schedules: 30 }),
    longCounter(3, "A", "B", "C"),
    longCounter(3, "B", "C", "A"),
    longCounter(3, "C", "A", "B"),
    longCounter(9, "A", "I", "B"),
    longCounter(9, "I", "A", "H"),
    { name: "A long run with random faults", minRequests: 170, maxRequests: 170, steps: 320, duration: 3000, maxMessages: 2000, schedules: 2 },
  ],
});
