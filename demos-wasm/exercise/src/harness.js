// Runs inside the interpreter, between the simulator and the reader's and the author's code. `interpreter.js` passes this
// function to it as text, so the function can use nothing else from this script. Rust validates everything that it returns.

/** @typedef {Record<string, any>} Data Anything that the reader's or the author's code provides. */

/**
 * Removes the sources of nondeterminism, and defines the global function `exerciseConnect`.
 * @param {(value: unknown, name: string) => string} toJson A strict `JSON.stringify`.
 */
// eslint-disable-next-line no-unused-vars -- used by interpreter.js
function exerciseHarness(toJson) {
  const NODE_KEYS = ["init", "onStart", "onMessage", "onTimer", "onRequest", "requests", "shape", "show", "showMessage"];
  const SENDS_MAX = 50;
  const EFFECTS_MAX = 200;
  const DELAY_MAX = 60000;

  /** The effects of the current call, as JSON. Each call starts from the same memory, so nothing here needs resetting. */
  let effects = /** @type {string[]} */ ([]);
  let sends = 0;

  /** @param {string} effect */
  const add = (effect) => {
    if (effects.push(effect) > EFFECTS_MAX) throw new RangeError(`one call used out more than ${EFFECTS_MAX} times`);
  };

  /** @param {unknown} text */
  const quoted = (text) => toJson(String(text), "the text");

  /** @param {unknown[]} values */
  const log = (...values) => {
    const text = values.map((value) => (typeof value === "object" ? fingerprint(value) : String(value))).join(" ");
    add(`{"log":${quoted(text.slice(0, 1000))}}`);
  };

  /** @param {string} name */
  const unavailable = (name) =>
    function () {
      throw new TypeError(`${name} is not available, because runs must be repeatable; use out.setTimer(name, min, max)`);
    };

  /**
   * Text that changes whenever a value does, including inside sets, maps, and cycles.
   * @param {unknown} value
   */
  const fingerprint = (value) => {
    const seen = new Set();
    return JSON.stringify(value, (_, part) => {
      if (typeof part === "bigint") return String(part);
      if (typeof part !== "object" || part === null) return part;
      if (seen.has(part)) return "…";
      seen.add(part);
      return part instanceof Set || part instanceof Map ? [...part] : part;
    });
  };

  /**
   * Returns a function that throws if a top-level variable has changed, since the change would be lost after the call.
   * @param {() => Data} variables
   */
  const watch = (variables) => {
    const initial = variables();
    const names = Object.keys(initial).filter((name) => typeof initial[name] !== "function");
    const prints = names.map((name) => fingerprint(initial[name]));
    if (names.length === 0) return () => {};
    return () => {
      const now = variables();
      const changed = names.find(
        (name, index) =>
          !Object.is(now[name], initial[name]) || (typeof now[name] === "object" && fingerprint(now[name]) !== prints[index]),
      );
      if (changed) throw new Error(`the top-level variable ${changed} was changed, but a node can keep data only in state`);
    };
  };

  /**
   * @param {string} self
   * @param {string[]} peers
   */
  const makeOut = (self, peers) => ({
    self,
    peers: [...peers],
    log,
    /**
     * @param {string} to
     * @param {unknown} message
     */
    send(to, message) {
      if (to === self) throw new RangeError(`${self} sends a message to itself; call a function instead`);
      if (!peers.includes(to)) throw new RangeError(`${String(to)} is not a node; the peers are ${peers.join(", ")}`);
      if (++sends > SENDS_MAX) throw new RangeError(`one call floods the network with more than ${SENDS_MAX} messages`);
      add(`{"send":["${to}",${toJson(message, "message")}]}`);
    },
    /**
     * @param {string} name
     * @param {number} min
     */
    setTimer(name, min, max = min) {
      if (typeof name !== "string") throw new TypeError("the first argument of setTimer must be a name");
      if (typeof min !== "number" || typeof max !== "number" || !(1 <= min && min <= max && max <= DELAY_MAX)) {
        throw new RangeError(`a timer needs a delay from 1 to ${DELAY_MAX} ms, with min <= max`);
      }
      add(`{"setTimer":[${quoted(name)},${Math.round(min)},${Math.round(max)}]}`);
    },
    /** @param {string} name */
    cancelTimer: (name) => add(`{"cancelTimer":${quoted(name)}}`),
    /** @param {unknown} value */
    record: (value) => add(`{"record":${toJson(value, "the recorded value")}}`),
  });

  /**
   * Runs `model.js`, and returns what it passed to `exercise`.
   * @param {(exercise: (model: Data) => void, solution: Data) => void} define
   * @param {Data} solution
   */
  const readModel = (define, solution) => {
    let model = /** @type {Data | undefined} */ (undefined);
    define((declared) => void (model = declared), solution);
    if (!model?.nodes) throw new Error("model.js must call exercise({ nodes, … })");
    const missing = (model.requires ?? []).find((/** @type {string} */ name) => typeof solution[name] !== "function");
    if (missing) throw new Error(`your code must define the function ${missing}`);
    for (const [name, node] of Object.entries(model.nodes)) {
      const unknown = Object.keys(node).find((key) => !NODE_KEYS.includes(key));
      if (unknown) throw new Error(`model.js gives ${name} the unknown member ${unknown}; use ${NODE_KEYS.join(", ")}`);
    }
    return model;
  };

  /**
   * The model as JSON, for `model.rs`.
   * @param {Data} model
   * @param {Data[]} nodes
   */
  const describe = (model, nodes) => {
    const described = nodes.map(({ name, peers, init, shape = "server", requests = [], show, showMessage }) => {
      const state = init ? init(name, peers) : {};
      if (typeof state !== "object" || state === null || Array.isArray(state)) throw new TypeError("init must return an object");
      toJson(state, "state");
      return { name, shape, requests, state, has_show: Boolean(show), has_show_message: Boolean(showMessage) };
    });
    const faults = { ...model.faults };
    for (const kind of ["crash", "pause"]) faults[kind] = faults[kind] === true ? Object.keys(model.nodes) : faults[kind] || [];
    const [safety, liveness] = [model.safety, model.liveness].map((properties) => Object.keys(properties ?? {}));
    return toJson({ ...model, requires: undefined, nodes: described, faults, safety, liveness }, "the model");
  };

  /**
   * @param {Data} node
   * @param {Data} request
   */
  const step = (node, { handler, state, values }) => {
    if (handler === "onTimer" && !node.onTimer) throw new Error(`the timer ${values[0]} fires, but there is no function onTimer`);
    const result = node[handler]?.(state, ...values, node.out);
    if (result instanceof Promise) throw new TypeError("a handler can't be async; use messages and timers");
    const json = toJson(state, "state");
    return `{"state":${json},"disk":${toJson(state.disk ?? null, "state.disk")},"effects":[${effects.join()}]}`;
  };

  /**
   * @param {Data} properties
   * @param {Data[]} nodes
   * @param {Data} request
   */
  const check = (properties, nodes, { states, history }) => {
    const world = { nodes: /** @type {Data} */ ({}), history };
    for (let index = 0; index < nodes.length; index++) world.nodes[nodes[index].name] = states[index];
    const results = [];
    for (const name in properties) {
      const result = properties[name](world) ?? null;
      if (result !== null && typeof result !== "string") throw new TypeError(`the property ${name} must return a sentence or nothing`);
      results.push(result);
    }
    return toJson(results, "the result");
  };

  /**
   * Returns the function that handles the simulator's requests.
   * @param {() => Data} variables Reads the reader's top-level variables and functions.
   * @param {(exercise: (model: Data) => void, solution: Data) => void} define The code of `model.js`.
   */
  const exerciseConnect = (variables, define) => {
    const model = readModel(define, variables());
    const names = Object.keys(model.nodes);
    const nodes = names.map((name) => {
      const peers = names.filter((peer) => peer !== name);
      return { ...model.nodes[name], name, peers, out: makeOut(name, peers) };
    });
    const assertUnchanged = watch(variables);
    Object.preventExtensions(globalThis);
    effects = [];
    return (/** @type {Data} */ request) => {
      if (request.op === "show") return toJson(nodes[request.node].show(request.state), "the result");
      if (request.op === "showMessage") return toJson(nodes[request.node].showMessage(request.message), "the result");
      if (request.op === "check") return check(model[request.kind], nodes, request);
      const result = request.op === "step" ? step(nodes[request.node], request) : describe(model, nodes);
      assertUnchanged();
      return result;
    };
  };

  Math.random = unavailable("Math.random");
  Object.assign(globalThis, {
    exerciseConnect,
    console: { log, info: log, warn: log, error: log, debug: log },
    Date: Object.assign(unavailable("Date"), { now: unavailable("Date") }),
    setTimeout: unavailable("setTimeout"),
    setInterval: unavailable("setInterval"),
  });
}
