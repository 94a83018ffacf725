const RETRY_MS = 80;
// Some amounts have no exact binary form, so rounding them down or up to cents is off by one.
const AMOUNTS = [30, 30, 12.5, 19.99, 0.01, 4.35, 999999.99, 1000000, 1.1];
// Keys that a careless comparison confuses: by prefix, case, numeric value, hash, or with a receipt.
const SIMILAR_KEYS = {
  Ann: ["A1", "A10", "a1", "A12", "Aa1", "7", "10", "9007199254740992", "3f2b8c1e-5d47-4a09-b6e3-91c0d7f2a845", "4f2b8c1e-5d47-4a09-b6e3-91c0d7f2a845", "0", "-1", "16", "A1-"],
  Ben: ["A01", "A-1", "A21", "BB1", "R5", "07", "1e1", "9007199254740993", "3f2b8c1e-5d47-4a09-b6e3-91c0d7f2a846", "3f2b8c1e-5d47-4b09-b6e3-91c0d7f2a845", "00", "-0", "0x10", "A1-7"],
};
const ALL_SIMILAR_KEYS = [...SIMILAR_KEYS.Ann, ...SIMILAR_KEYS.Ben];
// Their receipts, in the same order. These change if they are read as numbers, split, trimmed, or mistaken for keys.
const ODD_RECEIPTS = [
  ...["007", "A1", "1e5", "0", "12345678901234567890", "7", "-0", "r5", "R5", "0x1F", "-5-", "1e999", "A1-7", "00"],
  ...["9c1d7e52-0B5e-4d1a-97F3-6a8e20f4b7d0", "-1", "5--5", "R50", "2024-01-05", "1e-7", "null0", "10", "A10", "0b1", "100000", "1E5", "5n", "000-1"],
];
const FIRST_ODD_ORDER = 10000;

// `order` is unique in a run. It determines the receipt, so the service needs no state besides the reader's.
const receiptFor = (order) => ODD_RECEIPTS[order - FIRST_ODD_ORDER] ?? (order % 20 === 12 ? `${order}c0ffee-0b5e-4d1a-97F3-charge` : `R${100 + 7 * order}`);
const summarize = (keys) => (new Set(keys).size > 1 ? `${keys[0]} to ${keys.at(-1)}` : keys.length > 1 ? `${keys[0]} × ${keys.length}` : keys[0]);
const keysOf = (list) => list.map(({ key }) => key);

function newPayment(state, self) {
  const count = ++state.count;
  return { key: self[0] + count, amount: AMOUNTS[count % AMOUNTS.length], order: 3 * count - "ABC".indexOf(self[0]) };
}

// A customer repeats a message until each of its payments has a response. `orders` maps each request to its payments.
const customer = (orders) => ({
  shape: "person",
  requests: Object.keys(orders),
  init: () => ({ count: 0, waiting: {} }),
  show: ({ waiting }) => ({ "waiting for": Object.values(waiting).map((payments) => summarize(keysOf(payments))) }),
  label: ({ payments }) => `pay ${summarize(keysOf(payments))}`,
  showMessage: ({ type, payments }) => ({ type, key: summarize(keysOf(payments)) }),
  onRequest(state, { name }, out) {
    const payments = orders[name](state, out.self);
    const timer = `retry ${payments[0].key}`;
    state.waiting[timer] = payments;
    this.onTimer(state, timer, out);
  },
  onTimer(state, timer, out) {
    out.send("service", { type: "pay", payments: state.waiting[timer] });
    out.setTimer(timer, RETRY_MS);
  },
  onMessage(state, from, { receipts }, out) {
    const answered = new Set(keysOf(receipts));
    for (const [timer, payments] of Object.entries(state.waiting)) {
      state.waiting[timer] = payments.filter(({ key }) => !answered.has(key));
      if (state.waiting[timer].length > 0) continue;
      delete state.waiting[timer];
      out.cancelTimer(timer);
    }
  },
});

