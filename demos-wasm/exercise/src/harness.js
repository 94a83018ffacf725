// Runs between the simulator and the reader's and the author's code. Engines pass this function on as text, so it can use nothing
// else from this script. Rust validates everything that it returns.
//
// A request is a list of lines: the operation, the index of a test, and the operation's arguments. JSON has no raw line breaks or tabs.

/** @typedef {Record<string, any>} Data Anything that the reader's or the author's code provides. */

/**
 * @typedef {object} HarnessEnvironment
 * @property {(value: unknown, name: string, bytesMax: number) => string} toJson A strict `JSON.stringify`.
 * @property {(seed: number) => void} seed
 * @property {() => boolean} hasDrawn
 * @property {(...values: unknown[]) => void} log
 * @property {() => string[]} takeLogs
 * @property {() => void} startTrace
 * @property {() => number[]} takeLines
 */

/**
 * Runs `model.js`, and returns the function that handles the simulator's requests.
 * @param {HarnessEnvironment} environment
 * @param {Data} solution The reader's top-level values.
 * @param {(exercise: any, solution: Data) => void} define The code of `model.js`.
 * @param {Data} kit More members for `exercise`.
 * @returns {(request: string) => string}
 */
// eslint-disable-next-line no-unused-vars -- used by the engines
function exerciseHarness(environment, solution, define, kit) {
  const { toJson } = environment;
  const DELAY_MAX = 60000;
  const RESULT_BYTES_MAX = 1 << 18;

  /** @param {unknown} text */
  const quoted = (text) => JSON.stringify(String(text));

  /**
   * Runs `model.js`, and returns a function that gives a test's settings. Test 0 is the model itself.
   * @param {Data} functions
   */
  function readModel(functions) {
    let model = /** @type {Data | undefined} */ (undefined);
    const added = /** @type {Data[]} */ ([]);
    const exercise = (/** @type {Data} */ declared) => void (model = declared);
    define(Object.assign(exercise, kit, { test: (/** @type {Data} */ test) => void added.push(test) }), functions);
    if (!model?.nodes) throw new Error("model.js must call exercise({ nodes, … })");
    if (!Array.isArray(model.tests ?? [])) throw new TypeError("model.js is invalid: tests must be a list");
    // Without tests of its own, the model is its only test.
    const own = model.tests ?? (added.length > 0 ? [{ name: "Random faults" }] : []);
    const base = /** @type {Data} */ ({ ...model, tests: own.concat(added) });
    return (/** @type {number} */ index) => {
      const test = base.tests[index - 1] ?? base;
      const { nodes = base.nodes, safety = base.safety, liveness = base.liveness, abstract = base.abstract } = test;
      const { maxInFlight = base.maxInFlight, maxStateBytes = base.maxStateBytes } = test;
      // Most requests need only a few settings, and others may be getters that take time.
      const all = () => (index === 0 ? base : { ...base, run: [], ...test });
      const waypoint = (/** @type {string} */ position) => (test.script ?? base.script)[position];
      return /** @type {Data} */ ({ nodes, safety, liveness, abstract, maxInFlight, maxStateBytes, all, waypoint });
    };
  }

  const plainTest = readModel(solution);

  /**
   * Calls a node's `init`.
   * @param {Data} test
   * @param {string} name
   */
  function initialState(test, name) {
    const state = test.nodes[name].init ? test.nodes[name].init(name, peersOf(test, name)) : {};
    if (typeof state !== "object" || state === null || Array.isArray(state)) throw new TypeError("init must return an object");
    return state;
  }

  /**
   * @param {Data} test
   * @param {string} name
   */
  const peersOf = (test, name) => Object.keys(test.nodes).filter((peer) => peer !== name);

  /** @param {Data} test */
  const bytesMaxOf = (test) => test.maxStateBytes ?? 16384;

  /**
   * A test's settings without their functions, for `settings.rs`.
   * @param {Data} test
   */
  function describe(test) {
    const members = "init onStart onMessage onTimer onRequest requests shape show showMessage label band entries inspect".split(" ");
    const { requires = [], tests, abstract, explain, script, ...settings } = test;
    const missing = requires.find((/** @type {string} */ name) => typeof solution[name] !== "function");
    if (missing) throw new Error(`your code must define the function ${missing}`);
    const nodes = Object.entries(test.nodes).map(([name, node]) => {
      const unknown = Object.keys(node).find((key) => !members.includes(key));
      if (unknown) throw new Error(`model.js gives ${name} the unknown member ${unknown}; use ${members.join(", ")}`);
      const { shape = "server", requests = [] } = node;
      return { name, shape, requests, functions: Object.keys(node).filter((key) => typeof node[key] === "function") };
    });
    const faults = { ...test.faults };
    for (const kind of ["crash", "pause"]) faults[kind] = faults[kind] === true ? Object.keys(test.nodes) : faults[kind] || [];
    const [safety, liveness] = [test.safety, test.liveness].map((properties) => Object.keys(properties ?? {}));
    const facts = { tests: tests.length, hasAbstract: Boolean(abstract), hasExplain: Boolean(explain) };
    const waypoints = (script ?? []).map((/** @type {Data} */ { until, plan, ...data }) => ({
      ...data,
      hasUntil: Boolean(until),
      hasPlan: Boolean(plan),
    }));
    // The reader's `init` can reach its node through `this`, so the settings are copied before it runs.
    const copy = JSON.parse(
      toJson({ ...settings, ...facts, nodes, faults, safety, liveness, script: waypoints }, "the model", 16 * RESULT_BYTES_MAX),
    );
    for (const node of copy.nodes) node.state = toJson(initialState(test, node.name), "state", bytesMaxOf(test));
    return JSON.stringify({ ...copy, hasRandomInit: environment.hasDrawn() });
  }

  /**
   * Creates a handler's last argument, which appends a line to `effects` for each use.
   * @param {Data} test
   * @param {string} self
   * @param {string[]} effects
   */
  function makeOut(test, self, effects) {
    const peers = peersOf(test, self);
    const effectsMax = test.maxInFlight ?? 200;
    const sendsMax = effectsMax >> 2;
    let sends = 0;
    const add = (/** @type {string} */ effect) => {
      if (effects.push(effect) > effectsMax) throw new RangeError(`one call used out more than ${effectsMax} times`);
    };
    return {
      self,
      peers: peers.slice(),
      log: environment.log,
      send(/** @type {string} */ to, /** @type {unknown} */ message) {
        if (to === self) throw new RangeError(`${self} sends a message to itself; call a function instead`);
        if (!peers.includes(to)) throw new RangeError(`${String(to)} is not a node; the peers are ${peers.join(", ")}`);
        if (++sends > sendsMax) throw new RangeError(`one call floods the network with more than ${sendsMax} messages`);
        add(`send\t${to}\t${toJson(message, "message", bytesMaxOf(test))}`);
      },
      setTimer(/** @type {string} */ name, /** @type {number} */ min, max = min) {
        if (typeof name !== "string") throw new TypeError("the first argument of setTimer must be a name");
        if (typeof min !== "number" || typeof max !== "number" || !(1 <= min && min <= max && max <= DELAY_MAX)) {
          throw new RangeError(`a timer needs a delay from 1 to ${DELAY_MAX} ms, with min <= max`);
        }
        add(`set\t${quoted(name)}\t${Math.round(min)}\t${Math.round(max)}`);
      },
      cancelTimer: (/** @type {string} */ name) => add(`cancel\t${quoted(name)}`),
      record: (/** @type {unknown} */ value) => add(`record\t${toJson(value, "the recorded value", bytesMaxOf(test))}`),
      note: (/** @type {string} */ text) => add(`note\t${quoted(text)}`),
      mark(/** @type {string} */ kind, /** @type {string | undefined} */ note) {
        add(`mark\t${quoted(kind)}`);
        if (note) add(`note\t${quoted(note)}`);
      },
    };
  }

  /**
   * Calls a handler. Returns the new state, whether a random number was drawn, and the effects.
   * @param {Data} test
   * @param {string[]} request
   * @param {(state: Data) => Data} [watch]
   */
  function step(test, [name, handler, seed, stateJson, valuesJson], watch) {
    environment.seed(Number(seed));
    const effects = /** @type {string[]} */ ([]);
    const values = JSON.parse(valuesJson);
    let state = JSON.parse(stateJson);
    if (watch) state = watch(state);
    if (handler === "init") {
      const [isRestart] = values;
      state = { ...initialState(test, name), ...(isRestart && "disk" in state ? { disk: state.disk } : {}) };
    } else {
      const out = makeOut(test, name, effects);
      const node = test.nodes[name];
      if (handler === "onTimer" && !node.onTimer) throw new Error(`the timer ${values[0]} fires, but there is no function onTimer`);
      let result;
      try {
        result = node[handler]?.(state, ...values, out);
      } catch (error) {
        // A model may pass part of the state through JSON, which turns a Set into `{}`. Valid code then fails, so report the cause.
        if (error instanceof TypeError) toJson(state, "state", bytesMaxOf(test));
        throw error;
      }
      if (result instanceof Promise) throw new TypeError("a handler can't be async; use messages and timers");
    }
    const json = toJson(state, "state", bytesMaxOf(test));
    for (const text of environment.takeLogs()) effects.push(`log\t${quoted(text)}`);
    return `${json}\n${environment.hasDrawn()}\n${effects.join("\n")}`;
  }

  /**
   * Replaces the objects in a state with proxies that list the primitive values assigned to each path, as JSON.
   * @param {Data} object
   * @param {Map<string, string[]>} assigned
   * @returns {Data}
   */
  function watchAssignments(object, assigned, prefix = "") {
    for (const [key, value] of Object.entries(object)) {
      if (Object(value) === value && !Array.isArray(value)) object[key] = watchAssignments(value, assigned, `${prefix}${key}.`);
    }
    return new Proxy(object, {
      set(target, key, value) {
        if (typeof key === "string" && /^(string|number|boolean)$/.test(typeof value) && value !== target[key]) {
          const values = assigned.get(prefix + key) ?? [];
          values.push(JSON.stringify(value));
          assigned.set(prefix + key, values);
        }
        return Reflect.set(target, key, value);
      },
    });
  }

  /**
   * Repeats a step, and returns the calls that the model made to the reader's functions, the lines that ran, and the values that were overwritten.
   * @param {number} index
   * @param {string[]} request
   */
  function trace(index, request) {
    let calls = /** @type {{ name: string, arguments: string[], result: string | null }[]} */ ([]);
    const show = (/** @type {any} */ value) => {
      if (typeof value === "function") return value.name || "a function";
      if (typeof value?.send === "function") return "out";
      try {
        return JSON.stringify(value) ?? String(value);
      } catch {
        return "a value that is not JSON";
      }
    };
    const watched = (/** @type {string} */ name) =>
      new Proxy(solution[name], {
        apply(target, self, values) {
          const call = { name, arguments: values.map(show), result: /** @type {string | null} */ (null) };
          calls.push(call);
          const result = Reflect.apply(target, self, values);
          if (result !== undefined) call.result = show(result);
          return result;
        },
      });
    const functions = Object.entries(solution).map(([name, value]) => [name, typeof value === "function" ? watched(name) : value]);
    const test = readModel(Object.fromEntries(functions))(index);
    calls = [];
    environment.startTrace();
    const assigned = /** @type {Map<string, string[]>} */ (new Map());
    try {
      step(test, request, (state) => watchAssignments(state, assigned));
    } catch {
      // The step has already reported this error. The trace up to the error is still useful.
    }
    const overwritten = Object.fromEntries([...assigned].map(([path, values]) => [path, values.slice(0, -1).slice(0, 20)]));
    return JSON.stringify({ calls: calls.slice(0, 12), overwritten, lines: environment.takeLines(), logs: environment.takeLogs() });
  }

  /**
   * The argument of properties and waypoints. It parses only what is read, and records whether any node's state was read.
   * @param {Data} test
   * @param {string[]} request
   */
  function readWorld(test, [down, historyJson, ...states]) {
    const use = { hasReadNodes: false };
    let nodes = /** @type {Data | undefined} */ (undefined);
    let history = /** @type {unknown[] | undefined} */ (undefined);
    let records = /** @type {unknown[]} */ ([]);
    const world = {
      get history() {
        // A property may sort or shorten its copy.
        return (history ??= (records = JSON.parse(`[${historyJson}]`)).slice());
      },
      get nodes() {
        use.hasReadNodes = true;
        return (nodes ??= Object.fromEntries(Object.keys(test.nodes).map((name, index) => [name, JSON.parse(states[index])])));
      },
      get down() {
        use.hasReadNodes = true;
        return down ? down.split(",") : [];
      },
      // `citation.rs` reads these delimiters.
      cite: (/** @type {unknown} */ record, /** @type {string} */ text) =>
        records.includes(record) ? `\u0002${records.indexOf(record)}\u001f${text}\u0003` : text,
    };
    return { world, use };
  }

  /**
   * The argument of `until` and `plan`. Most read few nodes, so each state is parsed on its first use. `inputs` returns the indexes of
   * those nodes, or null if anything else was read.
   * @param {Data} test
   * @param {string[]} request
   */
  function readWaypointWorld(test, request) {
    const whole = readWorld(test, request).world;
    const [nodes, indexes] = [{}, /** @type {number[]} */ ([])];
    let hasReadMore = false;
    Object.keys(test.nodes).forEach((name, index) => {
      let state = /** @type {unknown} */ (undefined);
      const get = () => {
        if (state === undefined) indexes.push(index);
        return (state ??= JSON.parse(request[2 + index]));
      };
      const set = (/** @type {unknown} */ value) => void (state = value);
      Object.defineProperty(nodes, name, { get, set, enumerable: true, configurable: true });
    });
    const world = {
      get history() {
        hasReadMore = true;
        return whole.history;
      },
      nodes,
      get down() {
        hasReadMore = true;
        return whole.down;
      },
      cite: whole.cite,
    };
    return { world, inputs: () => (hasReadMore ? null : indexes) };
  }

  /**
   * Evaluates the safety or liveness properties.
   * @param {Data} test
   * @param {string[]} request
   */
  function check(test, [kind, ...state]) {
    const { world, use } = readWorld(test, state);
    let undecided;
    const violations = Object.keys(test[kind] ?? {}).map((name) => {
      const result = test[kind][name](world) ?? null;
      if (result === null || typeof result === "string") return result;
      if (typeof result.unknown !== "string") throw new TypeError(`the property ${name} must return a sentence or nothing`);
      undecided ??= { property: name, reason: result.unknown };
      return null;
    });
    return JSON.stringify({ violations, undecided, hasReadNodes: use.hasReadNodes });
  }

  /**
   * Repeats a check, and returns what it printed.
   * @param {Data} test
   * @param {string[]} request
   */
  function logsOfCheck(test, request) {
    try {
      check(test, request);
    } catch {
      // The check has already reported this error, which the lines before it may explain.
    }
    return JSON.stringify(environment.takeLogs());
  }

  /**
   * Asks the model to explain a stall or a linearizability violation. `explanation.rs` describes the steps.
   * @param {Data} test
   * @param {string[]} request
   */
  function explainStall(test, [stallJson, ...state]) {
    const { nodes, history, down, cite } = readWorld(test, state).world;
    const stall = JSON.parse(stallJson);
    const entries = new Map();
    const citable = (/** @type {Data} */ { entry, records, ...rest }) => {
      const step = { ...rest, records: history.slice(...records) };
      entries.set(step, entry);
      return step;
    };
    const [earlierSteps, steps] = [stall.earlierSteps.map(citable), stall.steps.map(citable)];
    const citeAny = (/** @type {unknown} */ cited, /** @type {string} */ text) =>
      entries.has(cited) ? `\u0002s${entries.get(cited)}\u001f${text}\u0003` : cite(cited, text);
    const { property, isStall, settle } = stall;
    const result = test.all().explain({ nodes, history, down, property, isStall, settle, earlierSteps, steps, cite: citeAny }) ?? null;
    if (result !== null && typeof result !== "string") throw new TypeError("explain must return a sentence or nothing");
    return JSON.stringify(result);
  }

  return (request) => {
    const [operation, index, ...rest] = request.split("\n");
    if (operation === "trace") return trace(Number(index), rest);
    const test = plainTest(Number(index));
    switch (operation) {
      case "step":
        return step(test, rest);
      case "check":
        return check(test, rest);
      case "check-logs":
        return logsOfCheck(test, rest);
      case "explain":
        return explainStall(test, rest);
      case "abstract":
        return quoted(test.abstract(readWorld(test, rest.slice(1)).world));
      case "until": {
        const { world, inputs } = readWaypointWorld(test, rest.slice(1));
        const isReached = Boolean(test.waypoint(rest[0]).until(world));
        return JSON.stringify({ isReached, inputs: inputs() });
      }
      case "plan": {
        const { until, plan, ...data } = test.waypoint(rest[0]);
        const planned = plan(readWaypointWorld(test, rest.slice(1)).world);
        return toJson({ ...data, ...planned, hasUntil: Boolean(until) }, "the waypoint", RESULT_BYTES_MAX);
      }
      case "member": {
        const [name, member, values] = rest;
        return toJson(test.nodes[name][member](...JSON.parse(values)) ?? null, "the result", RESULT_BYTES_MAX);
      }
      default:
        return describe(test.all());
    }
  };
}
