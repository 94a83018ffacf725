// Checks what a sandbox returns, so that the rest of the page can rely on its types.

/* exported OUTCOME_SHAPE, PROGRESS_SHAPE, REPORT_SHAPE, conform */

/**
 * A type's name, a regular expression for a string, a list of one shape, or an object of shapes in which `?` after a key allows null.
 * @typedef {string | RegExp | unknown[] | { [key: string]: unknown }} Shape
 */

const TEST_SHAPE = {
  ...{ name: "string", "group?": "string", status: /^(waiting|running|passed|failed|unknown)$/, tried: "number", total: "number" },
  ...{ "points?": "number", "scripted?": "number", "message?": "string", "run?": "string" },
};
const PROGRESS_SHAPE = { phase: /^(searching|shrinking)$/, tried: "number", total: "number", steps: "number", tests: [TEST_SHAPE] };
const OUTCOME_SHAPE = {
  ...{ status: /^(ran|passed|failed|unknown|error)$/, message: "string", "line?": "number", "column?": "number" },
  ...{ "tried?": "number", "run?": "string", "notice?": "string", "tests?": [TEST_SHAPE] },
};
const ROW_SHAPE = {
  isUp: "boolean",
  fields: [{ name: "string", text: "string", isDurable: "boolean" }],
  "entries?": [{ text: "string", "color?": "number", isSolid: "boolean" }],
};
const STEP_SHAPE = {
  ...{ "lane?": "number", kind: /^[a-z]+$/, sentence: "string", label: "string", note: "string", isViolation: "boolean" },
  ...{ "band?": { label: "string", "color?": "number" }, sent: ["string"], logs: ["string"], lines: ["number"], "errorLine?": "number" },
  calls: [{ name: "string", arguments: ["string"], "result?": "string" }],
  changes: [{ path: "string", "before?": "string", "via?": ["string"], "after?": "string" }],
  rows: [ROW_SHAPE],
  "before?": ROW_SHAPE,
};
const MESSAGE_SHAPE = {
  ...{ from: "number", to: "number", label: "string", sent: "number", "ended?": "number" },
  ...{ fate: /^(delivered|lost|pending)$/, isCopy: "boolean", "color?": "number" },
};
const INTERVAL_SHAPE = {
  name: "string",
  client: "string",
  label: "string",
  call: "number",
  "returned?": "number",
  "step?": "number",
  isViolation: "boolean",
};
const REPORT_SHAPE = {
  ...{ "focus?": "number", "conflict?": { operations: [INTERVAL_SHAPE], reason: "string" } },
  ...{ title: "string", verdict: [{ text: "string", "step?": "number" }], hidden: "string" },
  ...{ lanes: [{ name: "string", isClient: "boolean" }], steps: [STEP_SHAPE], messages: [MESSAGE_SHAPE] },
};

/**
 * Returns a copy of a value with only the members that a shape lists. Throws if the value doesn't have that shape.
 * @param {any} value
 * @param {Shape} shape
 * @returns {any}
 */
function conform(value, shape, path = "result") {
  if (typeof shape === "string" ? typeof value === shape : shape instanceof RegExp && typeof value === "string" && shape.test(value))
    return value;
  if (Array.isArray(shape) && Array.isArray(value)) return value.map((item) => conform(item, /** @type {Shape} */ (shape[0]), `${path}[]`));
  if (shape.constructor !== Object || typeof value !== "object" || value === null) throw new Error(`the sandbox's ${path} is invalid`);
  const copy = /** @type {Data} */ ({});
  for (const [key, part] of Object.entries(shape)) {
    const name = key.replace("?", "");
    if (name === key || (value[name] ?? null) !== null) copy[name] = conform(value[name], /** @type {Shape} */ (part), `${path}.${name}`);
    else if (name in value) copy[name] = null;
  }
  return copy;
}