const shopper = customer({ pay: (state, self) => [newPayment(state, self)] });
const bills = (length) => (state, self) => Array.from({ length }, () => newPayment(state, self));
const business = customer({
  "pay 50 bills": bills(50),
  "pay 100 bills": bills(100),
  "repeat 50 times": () => Array(50).fill({ key: "B1", amount: 20, order: 2 }),
});

function withKeys(keys) {
  const order = (key, index) => [`pay bill ${index + 1}`, () => [{ key, amount: 30, order: FIRST_ODD_ORDER + ALL_SIMILAR_KEYS.indexOf(key) }]];
  return customer(Object.fromEntries(keys.map(order)));
}

const describeReceipts = (receipts) =>
  receipts.length > 1 ? `${receipts.length} receipts` : `${receipts[0].key}: ${JSON.stringify(receipts[0].receipt).replaceAll('"', "")}`;

const service = {
  init() {
    const state = solution.init() ?? {};
    return state.disk === undefined && state.constructor === Object ? { ...state, disk: {} } : state;
  },
  label: ({ receipts }) => describeReceipts(receipts),
  showMessage: ({ type, receipts }) => ({ type, receipt: describeReceipts(receipts) }),
  onStart: (state, out) => out.record({ isStart: true, charged: [], orders: [], receipts: [] }),
  onMessage(state, from, { payments }, out) {
    const [charged, orders, receipts] = [[], [], []];
    for (const { key, amount, order } of payments) {
      const charge = (actual) => {
        if (typeof actual !== "number" || !(Math.abs(actual - amount) < 1e-6)) throw new RangeError(`the request is for ${amount} euros, but charge was called with ${JSON.stringify(actual)}`);
        charged.push(key);
        orders.push(order);
        return receiptFor(order);
      };
      const receipt = solution.onPay(state, { key, customer: from, amount }, charge);
      if (receipt !== undefined && receipt !== null) receipts.push({ key, receipt, order });
    }
    if (receipts.length > 0) out.send(from, { type: "receipt", receipts: receipts.map(({ key, receipt }) => ({ key, receipt })) });
    if (charged.length > 0) out.mark("charged", `charges ${summarize(charged)}`);
    const wrong = receipts.find(({ receipt, order }) => receipt !== receiptFor(order));
    out.record({ charged, orders, receipts: [...new Set(keysOf(receipts))], wrong });
  },
};

const chargeOf = (history, key) => history.find(({ charged }) => charged.includes(key));

function explainSecondCharge(history, key, cite) {
  const [first, second] = [chargeOf(history, key), history.at(-1)];
  const between = history.slice(history.indexOf(first) + 1, -1);
  const again = `the service ${cite(second, `charges ${key} again`)}, although it ${cite(first, "charged that key")}`;
  const restart = between.find(({ isStart }) => isStart);
  if (restart) return `${again} before it ${cite(restart, "restarted")}`;
  const others = [first, ...between].flatMap(({ charged }) => charged);
  const later = others.slice(others.indexOf(key) + 1).filter((other) => other !== key);
  if (later.length === 0) return `${again} already`;
  return `${again} before ${later.length > 1 ? `${later.length} other payments` : `the payment ${later[0]}`}`;
}

// The service handles the request, but its response is held back and later lost.
const unanswered = (name, request) => ({ requests: [[name, request]], block: [["service", name]], timers: [] });
const restart = { crash: ["service"], restart: ["service"], lose: true, timers: [] };
const loseResponses = { lose: true, timers: [] };
const scripted = (name, nodes, script, schedules = 1) => ({ name, nodes: { service, ...nodes }, script, steps: 0, ending: {}, schedules });

// Makes every payment twice, and again after a crash.
function payAll(name, customers) {
  const pay = { requests: Object.entries(customers).flatMap(([name, { requests }]) => requests.map((request) => [name, request])), timers: [], steps: 400 };
  return { ...scripted(name, customers, [pay, pay, restart, pay], 8), group: "Keys and receipts that look alike" };
}

