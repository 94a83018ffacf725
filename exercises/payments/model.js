const RETRY_MS = 80;
// The service's record of charges. The name can't collide with a field that the reader would choose.
const LEDGER = "paid €";

// A customer repeats each request, with the same key, until a response arrives.
const customer = (amount) => ({
  shape: "person",
  requests: ["pay"],
  init: () => ({ waiting: [], receipts: {} }),
  onRequest(state, request, out) {
    const key = out.self[0] + (state.waiting.length + Object.keys(state.receipts).length + 1);
    state.waiting.push(key);
    this.onTimer(state, key, out);
  },
  onTimer(state, key, out) {
    out.send("service", { type: "pay", key, amount });
    out.setTimer(key, RETRY_MS);
  },
  onMessage(state, from, { key, receipt }, out) {
    state.waiting = state.waiting.filter((other) => other !== key);
    state.receipts[key] = receipt;
    out.cancelTimer(key);
  },
});

const service = {
  init() {
    const state = solution.init();
    return { ...state, disk: { [LEDGER]: [], ...state?.disk } };
  },
  onStart: (state, out) => out.record({ start: true }),
  onMessage(state, from, { key, amount }, out) {
    const ledger = state.disk[LEDGER];
    const charge = (charged) => {
      if (charged !== amount) throw new RangeError(`the request is for ${amount} euros, but charge was called with ${charged}`);
      const receipt = `R${ledger.push(amount)}`;
      out.record({ key, receipt });
      return receipt;
    };
    const receipt = solution.onPay(state, { key, customer: from, amount }, charge);
    state.disk = { ...state.disk, [LEDGER]: ledger };
    if (receipt !== undefined) out.send(from, { type: "receipt", key, receipt });
  },
};

exercise({
  requires: ["init", "onPay"],
  nodes: { service, Ann: customer(30), Ben: customer(20) },
  run: [
    ["Ann", "pay"],
    ["Ben", "pay"],
    ["Ann", "pay"],
  ],
  faults: { loss: true, duplication: true, delay: true, crash: ["service"] },
  maxRequests: 5,
  settle: 300,
  safety: {
    "One charge per key"({ history }) {
      const keys = history.map(({ key }) => key);
      const second = keys.findIndex((key, index) => key && keys.indexOf(key) < index);
      if (second < 0) return;
      const key = keys[second];
      const between = history.slice(keys.indexOf(key) + 1, second);
      if (between.some(({ start }) => start)) return `the restarted service no longer knows the key ${key} and charges it again`;
      if (between.length > 0) return `the service charges ${key}, then ${between.at(-1).key}, and then a repeat of the older key ${key}`;
      return `the service treats a repeat of the key ${key} as a new payment and charges it again`;
    },
    "Each key gets its own receipt"({ nodes, history }) {
      for (const name of ["Ann", "Ben"]) {
        for (const [key, receipt] of Object.entries(nodes[name].receipts)) {
          const issued = history.find((charge) => charge.key === key)?.receipt;
          if (receipt === issued) continue;
          const response = `${name} gets the response ${JSON.stringify(receipt)} for the key ${key}`;
          return issued ? `${response} instead of its original receipt ${issued}` : `${response} although that payment was never charged`;
        }
      }
    },
  },
  liveness: {
    "Every payment gets a receipt"({ nodes, history }) {
      for (const name of ["Ann", "Ben"]) {
        const [key] = nodes[name].waiting;
        if (!key) continue;
        return history.some((charge) => charge.key === key)
          ? `${name} is charged for the key ${key}, but the retries never get the receipt`
          : `${name} keeps retrying the key ${key}, but is neither charged nor answered`;
      }
    },
  },
});
