// A lease outlasts a read and a write unless something is paused, delayed, or down.
const LEASE_MS = 170;
const WORK_MS = 40;
const RETRY_MS = 70;
const ACQUIRE_MS = 400;
// The values at which a token gains a digit or overflows a numeric type. The last is just below 2 ** 53.
const BOUNDARIES = [10, 100, 128, 256, 1000, 2 ** 15, 2 ** 16, 2 ** 24 + 1, 2 ** 31, 2 ** 32, 1e15, 2 ** 53 - 9999];
const GAPS = [2, 3, 5, 8, 10, 16, 100, 256, 1000, 2 ** 16, 2 ** 31, 2 ** 32, 1e12, 1e14];
const UNEVEN_GAPS = [1, 1, 2, 7, 1000, 2 ** 32];
const ORDER = "add an order";

const pick = (choices) => choices[Math.floor(Math.random() * choices.length)];
const abridged = (file) => (file.length > 6 ? [`${file.length - 5} more`, ...file.slice(-5)] : file);
const label = ({ type, token }) => (token === undefined ? type : `${type}, token ${token}`);

function grantNext(state, out) {
  state.holder = state.queue.shift() ?? null;
  if (!state.holder) return out.cancelTimer("lease");
  state.token += state.gaps ? pick(state.gaps) : state.gap;
  state.grants += 1;
  out.send(state.holder, { type: "grant", token: state.token });
  out.setTimer("lease", LEASE_MS);
}

// `numbering` returns the token before the first one, the gap between tokens, or the gaps to choose from at each grant.
const lockService = (numbering) => ({
  label,
  init: () => ({ holder: null, token: 0, gap: 1, grants: 0, queue: [] }),
  show: ({ holder, token }) => ({ holder, token }),
  band: ({ holder, grants }) => (holder ? { label: `${holder}’s lease`, color: grants % 6 } : undefined),
  onStart: (state) => void Object.assign(state, numbering()),
  onTimer(state, name, out) {
    out.note("the lease expires");
    grantNext(state, out);
  },
  onMessage(state, from, { type, token }, out) {
    if (type === "acquire" && !state.queue.includes(from)) state.queue.push(from);
    if (type === "acquire" ? !state.holder : token === state.token) grantNext(state, out);
  },
});

// Sends the request of the client's current step, and sets the timer that repeats it.
function sendRequest({ step, token, copy }, out) {
  if (step === "acquire") out.send("lock", { type: step });
  else out.send("storage", step === "read" ? { type: step, token } : { type: step, token, file: copy });
  out.setTimer("send", step === "acquire" ? ACQUIRE_MS : RETRY_MS);
}

function startOver(state, out) {
  Object.assign(state, { step: state.saved < state.orders ? "acquire" : "idle", copy: [] });
  if (state.step === "idle") out.cancelTimer("send");
  else sendRequest(state, out);
}

const hasToken = ({ step }) => step === "read" || step === "write";

// A client acquires the lock, reads the file, adds its order, and writes the file. It uses each token only once.
const client = {
  label,
  shape: "person",
  requests: [ORDER],
  init: () => ({ step: "idle", token: 0, copy: [], saved: 0, orders: 0 }),
  show: (state) => ({ step: state.step, token: hasToken(state) ? state.token : null, file: abridged(state.copy) }),
  band: (state) => (hasToken(state) ? { label: `has token ${state.token}`, color: state.token % 6 } : undefined),
  onRequest(state, request, out) {
    state.orders += 1;
    if (state.step === "idle") startOver(state, out);
  },
  onTimer: (state, name, out) => sendRequest(state, out),
  onMessage(state, from, { type, token, file }, out) {
    if (type === "grant") {
      if (token <= state.token) return;
      if (state.step !== "acquire") return out.send("lock", { type: "release", token });
      Object.assign(state, { step: "read", token });
      return sendRequest(state, out);
    }
    if (token !== state.token || !hasToken(state)) return;
    if (type === "file") {
      if (state.step !== "read") return;
      const order = out.self[0] + (state.saved + 1);
      Object.assign(state, { step: "write", copy: file.includes(order) ? file : [...file, order] });
      return out.setTimer("send", WORK_MS);
    }
    out.send("lock", { type: "release", token });
    if (type === "saved") state.saved += 1;
    startOver(state, out);
  },
};

// The reader's state is stored in two parts, `memory` and `disk.own`, so that it doesn't contain the file.
function split(own, file) {
  const { disk = {}, ...memory } = own ?? {};
  return { memory, disk: { own: disk, file } };
}

