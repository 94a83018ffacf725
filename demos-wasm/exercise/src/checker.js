// Connects the simulator to an engine, and drives its search. It needs no page, so it runs in a Worker and in Node.js.

/* global packBytes, packCall, packDecoder, packWrite */
/* exported Checker */

/**
 * @typedef {object} TestResult
 * @property {string} name
 * @property {string} [group]
 * @property {number} points
 * @property {"waiting" | "running" | "passed" | "failed" | "unknown"} status
 * @property {number} tried
 * @property {number} total
 * @property {string} [message]
 * @property {string} [run]
 */

/**
 * @typedef {object} Outcome
 * @property {"ran" | "passed" | "failed" | "unknown" | "error" | "stopped"} status
 * @property {string} message Complete sentences, as plain text.
 * @property {number} [line] The position in the reader's code, counted from 1.
 * @property {number} [column]
 * @property {number} [tried] The number of schedules.
 * @property {string} [run] The run to play, as a link's state.
 * @property {string} [notice] Precedes the verdict of a shared run that may have changed.
 * @property {TestResult[]} [tests]
 */

/** @typedef {{ phase: string, tried: number, total: number, steps: number, tests: TestResult[] }} SearchProgress */

/**
 * @typedef {object} SearchOptions
 * @property {(progress: SearchProgress) => void} [onProgress]
 * @property {() => boolean} [isStopped]
 * @property {string} [previous] A run that failed before, to be tried first.
 * @property {number} [seed]
 * @property {boolean} [keepGoing] Whether to run the remaining tests after a failure.
 * @property {string} [only] Runs only the tests whose names contain this text.
 */

/** How long a search runs before it reports its progress and lets other tasks run, in milliseconds. */
const SLICE_TIME = 40;
const STEPS_PER_OPERATION = { native: "200", boa: "10" };

/** The lockdown removes these globals from a Worker. */
const hostGlobals = { Instance: WebAssembly.Instance, MessageChannel, performance };

/** Resolves in a later task. Unlike a timeout, a message is neither delayed nor throttled in a background tab. */
async function nextTask() {
  const { port1, port2 } = new hostGlobals.MessageChannel();
  await new HostPromise((resolve) => {
    port1.onmessage = resolve;
    port2.postMessage(null);
  });
  port1.close();
}
const HostPromise = Promise;

/**
 * Creates an instance of the simulator.
 * @param {WebAssembly.Module} module
 * @param {(request: string) => string} evaluate
 */
function instantiateSimulator(module, evaluate) {
  const host = {
    evaluate: (/** @type {number} */ address) => packWrite(pack, [evaluate(packDecoder.decode(packBytes(pack, address >>> 0)))]),
  };
  const pack = /** @type {PackExports} */ (/** @type {unknown} */ (new hostGlobals.Instance(module, { host }).exports));
  return pack;
}

/**
 * @param {SearchProgress} progress
 * @returns {Outcome}
 */
function stoppedOutcome({ phase, tried, total, tests }) {
  const result = phase === "searching" ? "with no failure so far" : "before it could show a result";
  return { status: "stopped", message: `Stopped after ${tried} of ${total} schedules, ${result}.`, tried, tests };
}

/** One version of the reader's code, with an engine and a simulator. */
class Checker {
  /**
   * @param {WebAssembly.Module} simulator
   * @param {Engine} engine
   * @param {() => void} [onCall] Called before each call into the engine.
   */
  constructor(simulator, engine, onCall) {
    this.engine = Object.assign(engine, { onCall });
    /** The number of calls into the engine. */
    this.calls = 0;
    this.pack = instantiateSimulator(simulator, (request) => {
      this.calls += 1;
      return engine.call(request);
    });
  }

  /**
   * @param {string} code
   * @param {string} model
   * @returns {Outcome | undefined} The reason why the code can't run, if any.
   */
  load(code, model) {
    const error = this.engine.load(code, model);
    const [invalid] = error ? [] : packCall(this.pack, ["exercise.load"]);
    const place = error?.function ? ` (in the function ${error.function})` : "";
    const { line, column } = error ?? {};
    const outcome = error
      ? { status: "error", message: `${error.message}${place}.`, line, column, tests: [] }
      : invalid && JSON.parse(invalid);
    if (!outcome) return undefined;
    return { ...outcome, message: outcome.message.replace(/^(?!model\.js)./, (/** @type {string} */ first) => first.toUpperCase()) };
  }

  /**
   * @param {"run" | "check"} mode
   * @param {SearchOptions} [options]
   * @returns {Promise<Outcome>}
   */
  async search(mode, { onProgress, isStopped, ...options } = {}) {
    packCall(this.pack, ["exercise.start", JSON.stringify({ mode, ...options })]);
    for (;;) {
      const end = hostGlobals.performance.now() + SLICE_TIME;
      /** @type {SearchProgress} */
      let progress;
      do progress = this.ask("exercise.step", STEPS_PER_OPERATION[this.engine.name]);
      while (progress.phase !== "done" && hostGlobals.performance.now() < end);
      if (progress.phase === "done") return this.ask("exercise.outcome");
      onProgress?.(progress);
      await nextTask();
      if (isStopped?.()) return stoppedOutcome(progress);
    }
  }

  /**
   * @param {string} run
   * @returns {Outcome}
   */
  replay(run) {
    return this.ask("exercise.replay", run);
  }

  /**
   * Plays the schedule of a run that was made with another version of the model.
   * @param {string} run
   * @returns {Outcome}
   */
  adapt(run) {
    return this.ask("exercise.adapt", run);
  }

  /**
   * @param {string} run
   * @param {{ all?: boolean }} [options] With `all`, routine steps are included.
   */
  report(run, { all } = {}) {
    return this.ask("exercise.report", run, all ? "all" : "folded");
  }

  /** @param {string[]} request */
  ask(...request) {
    return JSON.parse(packCall(this.pack, request)[0]);
  }
}
