const NAMES = ["A", "B", "C"];
// Longer than a round without faults, so that only faults make events concurrent.
const TIMEOUT_MS = 100;

function clockFrom(name, ...values) {
  const clock = solution[name](...values);
  if (clock === undefined) throw new TypeError(`${name} must return a clock`);
  return clock;
}

// Timestamps an event. `cause` names the event that sent the message, if this event receives one.
function stamp(state, cause, out) {
  const previous = state.event;
  state.event = out.self + (Number(previous?.slice(1) ?? 0) + 1);
  state.clock = clockFrom("tick", state.clock, NAMES.indexOf(out.self));
  out.record({ name: state.event, clock: state.clock, parents: [previous, cause].filter(Boolean) });
}

const roundOf = ({ type }) => Number(type.split(" ")[1]);

function forward({ clock, event }, round, out) {
  const step = round % 2 === 1 ? 1 : NAMES.length - 1;
  out.send(NAMES[(NAMES.indexOf(out.self) + step) % NAMES.length], { type: `note ${round}`, clock, event });
}

function receive(state, { clock, event }, out) {
  state.clock = clockFrom("merge", state.clock, clock);
  stamp(state, event, out);
}

const relay = {
  init: () => ({ event: null, clock: clockFrom("init", NAMES.length) }),
  show: ({ event, clock }) => ({ event, clock }),
  onMessage(state, from, message, out) {
    receive(state, message, out);
    forward(state, roundOf(message), out);
  },
};

// A starts one round per request, in alternating directions, once the previous round has ended or timed out.
const initiator = {
  ...relay,
  requests: ["send a note"],
  init: () => ({ ...relay.init(), round: 0, queued: 0, isBusy: false }),
  onRequest(state, request, out) {
    state.queued += 1;
    if (!state.isBusy) this.onTimer(state, "next note", out);
  },
  onTimer(state, name, out) {
    state.isBusy = state.queued > 0;
    if (!state.isBusy) return;
    state.queued -= 1;
    state.round += 1;
    stamp(state, null, out);
    forward(state, state.round, out);
    out.setTimer(name, TIMEOUT_MS);
  },
  onMessage(state, from, message, out) {
    receive(state, message, out);
    if (roundOf(message) === state.round) out.setTimer("next note", 10);
  },
};

// If an event's clock looks like a vector but miscounts its past, the mistake is in `tick` or `merge`, not in `compare`.
// This only words the explanation: any clock that compares correctly passes.
function miscount({ name, clock }, history) {
  if (!Array.isArray(clock) || clock.length !== NAMES.length || !clock.every(Number.isInteger)) return;
  const past = new Set([name]);
  for (const event of [...history].reverse()) if (past.has(event.name)) for (const parent of event.parents) past.add(parent);
  const counts = NAMES.map((process) => [...past].filter((event) => event.startsWith(process)).length);
  if (`${counts}` !== `${clock}`) return `${name}’s clock should count the events that it knows of, [${counts}]`;
}

function disagreement(a, b, expected, history) {
  const actual = solution.compare(a.clock, b.clock);
  if (actual === expected) return;
  const [first, second, result] = [a.clock, b.clock, actual].map((value) => JSON.stringify(value));
  const truth = {
    equal: `event ${a.name} is compared with itself`,
    concurrent: `no chain of messages connects the events ${a.name} and ${b.name}`,
  }[expected];
  const fact = truth ?? `event ${a.name} happened ${expected} ${b.name}`;
  if (a !== b && first === second) return `${fact}, but both have the clock ${first}`;
  const cause = miscount(a, history) ?? miscount(b, history);
  return `${fact}, but compare(${first}, ${second}) returns ${result} ${cause ? `(${cause})` : `instead of "${expected}"`}`;
}

exercise({
  requires: ["init", "tick", "merge", "compare"],
  nodes: { A: initiator, B: relay, C: relay },
  run: [
    ["A", "send a note"],
    ["A", "send a note"],
  ],
  faults: { loss: true, duplication: true, delay: true },
  maxRequests: 3,
  duration: 400,
  settle: 400,
  safety: {
    // A step adds at most one event, so checking the latest against the others covers every pair.
    "Clocks match the happened-before order"({ history }) {
      const latest = history.at(-1);
      if (!latest) return;
      const past = new Set(latest.parents);
      for (let index = history.length - 2; index >= 0; index--) {
        const event = history[index];
        const isCause = past.has(event.name);
        if (isCause) for (const parent of event.parents) past.add(parent);
        const problem =
          disagreement(event, latest, isCause ? "before" : "concurrent", history) ??
          disagreement(latest, event, isCause ? "after" : "concurrent", history);
        if (problem) return problem;
      }
      return disagreement(latest, latest, "equal", history);
    },
  },
});