exercise({
  requires: ["init", "onPay"],
  nodes: { service, Ann: shopper, Ben: shopper },
  run: [
    ["Ann", "pay"],
    ["Ben", "pay"],
    ["Ann", "pay"],
  ],
  faults: { loss: true, duplication: true, delay: true, crash: ["service"] },
  untimed: true,
  maxMessages: 20000,
  maxInFlight: 2000,
  maxStateBytes: 262144,
  // Each step of the service makes one record, so the properties examine only the latest.
  safety: {
    "One charge per key"({ history, cite }) {
      if (!history.at(-1)?.charged.length) return;
      const charged = new Set();
      for (const key of history.flatMap((record) => record.charged)) {
        if (charged.has(key)) return explainSecondCharge(history, key, cite);
        charged.add(key);
      }
    },
    "Each key gets its own receipt"({ history, cite }) {
      const latest = history.at(-1);
      const key = latest?.wrong?.key ?? latest?.receipts.find((key) => !chargeOf(history, key));
      if (key === undefined) return;
      const response = latest.wrong ? JSON.stringify(latest.wrong.receipt) : "a receipt";
      const responds = `the service ${cite(latest, `responds to ${key} with ${response}`)}`;
      const isResponse = (order) => receiptFor(order) === latest.wrong?.receipt;
      const source = history.find(({ orders }) => orders.some(isResponse));
      if (source) return `${responds}, the receipt that it got ${cite(source, `for ${source.charged[source.orders.findIndex(isResponse)]}`)}`;
      const charge = chargeOf(history, key);
      if (!charge) return `${responds}, although that payment was never charged`;
      return `${responds}, although ${cite(charge, `its charge returned "${receiptFor(latest.wrong.order)}"`)}`;
    },
  },
  liveness: {
    "Every payment gets a receipt"({ nodes, history, cite }) {
      for (const name of Object.keys(nodes).filter((name) => name !== "service")) {
        const key = Object.values(nodes[name].waiting)[0]?.[0].key;
        if (key === undefined) continue;
        const charge = chargeOf(history, key);
        return charge
          ? `the service ${cite(charge, `charges ${key}`)}, but ${name}’s retries never get the receipt`
          : `${name} keeps retrying ${key}, but is neither charged nor answered`;
      }
    },
  },
  tests: [
    scripted("A response is lost", { Ann: shopper }, [unanswered("Ann", "pay"), loseResponses]),
    scripted("A retry arrives after another payment", { Ann: shopper, Ben: shopper }, [unanswered("Ann", "pay"), loseResponses, { requests: [["Ben", "pay"]], timers: [] }], 2),
    scripted("The service crashes after a charge", { Ann: shopper }, [unanswered("Ann", "pay"), restart]),
    { name: "Random faults", maxRequests: 6, steps: 60, schedules: 160 },
    payAll("One customer’s keys look alike", { Ann: withKeys(ALL_SIMILAR_KEYS) }),
    payAll("Two customers’ keys look alike", { Ann: withKeys(SIMILAR_KEYS.Ann), Ben: withKeys(SIMILAR_KEYS.Ben) }),
    { name: "Three busy customers", nodes: { service, Ann: shopper, Ben: shopper, Cara: shopper }, minRequests: 30, maxRequests: 40, schedules: 8 },
    scripted("Retries arrive after 150 payments", { Ann: business }, [...Array(3).fill(unanswered("Ann", "pay 50 bills")), loseResponses]),
    scripted("A retry arrives after 2,400 requests", { Ann: shopper, Ben: business }, [
      unanswered("Ann", "pay"),
      ...Array(48).fill({ ...unanswered("Ben", "repeat 50 times"), lose: true }),
      loseResponses,
    ]),
    scripted("Retries arrive after 1,200 payments", { Ann: business }, [...Array(12).fill(unanswered("Ann", "pay 100 bills")), loseResponses]),
    scripted("A crash follows 1,200 payments", { Ann: business }, [...Array(12).fill(unanswered("Ann", "pay 100 bills")), restart]),
    scripted("Retries arrive after 24 crashes", { Ann: business }, Array(24).fill([unanswered("Ann", "pay 50 bills"), restart]).flat()),
  ],
});