const storage = {
  label,
  shape: "store",
  init: () => split(solution.init(), []),
  show({ memory, disk: { own, file } }) {
    const stored = own?.constructor === Object ? own : { disk: own };
    return { ...memory, disk: { file: abridged(file), ...stored } };
  },
  inspect: ({ memory, disk: { own, file } }) => ({ file, ...memory, disk: own }),
  onStart: (state, out) => out.record({ type: "start" }),
  onMessage(state, from, { type, token, file }, out) {
    const [own, stored] = [{ ...state.memory, disk: state.disk.own }, state.disk.file];
    const isAllowed = Boolean(solution[type === "read" ? "allowRead" : "allowWrite"](own, token));
    const isWritten = isAllowed && type === "write";
    Object.assign(state, split(own, isWritten ? file : stored));
    const erased = isWritten ? stored.find((order) => !file.includes(order)) : undefined;
    out.record({ type, from, token, isAllowed, erased });
    if (!isAllowed) return out.send(from, { type: "rejected", token });
    out.mark(type, isWritten ? (erased ? `erases ${erased}` : `saves ${file.at(-1)}`) : undefined);
    out.send(from, isWritten ? { type: "saved", token } : { type: "file", token, file: stored });
  },
};

// A write erases an order only if another write came between it and its read. The one with the lower token was stale.
function explainLoss(history, cite) {
  const accepted = history.filter(({ isAllowed }) => isAllowed);
  const [previous, latest] = accepted.filter(({ type }) => type === "write").slice(-2);
  const stale = latest.token < previous.token ? latest : previous;
  const newer = stale === latest ? previous : accepted.find(({ token }) => token === latest.token);
  const between = history.slice(history.indexOf(newer), history.indexOf(stale));
  const restart = between.find(({ type }) => type === "start");
  const request = (verb, record) => cite(record, `${verb} ${record.from}’s ${record.type} with token ${record.token}`);
  const rejections = between.filter(({ isAllowed }) => isAllowed === false).length;
  const before = restart ? ` before it ${cite(restart, "restarted")}` : rejections > 2 ? ` and has rejected ${rejections} requests since` : "";
  const harm = `${latest.from}’s write ${cite(latest, `erases the order ${latest.erased}`)}`;
  return `storage ${request("accepts", stale)}, although it ${request("accepted", newer)}${before}. So ${harm}`;
}

const cluster = (numbering = () => ({})) => ({ lock: lockService(numbering), Ann: client, Ben: client, storage });
const THREE_CLIENTS = { ...cluster(), Cara: client };
const alone = (name) => ({ groups: [[name, "lock", "storage"]], timers: [name] });
const reads = (name) => ({ ...alone(name), requests: [[name, ORDER]], until: ({ nodes }) => nodes[name].step === "write" });
// Old messages are lost first, because the rejection of a repeated read would make the client give up its write.
const writes = (name) => ({ lose: true, groups: [[name, "storage"]], timers: [name], until: ({ nodes }) => nodes[name].step !== "write" });
const saves = (name) => ({ ...alone(name), requests: [[name, ORDER]], until: ({ nodes }) => nodes[name].step === "idle" });
const leaseExpires = (name) => ({ groups: [["lock"]], until: ({ nodes }) => nodes.lock.holder !== name });
const restart = { crash: ["storage"], restart: ["storage"], groups: [["storage"]] };
// Afterward, Ann and Ben have both read the file and are about to write it.
const overlap = [reads("Ann"), leaseExpires("Ann"), reads("Ben")];
const scripted = (name, script, options) => ({ name, script, steps: 0, ending: {}, schedules: 2, ...options });
// Storage has already seen several tokens when Ann, Cara, and Ben all read the file.
const laterOverlap = [saves("Ben"), saves("Cara"), reads("Ann"), leaseExpires("Ann"), reads("Cara"), leaseExpires("Cara"), reads("Ben")];
const acquires = (name) => ({ groups: [[name, "lock"]], timers: [], requests: [[name, ORDER]], until: ({ nodes }) => hasToken(nodes[name]) });
const finishes = (name) => ({ ...writes(name), until: ({ nodes }) => !hasToken(nodes[name]) });
// Ann keeps repeating her request, because she gets no response.
const annRetries = { lose: true, groups: [["Ann", "storage"]], block: [["storage", "Ann"]], steps: 300, until: ({ history }) => history.length > 120 };
// Ann's timer fires once, so she sends her current request.
const annSends = { groups: [["Ann"]], steps: 1, optional: true, until: () => false };
const toStorage = { groups: [["Ann", "storage"]], block: [["storage", "Ann"]] };
// Ann repeats her read before the file arrives, and that repeat stays in flight.
const readsTwice = [acquires("Ann"), toStorage, annSends, { groups: [["Ann", "storage"]], block: [["Ann", "storage"]] }];
const benSavesMany = [leaseExpires("Ann"), ...Array(120).fill(saves("Ben"))];

