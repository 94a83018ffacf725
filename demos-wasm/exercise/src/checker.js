// Connects the simulator to an interpreter, and drives its search. It needs no page, so `tests/exercises/check.mjs` uses it too.

/* global Interpreter, packBytes, packCall, packDecoder, packWrite */

/** @typedef {{ simulator: WebAssembly.Module, interpreter: WebAssembly.Module }} ExerciseModules */

/**
 * @typedef {object} Outcome
 * @property {"ran" | "passed" | "failed" | "error" | "stopped"} status
 * @property {string} message Complete sentences, as plain text.
 * @property {number} [line] The position in the reader's code, counted from 1.
 * @property {number} [column]
 * @property {number} [tried] The number of schedules.
 * @property {string} [run] The run to play, as a link's state.
 */

/**
 * @typedef {object} SearchOptions
 * @property {(progress: { phase: string, tried: number, total: number }) => void} [onProgress]
 * @property {() => boolean} [isStopped]
 */

/** How long a search runs before it lets the page handle input, in milliseconds. */
const SLICE_TIME = 12;
/** The player replays many steps at once. Slow code is stopped after this many milliseconds without a break. */
const BUSY_TIME_MAX = 3000;

/** Resolves in a later task. Unlike a timeout, a message is neither delayed nor throttled in a background tab. */
function nextTask() {
  return new Promise((resolve) => {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = () => resolve(port1.close());
    port2.postMessage(null);
  });
}

/** One version of the reader's code, with an instance of each module. */
// eslint-disable-next-line no-unused-vars -- used by session.js
class Checker {
  /** @param {ExerciseModules} modules */
  constructor(modules) {
    this.interpreter = new Interpreter(modules.interpreter);
    const host = { evaluate: (/** @type {number} */ address) => this.evaluate(address) };
    const { exports } = new WebAssembly.Instance(modules.simulator, { host });
    this.pack = /** @type {PackExports} */ ({
      ...exports,
      pack_call: () => {
        this.busySince = performance.now();
        return /** @type {() => number} */ (exports.pack_call)();
      },
    });
    this.busySince = 0;
    /** The number of calls into the interpreter. */
    this.calls = 0;
  }

  /** @param {number} address */
  evaluate(address) {
    if (performance.now() - this.busySince > BUSY_TIME_MAX) throw new Error("the code is too slow to play");
    this.calls += 1;
    packWrite(this.pack, [this.interpreter.call(packDecoder.decode(packBytes(this.pack, address)))]);
  }

  /**
   * @param {string} code
   * @param {string} model
   * @returns {Outcome | undefined} The reason why the code can't run, if any.
   */
  load(code, model) {
    const error = this.interpreter.load(code, model);
    const [invalid] = error ? [] : packCall(this.pack, ["exercise.load"]);
    const place = error?.function ? ` (in the function ${error.function})` : "";
    const outcome = error ? { ...error, status: "error", message: `${error.message}${place}.` } : invalid && JSON.parse(invalid);
    if (!outcome) return undefined;
    return { ...outcome, message: outcome.message.replace(/^(?!model\.js)./, (/** @type {string} */ first) => first.toUpperCase()) };
  }

  /**
   * @param {"run" | "check"} mode
   * @param {SearchOptions} options
   * @returns {Promise<Outcome>}
   */
  async search(mode, { onProgress, isStopped }) {
    packCall(this.pack, ["exercise.start", mode]);
    for (;;) {
      const end = performance.now() + SLICE_TIME;
      let phase, tried, total;
      do [phase, tried, total] = packCall(this.pack, ["exercise.step"]);
      while (phase !== "done" && performance.now() < end);
      if (phase !== "done") onProgress?.({ phase, tried: Number(tried), total: Number(total) });
      await nextTask();
      if (isStopped?.()) {
        const result = phase === "searching" ? "with no failure so far" : "before it could show a result";
        return { status: "stopped", message: `Stopped after ${tried} of ${total} schedules, ${result}.`, tried: Number(tried) };
      }
      if (phase === "done") return JSON.parse(packCall(this.pack, ["exercise.outcome"])[0]);
    }
  }

  /**
   * @param {string} run
   * @returns {Outcome}
   */
  replay(run) {
    return JSON.parse(packCall(this.pack, ["exercise.replay", run])[0]);
  }
}
