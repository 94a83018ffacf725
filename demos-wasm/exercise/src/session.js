// The workbench's interface: runs and checks a reader's code, and shows the result. `site-gen` puts this file into one scope with
// pack.js and the other scripts in this folder.

/* global BoaEngine, Checker, ClusterView, NativeEngine, OUTCOME_SHAPE, PROGRESS_SHAPE, REPORT_SHAPE, SandboxFactory, SandboxStopped */
/* global conform, instantiateSimulator, packCall, serveSandbox, stoppedOutcome, syntaxError */
/* exported exerciseBindings */

/** @typedef {{ id: string, title: string, model: string }} Exercise `model` is the text of `model.js`. */

/**
 * Identifies a model in links, with the FNV-1a hash.
 * @param {string} model
 */
function modelVersion(model) {
  let hash = 0x811c9dc5;
  for (const character of model.replaceAll("\r", "")) hash = Math.imul(hash ^ (character.codePointAt(0) ?? 0), 0x01000193);
  return (hash >>> 0).toString(36);
}

/**
 * Removes the clients that take no part in a run, whose empty lanes would make the timeline smaller.
 * @param {ShownReport} report
 * @returns {ShownReport}
 */
function withoutIdleClients(report) {
  const { lanes, steps, messages = [] } = report;
  const used = new Set([...steps.map(({ lane }) => lane), ...messages.flatMap(({ from, to }) => [from, to])]);
  const kept = [...lanes.keys()].filter((lane) => !lanes[lane].isClient || used.has(lane));
  return {
    ...report,
    lanes: kept.map((lane) => lanes[lane]),
    steps: steps.map((step) => ({
      ...step,
      lane: step.lane === null ? null : kept.indexOf(step.lane),
      rows: kept.map((lane) => step.rows[lane]),
    })),
    messages: messages.map((message) => ({ ...message, from: kept.indexOf(message.from), to: kept.indexOf(message.to) })),
  };
}

/**
 * The step that a failure opens on. Unless the simulator names one, it is among those that ran the reader's code: the violation, or else
 * the last handler call that the verdict cites, or else the last one.
 * @param {ShownReport} report
 */
function stepToBlame({ steps, verdict, focus }) {
  if (typeof focus === "number") return focus;
  const violation = steps.findIndex((step) => step.isViolation);
  const end = violation < 0 ? steps.length - 1 : violation;
  const ranCode = [...steps.keys()].filter((index) => index <= end && (steps[index].lines.length > 0 || steps[index].errorLine));
  const isCited = (/** @type {number} */ index) => steps[index].kind !== "restart" && verdict.some(({ step }) => step === index);
  return ranCode.findLast((index) => index === violation || isCited(index)) ?? ranCode.at(-1) ?? end;
}

/** One exercise on a page. */
class ExerciseSession {
  /**
   * @param {{ factory: SandboxFactory, simulator: WebAssembly.Module }} runtime
   * @param {HTMLElement} container
   * @param {Exercise} exercise
   * @param {{ onShare?: (run: string) => void }} callbacks
   */
  constructor({ factory, simulator }, container, exercise, { onShare }) {
    this.factory = factory;
    this.engine = factory.engine;
    this.simulator = simulator;
    this.container = container;
    this.exercise = exercise;
    this.onShare = onShare;
    this.prefix = `${modelVersion(exercise.model)}:`;
    /** Stops the command that is running. */
    this.command = new AbortController();
    /** The last outcome that had a run, and the sandbox that still holds its code. */
    this.current = /** @type {{ sandbox: Sandbox, outcome: Outcome, run: string } | undefined} */ (undefined);
    /** The run of the last failure, which the next check tries first. */
    this.previous = /** @type {string | undefined} */ (undefined);
    this.cluster = /** @type {ClusterView | undefined} */ (undefined);
  }

  /**
   * Runs the code without faults.
   * @param {string} code
   */
  run(code) {
    return this.attempt(code, ["search", "run", {}]);
  }

  /**
   * Searches for a schedule in which the code fails.
   * @param {string} code
   * @param {{ onProgress?: SearchOptions["onProgress"], signal?: AbortSignal }} [options]
   */
  check(code, options) {
    return this.attempt(code, ["search", "check", { previous: this.previous }], options);
  }

  /**
   * Repeats the result of `currentRun`. If the model has changed since, the run's schedule is played on the current one.
   * @param {string} code
   * @param {string} run
   * @returns {Promise<Outcome>}
   */
  async replay(code, run) {
    const outcome = await this.attempt(code, [run.startsWith(this.prefix) ? "replay" : "adapt", run.slice(run.indexOf(":") + 1)]);
    return outcome.notice ? { ...outcome, message: `${outcome.notice} ${outcome.message}` } : outcome;
  }

  /** The current run as text for a link, with what the reader has done in the cluster view; empty if there is none. */
  currentRun() {
    const run = this.cluster?.figure.dataset.run || this.current?.run;
    return run ? this.prefix + run : "";
  }

