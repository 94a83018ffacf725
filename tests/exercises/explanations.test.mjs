// Tests how stalls and linearizability violations are explained, and what a report shows of printed text.
// Usage: SITE=dist node --test tests/exercises/explanations.test.mjs

import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { loadRuntime, readModel } from "./runtime.mjs";

const newChecker = loadRuntime(process.env.SITE ?? "dist", { engine: "native" });

/**
 * Runs a model that needs no solution, and returns the outcome with the report of its run.
 * @param {string} model
 */
async function check(model) {
  const checker = newChecker();
  assert.equal(checker.load("", model), undefined);
  const outcome = await checker.search("run");
  return { ...outcome, report: outcome.status === "failed" && checker.report(outcome.run) };
}

/**
 * Checks a history. `A put 1` and `A cas 1 2` are calls, and `A: true` is a return.
 * @param {string} events
 */
function checkHistory(events, properties = "linearizable: true") {
  const records = events.split(", ").map((event) => {
    const [client, op, ...values] = event.split(" ");
    if (client.endsWith(":")) return { type: "return", client: client.slice(0, -1), value: JSON.parse(op) };
    return { type: "call", client, op, key: "x", value: Number(values.at(-1) ?? 0), expected: Number(values[0] ?? 0) };
  });
  return check(`exercise({
    ${properties}, tests: [{ name: "Once", schedules: 1 }],
    nodes: { N: { onStart: (state, out) => ${JSON.stringify(records)}.forEach(out.record) } },
  });`);
}

/** @param {any} report */
const labels = (report) => report.conflict.operations.map((/** @type {any} */ { label }) => label);

test("a stale read is reduced to three operations, with the reason why they have no order", async () => {
  const { message, report } = await checkHistory(
    "A put 9, A: null, B get, B: 9, A put 1, A: null, A put 2, C get, A: null, C: 2, B get, B: 1",
  );
  assert.deepEqual(labels(report), ["put x=1", "put x=2", "get x → 1"]);
  assert.match(message, /“Linearizability”\. In every order that fits the other results, x is 2 when that read takes effect\.$/);
  assert.match(report.conflict.reason, /A returns before B begins and B returns before C begins\..* x is 2 when C takes effect/);
});

test("each kind of violation has its own reason", async () => {
  for (const [events, operations, reason] of /** @type {[string, string[], RegExp][]} */ ([
    ["A put 1, A: null, B get, B: 7", ["put x=1", "get x → 7"], /No operation sets x to the value/],
    ["A put 1, B get, B: 1, C get, C: null", ["put x=1", "get x → 1", "get x → null"], /x is 1 when that read/],
    [
      "A put 1, A: null, A cas 1 2, B cas 1 3, A: true, B: true",
      ["put x=1", "cas x=2 if 1 → true", "cas x=3 if 1 → true"],
      /x is 2 when that swap/,
    ],
    ["A put 1, A: null, A cas 1 2, B get, B: 2, A: false", ["cas x=2 if 1 → false", "get x → 2"], /depends on that swap writing x=2/],
    ["A put 1, A: null, B cas 1 2, B: null", ["put x=1", "cas x=2 if 1 → null"], /B gets null or no value, instead of true or false/],
  ])) {
    const { message, report } = await checkHistory(events);
    assert.deepEqual(labels(report), operations, events);
    assert.match(message, reason);
  }
});

test("a model adds the likely cause of a violation, from the steps of the whole run", async () => {
  const explain = `linearizable: true, explain: ({ property, steps }) => property + " after " + steps[0].records.length + " records"`;
  assert.match(
    (await checkHistory("A put 1, A: null, B get, B: null", explain)).message,
    /takes effect\. Linearizability after 4 records\.$/,
  );
});

test("a model explains its own safety properties only if it opts in, and the report opens on that cause", async () => {
  const keys = `safety: { Few: ({ history }) => (history.length > 1 ? "there are two" : null) }, explain: ({ steps, isStall, cite }) => cite(steps[2], "stall: " + isStall),`;
  assert.match((await check(campaign(keys))).message, /violates “Few”\.$/);

  const { message, report } = await check(campaign(`${keys} explainsSafety: true`));
  assert.match(message, /violates “Few”\. Stall: false\.$/);
  assert.equal(report.steps[report.focus].changes[0].after, "1");
});

