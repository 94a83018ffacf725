// A lease outlasts a read and a write unless something is paused, delayed, or down.
const LEASE_MS = 170;
const WORK_MS = 40;
const RETRY_MS = 70;

function grantNext(state, out) {
  state.holder = state.queue.shift() ?? null;
  if (!state.holder) return out.cancelTimer("lease");
  state.token += 1;
  out.send(state.holder, { type: "grant", token: state.token });
  out.setTimer("lease", LEASE_MS);
}

const lock = {
  init: () => ({ holder: null, token: 0, queue: [] }),
  onTimer: (state, name, out) => grantNext(state, out),
  onMessage(state, from, { type, token }, out) {
    if (type === "acquire") state.queue.push(from);
    if (type === "acquire" ? !state.holder : token === state.token) grantNext(state, out);
  },
};

function acquire(state, out) {
  Object.assign(state, { step: "acquire", token: null, copy: [] });
  out.send("lock", { type: "acquire" });
}

function sendToStorage({ step, token, copy }, out) {
  out.send("storage", step === "read" ? { type: step, token } : { type: step, token, file: copy });
  out.setTimer("send", RETRY_MS);
}

// A client acquires the lock, reads the file, adds its order, and writes the file. After a rejection, it starts over.
const client = {
  shape: "person",
  requests: ["add an order"],
  init: () => ({ step: "idle", token: null, copy: [], saved: 0, orders: 0 }),
  show: ({ step, token, copy }) => ({ step, token, copy }),
  onStart(state, out) {
    this.onRequest(state, null, out);
  },
  onRequest(state, request, out) {
    state.orders += 1;
    if (state.step === "idle") acquire(state, out);
  },
  onTimer: (state, name, out) => sendToStorage(state, out),
  onMessage(state, from, { type, token, file }, out) {
    if (type === "grant") {
      Object.assign(state, { step: "read", token });
      return sendToStorage(state, out);
    }
    if (token !== state.token) return;
    if (type === "file") {
      if (state.step !== "read") return;
      const order = out.self[0] + (state.saved + 1);
      Object.assign(state, { step: "write", copy: file.includes(order) ? file : [...file, order] });
      return out.setTimer("send", WORK_MS);
    }
    out.cancelTimer("send");
    out.send("lock", { type: "release", token });
    if (type === "saved") state.saved += 1;
    if (state.saved < state.orders) acquire(state, out);
    else Object.assign(state, { step: "idle", token: null, copy: [] });
  },
};

const storage = {
  shape: "store",
  init() {
    const state = solution.init();
    return { ...state, disk: { ...state?.disk, file: [] } };
  },
  onStart: (state, out) => out.record({ type: "start" }),
  onMessage(state, from, { type, token, file }, out) {
    const stored = state.disk.file;
    const isAllowed = solution[type === "read" ? "allowRead" : "allowWrite"](state, token);
    state.disk = { ...state.disk, file: isAllowed && file ? file : stored };
    if (!isAllowed) return out.send(from, { type: "rejected", token });
    out.record({ type, from, token, file });
    out.send(from, file ? { type: "saved", token } : { type: "file", token, file: stored });
  },
};

// Finds the request that should have been rejected before the write at `end` erased an order.
function explainLoss(history, end, order) {
  const stale = history.findLastIndex(
    ({ type, token }, index) => index <= end && type === "write" && history.slice(0, index).some((other) => other.token > token),
  );
  const write = history[stale];
  const newer = history.findLastIndex(({ token }, index) => index < stale && token > write.token);
  const { from, type, token } = history[newer];
  const between = history.slice(newer, stale);
  const accepts = `accepts ${write.from}’s write with token ${write.token}`;
  const loss = `so the order ${order} is overwritten`;
  if (between.some((event) => event.type === "start")) return `storage forgets token ${token} in the restart and ${accepts}, ${loss}`;
  return `storage ${accepts} although ${from} has already ${type === "read" ? "read" : "written"} with token ${token}, ${loss}`;
}

exercise({
  requires: ["init", "allowRead", "allowWrite"],
  nodes: { lock, Ann: client, Ben: client, storage },
  faults: { delay: true, pause: ["Ann", "Ben"], crash: ["storage"] },
  maxRequests: 2,
  settle: 1500,
  safety: {
    "No update is lost"({ history }) {
      let stored = [];
      for (let index = 0; index < history.length; index++) {
        const { file } = history[index];
        if (!file) continue;
        const lost = stored.find((order) => !file.includes(order));
        if (lost) return explainLoss(history, index, lost);
        stored = file;
      }
    },
  },
  liveness: {
    "Every order is saved"({ nodes, history }) {
      const name = ["Ann", "Ben"].find((name) => nodes[name].saved < nodes[name].orders);
      if (!name) return;
      const hasRead = history.findLast(({ from }) => from === name)?.type === "read";
      return hasRead
        ? `storage keeps rejecting ${name}’s writes, although each has the same token as the read before it`
        : `storage keeps rejecting ${name}’s reads, even with the newest token`;
    },
  },
});