  /**
   * Describes each step of the current run.
   * @param {{ all?: boolean }} [options] With `all`, routine steps are included.
   * @returns {Promise<Data>}
   */
  async report({ all = false } = {}) {
    if (!this.current) throw new Error("there is no run to report");
    const { sandbox, run, outcome } = this.current;
    const report = conform(await sandbox.request(["report", run, all]), REPORT_SHAPE);
    // The workbench shows a report's verdict instead of the outcome's message.
    if (outcome.notice && report.verdict.length) report.verdict.unshift({ text: `${outcome.notice} ` });
    return { ...withoutIdleClients(report), focus: stepToBlame(report) };
  }

  /**
   * Draws a report as SVG. The page's own simulator does that, and escapes all text.
   * @param {Data} report
   * @param {"wide" | "narrow"} arrangement
   */
  timeline(report, arrangement) {
    const pack = instantiateSimulator(this.simulator, () => "");
    return packCall(pack, ["exercise.timeline", JSON.stringify(report), arrangement])[0];
  }

  /** Plays the current run in the container. */
  async showCluster() {
    const old = this.cluster;
    if (!this.current) return;
    if (old) old.lockstep.isClosed = true;
    const cluster = (this.cluster = new ClusterView(this.simulator, this.current.sandbox, this.exercise, this.current.run));
    cluster.figure.addEventListener("share", () => this.onShare?.(this.currentRun()));
    cluster.figure.addEventListener("again", async () => {
      await this.showCluster();
      /** @type {HTMLElement | null} */ (this.container.querySelector("button.main"))?.focus();
    });
    await cluster.show(this.container, this.current.outcome).catch((error) => {
      if (cluster === this.cluster) throw error;
    });
  }

  hideCluster() {
    this.cluster?.close();
    this.cluster = undefined;
    this.container.replaceChildren();
  }

  /**
   * Loads the code into a new sandbox, and makes a request there.
   * @param {string} code
   * @param {[string, ...unknown[]]} request
   * @param {{ onProgress?: SearchOptions["onProgress"], signal?: AbortSignal }} [options]
   * @returns {Promise<Outcome>}
   */
  async attempt(code, request, { onProgress, signal } = {}) {
    this.command.abort();
    const command = (this.command = new AbortController());
    signal?.addEventListener("abort", () => command.abort());
    let progress = /** @type {SearchProgress | undefined} */ (undefined);
    let sandbox = /** @type {Sandbox | undefined} */ (undefined);
    const discard = () => sandbox !== this.current?.sandbox && sandbox?.close();
    try {
      sandbox = await this.factory.create();
      if (command.signal.aborted || signal?.aborted) throw new SandboxStopped();
      command.signal.addEventListener("abort", discard);
      const report = (/** @type {unknown} */ value) => {
        progress = conform(value, PROGRESS_SHAPE);
        if (progress) onProgress?.(progress);
      };
      const result = (await sandbox.request(["load", code, this.exercise.model])) ?? (await sandbox.request(request, report));
      return this.accept(sandbox, conform(result, OUTCOME_SHAPE));
    } catch (error) {
      if (error instanceof SandboxStopped) return progress ? stoppedOutcome(progress) : { status: "stopped", message: "", tests: [] };
      return { status: "error", message: `The simulation stopped: ${error instanceof Error ? error.message : error}.`, tests: [] };
    } finally {
      discard();
    }
  }

  /**
   * Makes an outcome's run the current one, and returns the outcome with its runs as text for links.
   * @param {Sandbox} sandbox
   * @param {Outcome} outcome
   * @returns {Outcome}
   */
  accept(sandbox, outcome) {
    const { run, status, tests } = outcome;
    if (run) {
      this.hideCluster();
      this.current?.sandbox.close();
      this.current = { sandbox, outcome, run };
      if (status === "failed") this.previous = run;
    }
    const linked = (/** @type {any} */ result) => (result.run ? { ...result, run: this.prefix + result.run } : result);
    return { ...linked(outcome), tests: (tests ?? []).map(linked) };
  }
}

/**
 * Returns the value of the global `exerciseRuntime`. In a Worker, it also waits for the port of a `Sandbox`.
 * @param {RuntimeFiles} files
 * @param {() => unknown} script The function that holds the whole runtime, so that a Worker can be started from its text.
 */
function exerciseBindings(files, script) {
  if ("WorkerGlobalScope" in globalThis) globalThis.addEventListener("message", ({ ports }) => serveSandbox(ports[0]), { once: true });
  const url = /** @type {HTMLScriptElement | undefined} */ (globalThis.document?.currentScript)?.src ?? "";
  /** @type {Promise<{ factory: SandboxFactory, simulator: WebAssembly.Module }> | undefined} */
  let loading;
  const load = async () => {
    const factory = await SandboxFactory.open(files, url, `(${script})()`);
    return { factory, simulator: await WebAssembly.compile(factory.simulator) };
  };
  /**
   * @param {HTMLElement} container An empty element for the cluster view.
   * @param {Exercise} exercise
   * @param {{ onShare?: (run: string) => void }} [callbacks]
   */
  const open = async (container, exercise, callbacks = {}) => {
    const runtime = await (loading ??= load()).catch((error) => {
      // The next click tries again.
      loading = undefined;
      throw error;
    });
    return new ExerciseSession(runtime, container, exercise, callbacks);
  };
  return { open, syntaxError, files, Checker, BoaEngine, NativeEngine };
}