test("a step has its node's row from just before it, even after hidden steps", async () => {
  const { report } = await check(campaign(`explain: ({ steps, cite }) => cite(steps[20], "late")`));
  const term = (/** @type {any} */ row) => Number(row.fields.find((/** @type {any} */ { name }) => name === "term").text);
  const [previous, step] = report.steps.slice(report.focus - 1);
  assert.deepEqual([term(step.before), term(step.rows[0])], [12, 13]);
  assert.ok(term(previous.rows[0]) < 12);
});

test("a client begins an operation, and a server receives a request", async () => {
  const { report } = await check(`exercise({
    nodes: { Ann: { shape: "person", requests: ["put"], onRequest() {} }, S: { requests: ["put"], onRequest() {} } },
    run: [["Ann", "put"], ["S", "put"]], liveness: { Done: () => "nothing finishes" },
  });`);
  const sentences = report.steps
    .filter((/** @type {any} */ { kind }) => kind === "request")
    .map((/** @type {any} */ { sentence }) => sentence);
  assert.deepEqual(sentences, ["Ann begins the operation “put”.", "S receives the request “put”."]);
});

test("a verdict lists the changes of leader that precede the failure", async () => {
  const { message } = await check(`
    const node = { onStart: (state, out) => out.record({ type: "elected" }) };
    exercise({ nodes: { A: node, B: node, C: node }, safety: { Few: ({ history }) => (history.length > 2 ? "there are three" : null) } });`);
  assert.match(message, /^After B replaces A as leader, there are three/);
});

test("the operations that a model's own property cites are drawn too", async () => {
  const safety = `safety: { Own: ({ history, cite }) => cite(history[0], "one") + " and " + cite(history[3], "two") }`;
  assert.deepEqual(labels((await checkHistory("A put 1, A: null, B get, B: 1, C get", safety)).report), ["put x=1", "get x → 1"]);
});

test("a history that is too hard to check is unknown", async () => {
  // Each write has its own reader, and all of them overlap, so there are too many orders to try.
  const clients = Array.from({ length: 13 }, (_, index) => index + 1);
  const calls = clients.flatMap((value) => [`W${value} put ${value}`, `R${value} get`]);
  const returns = clients.flatMap((value) => [`W${value}: null`, `R${value}: ${value}`]);
  const { status, message } = await checkHistory([...calls, ...returns, "A get, A: 1, A get, A: 2"].join(", "));
  assert.deepEqual(
    [status, message],
    ["unknown", "It is unknown whether this run satisfies “Linearizability”: too many operations overlap to try every order."],
  );
});

/** @param {string} explain */
const campaign = (explain) => `exercise({
  tests: [{ name: "Unused" }], duration: 250, settle: 2000,
  nodes: {
    A: {
      init: () => ({ term: 0 }),
      onStart: (state, out) => out.setTimer("election", 100),
      onTimer(state, name, out) {
        out.record({ term: ++state.term });
        out.mark("term");
        out.send("B", { type: "vote" });
        out.setTimer("election", 100);
      },
    },
    B: {},
  },
  liveness: { Elected: () => "nobody leads" },
  ${explain}
});`;

test("a model explains a stall from its steps, and the report opens on the step that it cites", async () => {
  const { message, report } = await check(
    campaign(`explain({ property, steps, cite }) {
    const elections = steps.filter(({ marks }) => marks.includes("term"));
    return cite(elections[6], property) + " " + elections.length + " " + JSON.stringify(steps.slice(0, 2).map((step) => ({ ...step, time: step.time < 100 })));
  }`),
  );
  const [, count, steps] = /\. Elected (\d+) (.*)\.$/.exec(message) ?? [];
  assert.equal(count, "20");
  assert.deepEqual(JSON.parse(steps), [
    {
      time: true,
      node: "A",
      timer: "election",
      sent: [{ to: "B", type: "vote" }],
      timersSet: ["election"],
      marks: ["term"],
      records: [{ term: 3 }],
    },
    {
      time: true,
      node: "B",
      from: "A",
      type: "vote",
      message: { type: "vote" },
      sentIn: 0,
      sent: [],
      timersSet: [],
      marks: [],
      records: [],
    },
  ]);
  assert.equal(report.steps[report.focus].changes[0].after, "9");
  assert.ok(report.steps.length < 10, `${report.steps.length} steps`);
});