exercise({
  requires: ["init", "allowRead", "allowWrite"],
  nodes: cluster(),
  run: [
    ["Ann", ORDER],
    ["Ben", ORDER],
  ],
  faults: { loss: true, duplication: true, delay: true, pause: ["Ann", "Ben"], crash: ["storage"] },
  untimed: true,
  maxRequests: 4,
  settle: 5000,
  maxMessages: 20000,
  maxInFlight: 2000,
  maxStateBytes: 65536,
  safety: {
    "No update is lost": ({ history, cite }) => (history.at(-1)?.erased ? explainLoss(history, cite) : undefined),
  },
  liveness: {
    "Every order is saved"({ nodes, history, cite }) {
      const name = Object.keys(nodes).find((name) => nodes[name].saved < nodes[name].orders);
      if (!name) return;
      const rejections = history.filter(({ from, isAllowed }) => from === name && !isAllowed);
      // The example is the first rejection of the newest token after the client's last saved order.
      const saved = history.findLastIndex(({ from, type, isAllowed }) => from === name && type === "write" && isAllowed);
      const isNewest = (record) => !history.slice(0, history.indexOf(record)).some(({ token }) => token > record.token);
      const first = rejections.find((record) => history.indexOf(record) > saved && isNewest(record));
      if (!first) return `${name}’s order is never saved`;
      const rejects = cite(first, `rejects ${name}’s ${first.type} with token ${first.token}`);
      return `storage ${rejects}, although it has seen no higher token, and ${name}’s order is never saved`;
    },
  },
  tests: [
    scripted("Ann pauses until Ben has written", [...overlap, writes("Ben"), writes("Ann")]),
    scripted("Ann writes between Ben’s read and write", [...overlap, writes("Ann"), writes("Ben")]),
    scripted("Storage restarts after Ben’s write", [...overlap, writes("Ben"), restart, writes("Ann")]),
    scripted("Storage restarts after Ben’s read", [...overlap, restart, writes("Ann"), writes("Ben")]),
    scripted("Storage restarts twice", [saves("Ben"), ...overlap, restart, writes("Ben"), restart, restart, writes("Ann")]),
    { name: "Random faults", nodes: THREE_CLIENTS, minRequests: 2, steps: 90, schedules: 80 },
    { name: "Random faults after a lease expires", script: overlap, maxRequests: 2, steps: 40, schedules: 200 },
    { name: "Random faults after two leases expire", nodes: THREE_CLIENTS, script: laterOverlap, maxRequests: 5, steps: 40, schedules: 100 },
    { name: "Tokens pass 9, 99, and beyond", nodes: cluster(() => ({ token: pick(BOUNDARIES) - 2 })), script: overlap, maxRequests: 1, steps: 20, ending: {}, schedules: 150 },
    { name: "Tokens skip ahead", nodes: cluster(() => ({ gap: pick(GAPS) })), script: overlap, maxRequests: 1, steps: 20, ending: {}, schedules: 150 },
    { name: "Tokens skip unevenly", nodes: { ...cluster(() => ({ gaps: UNEVEN_GAPS })), Cara: client }, script: laterOverlap, maxRequests: 5, steps: 20, ending: {}, schedules: 24 },
    scripted("Ann repeats a stale write 120 times", [...overlap, writes("Ben"), annRetries], { schedules: 1 }),
    scripted("Ann repeats a stale read 120 times", [acquires("Ann"), leaseExpires("Ann"), reads("Ben"), annRetries, finishes("Ann"), writes("Ben")], { schedules: 1 }),
    scripted("Ann pauses while Ben saves 120 orders", [reads("Ann"), ...benSavesMany, writes("Ann")], { schedules: 1 }),
    scripted("A repeated read arrives 120 orders late", [...readsTwice, ...benSavesMany, toStorage, annSends, toStorage], { schedules: 1 }),
    scripted("Ann pauses while storage restarts 24 times", [...overlap, writes("Ben"), ...Array(24).fill(restart), writes("Ann")], { schedules: 1 }),
  ],
});
