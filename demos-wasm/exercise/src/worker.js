// The remote end of a `Sandbox`: runs one version of the reader's code, and responds to the page's requests with JSON.

/* global BoaEngine, Checker, NativeEngine, hostGlobals, instantiateSimulator, packCall */
/* exported serveSandbox */

/** How often a busy Worker tells the page's watchdog that its calls still return, in milliseconds. */
const HEARTBEAT_TIME = 250;

/**
 * Handles requests of the form `[method, ...arguments]`, one at a time. Each gets any number of `{ progress }` and `{}` messages, and then
 * `{ result }` or `{ error }`.
 * @param {MessagePort} port
 */
function serveSandbox(port) {
  const send = (/** @type {object} */ message) => port.postMessage(JSON.stringify(message));
  /** @type {WebAssembly.Module} */
  let simulator;
  /** @type {Checker} */
  let checker;
  /** The simulator behind the cluster view, and the engine's results that its current operation has used. */
  let mirror = /** @type {{ pack: PackExports, results: string[] } | undefined} */ (undefined);
  let [lastBeat, isClosed] = [0, false];

  const beat = () => {
    const now = hostGlobals.performance.now();
    if (now - lastBeat < HEARTBEAT_TIME) return;
    lastBeat = now;
    send({});
  };

  /** @type {Record<string, (...values: any[]) => unknown>} */
  const methods = {
    /** Without an interpreter, this fails unless the policy allows compiling JavaScript. */
    async start(simulatorBytes, interpreter) {
      simulator = await WebAssembly.compile(simulatorBytes);
      const engine = interpreter
        ? new BoaEngine(await WebAssembly.compile(interpreter))
        : new NativeEngine(new Function("return (0, eval)(arguments[0])").bind(null));
      checker = new Checker(simulator, engine, beat);
    },
    load: (code, model) => checker.load(code, model),
    search: (mode, options) =>
      checker.search(mode, { ...options, onProgress: (progress) => send({ progress }), isStopped: () => isClosed }),
    replay: (run) => checker.replay(run),
    adapt: (run) => checker.adapt(run),
    report: (run, all) => checker.report(run, { all }),
    /** The page's simulator makes the same calls only if both have the same history, so loading starts a new instance. */
    mirror(request) {
      if (!mirror || request[0] === "exercise.load") {
        const results = /** @type {string[]} */ ([]);
        const pack = instantiateSimulator(simulator, (call) => results[results.push(checker.engine.call(call)) - 1]);
        mirror = { pack, results };
      }
      packCall(mirror.pack, request);
      return mirror.results.splice(0);
    },
    close: () => (isClosed = true),
  };

  port.onmessage = async ({ data: [method, ...values] }) => {
    // The first call always sends a heartbeat, which tells the watchdog that the reader's code has begun to run.
    lastBeat = -Infinity;
    try {
      send({ result: (await methods[method](...values)) ?? null });
    } catch (error) {
      send({ error: error instanceof Error ? error.message : String(error) });
    }
  };
}