test("a model can cite the steps that precede the settling period", async () => {
  const explain = `explain: ({ earlierSteps, settle, cite }) => cite(earlierSteps[2], earlierSteps[2].timer + " at " + earlierSteps[2].time + ", before " + settle)`;
  const { message, report } = await check(campaign(explain));
  assert.match(message, /\. Election at 100, before 2000\.$/);
  assert.equal(report.steps[report.focus].changes[0].after, "1");
});

test("without an explanation, a stall opens on the last step that its property cites", async () => {
  const { report } = await check(
    campaign(`liveness: { Elected: ({ history, cite }) => cite(history[0], "it starts") + " and " + cite(history[9], "goes on") }`),
  );
  assert.equal(report.steps[report.focus].changes[0].after, "10");
});

test("the deadline of a run without faults mentions no last fault", async () => {
  const { report } = await check(campaign(""));
  assert.equal(report.steps.at(-1).sentence, "The deadline passes, after 2000 ms with no new fault.");
});

test("without an explanation, the report counts what happened, and a broken one doesn't hide the failure", async () => {
  const { message, report } = await check(campaign("explain() {}"));
  assert.match(message, /violates “Elected”\.$/);
  assert.equal(report.verdict.at(-1).text, " In the last 2 s, the nodes handle 20 “election” timeouts and 20 “vote” messages.");
  assert.match(
    (await check(campaign("explain: () => 1"))).message,
    /violates “Elected”\. The model can’t explain this\..*must return a sentence/,
  );
});

test("a count of the messages without a type is not given as the total", async () => {
  const { report } = await check(campaign("").replace('out.mark("term");', 'out.send("B", 1);'));
  assert.match(report.verdict.at(-1).text, / 20 untyped messages, and 20 “vote” messages\.$/);
});

test("an endless exchange of messages is shown only a few times", async () => {
  const { report } = await check(`exercise({
    tests: [{ name: "Unused" }], duration: 100, settle: 3000,
    nodes: {
      A: { onStart: (state, out) => out.send("B", { type: "ping" }), onMessage: (state, from, message, out) => out.send(from, message) },
      B: { onMessage: (state, from, message, out) => out.send(from, message) },
    },
    liveness: { Done: () => "nothing finishes" },
  });`);
  assert.ok(report.steps.length < 10, `${report.steps.length} steps`);
});

test("a step lists the values that it assigns and then overwrites", async () => {
  const { report } = await check(`exercise({
    nodes: { A: { init: () => ({ data: {} }), onStart(state) { for (const value of [1, "two", 3]) state.data.x = value; } } },
    safety: { Never: () => "it fails" },
  });`);
  assert.deepEqual(report.steps[0].changes, [{ path: "data.x", before: null, via: ["1", '"two"'], after: "3" }]);
});

test("a step has what its handler printed, and then what the properties printed", async () => {
  const nodes = "nodes: { N: { onStart: () => console.log('handler') } }";
  const logsOf = async (/** @type {string} */ properties) =>
    (await check(`exercise({ ${nodes}, ${properties} })`)).report.steps.at(-1).logs;
  assert.deepEqual(await logsOf("safety: { P() { console.log('check'); return 'it fails'; } }"), ["handler", "check"]);
  assert.deepEqual(await logsOf("safety: { P() { console.log('check'); throw new Error(); } }"), ["handler", "check"]);
  assert.deepEqual(await logsOf("liveness: { P() { console.log('check'); return 'it fails'; } }"), ["check"]);

  const long = await logsOf("safety: { P() { for (let line = 1; line < 100; line++) console.log(line); return 'it fails'; } }");
  assert.deepEqual([long[0], long[20], long.at(-1)], ["handler", "(60 lines are omitted)", "99"]);
});

test("a Set or a Map in the state is reported, instead of the error that its JSON copy causes", async () => {
  const model = readModel(join(import.meta.dirname, "../../exercises/cart"));
  for (const kind of ["Set", "Map"]) {
    const checker = newChecker();
    const code = `const init = () => new ${kind}(), items = (cart) => [...cart.keys()], add = init, remove = init, merge = init;`;
    const { message } = checker.load(code, model) ?? (await checker.search("run"));
    assert.match(message, new RegExp(`state.cart is a ${kind}, but only objects, arrays`));
  }
});
