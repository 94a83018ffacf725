// Runs code and shows the result beside the editor. The runtime is loaded on first use.
/* global RunViewer, TestList, create, createButton, translate */
/* eslint no-unused-vars: ["error", { "varsIgnorePattern": "^(Runner|findSyntaxError)$" }] -- used by the other parts */

/**
 * @typedef {object} RunResult
 * @property {"ran" | "passed" | "failed" | "unknown" | "error" | "stopped"} status
 * @property {string} message plain text, which may quote the reader's code
 * @property {number} [line] from 1
 * @property {number} [column] from 1
 * @property {string} [run] present if there is a run to show
 * @property {ShownTest[]} [tests]
 */

/** @typedef {{ phase: string, tried: number, total: number, tests?: ShownTest[] }} CheckProgress */

/**
 * @typedef {object} Session
 * @property {(code: string) => Promise<RunResult>} run
 * @property {(code: string, options: { onProgress: (progress: CheckProgress) => void, signal: AbortSignal }) => Promise<RunResult>} check
 * @property {(code: string, run: string) => Promise<RunResult>} replay
 * @property {() => string} currentRun
 * @property {(options: { all: boolean }) => Promise<ShownReport>} report
 * @property {(report: ShownReport, layout: "wide" | "narrow") => string} timeline
 * @property {() => unknown} showCluster
 * @property {() => unknown} hideCluster
 */

const OWN_SCRIPT = /** @type {HTMLScriptElement} */ (document.currentScript);

const HEADLINES = {
  ran: "Run finished",
  passed: "Check passed",
  failed: "Found a bug",
  unknown: "Unknown",
  error: "Can’t run",
  stopped: "Stopped",
};

/** The files that are loaded or loading, by URL. @type {Map<string, Promise<unknown>>} */
const requestedFiles = new Map();

/**
 * Loads a script or a style sheet once. After a failure, the next call tries again.
 * @param {string} name relative to this script
 */
function loadFile(name) {
  const url = new URL(name, OWN_SCRIPT.src).href;
  if (requestedFiles.has(url) || [...document.styleSheets].some(({ href }) => href === url)) return requestedFiles.get(url);
  const element = name.endsWith(".css")
    ? Object.assign(create("link", ""), { rel: "stylesheet", href: url })
    : Object.assign(create("script", ""), { src: url });
  const loaded = new Promise((resolve, reject) => {
    element.onload = resolve;
    element.onerror = () => {
      requestedFiles.delete(url);
      element.remove();
      reject(new Error(`cannot load ${url}`));
    };
  });
  requestedFiles.set(url, loaded);
  // A style sheet goes where a demo would have linked it: after the site's, and before the exercise's.
  (OWN_SCRIPT.previousElementSibling ?? OWN_SCRIPT).before(element);
  return loaded;
}

async function loadRuntime() {
  if (OWN_SCRIPT.dataset.runtime) await loadFile(OWN_SCRIPT.dataset.runtime);
  return Reflect.get(globalThis, "exerciseRuntime");
}

async function loadConflictDrawing() {
  await Promise.all((OWN_SCRIPT.dataset.conflict ?? "").split(" ").map(loadFile));
  return Reflect.get(globalThis, "drawExerciseConflict");
}

/**
 * Parses code without running it. If the runtime can't be loaded, Run reports that.
 * @param {string} code
 * @returns {Promise<{ message: string, line?: number } | undefined>}
 */
async function findSyntaxError(code) {
  const runtime = await loadRuntime().catch(() => undefined);
  return runtime?.syntaxError(code);
}

class Runner {
  #exercise;
  #viewer;
  #onShare;
  /** Completes the share that a click on the stage has started. @type {((shared: SharedCode) => void) | null} */
  #finishShare = null;
  /** @type {Promise<Session> | null} */
  #opening = null;
  /** @type {Session | null} */
  #session = null;
  /** Stops the current task. @type {AbortController | null} */
  #task = null;
  /** The code of the run on the stage. */
  #stagedCode = "";
  /** The run of a verdict from an earlier visit, which is not on the stage. */
  #restoredRun = "";
  #message = Object.assign(create("p", "exercise-message"), { role: "status" });
  #bar = Object.assign(create("progress", ""), { ariaLabel: translate("Progress of the check") });
  #count = create("span", "");
  #progress = Object.assign(create("p", "exercise-progress", this.#bar, this.#count), { hidden: true });
  #verdict = create("div", "exercise-verdict", this.#message, this.#progress);
  /** The list of tests, which belongs under the editor. */
  tests = new TestList();
  element = create("div", "exercise-result", this.#verdict);

  /**
   * @param {{ id: string, title: string, model: string }} exercise
   * @param {(shared: SharedCode | Promise<SharedCode>) => void} onShare called when the reader presses the stage's Share button
   * @param {{ onStep?: (step: ShownStep | null, code: string) => void, onLine?: (line: number) => void, onBackToCode?: () => void }} callbacks
   */
  constructor(exercise, onShare, { onStep, onLine, onBackToCode } = {}) {
    this.#exercise = exercise;
    this.#onShare = onShare;
    this.#viewer = new RunViewer({
      onStep: (step) => onStep?.(step, this.#stagedCode),
      onLine: (line) => onLine?.(line),
      onBackToCode: () => onBackToCode?.(),
      onRenumber: (report) =>
        this.#verdict.dataset.status === "failed" && this.#message.lastElementChild?.replaceChildren(...this.#linkedVerdict(report)),
      onError: (error) => this.#show("error", HEADLINES.error, this.#explain(error)),
      loadStageStyle: () => OWN_SCRIPT.dataset.stageStyle && loadFile(OWN_SCRIPT.dataset.stageStyle),
      loadConflictDrawing,
      onLeaveFreePlay: () => this.#showOwnRun(),
    });
    this.element.append(this.#viewer.element, this.#introduction());
    // The stage reports its run only after the click, which is too late for Safari's clipboard.
    const startShare = (/** @type {Event} */ { target }) => {
      if (target instanceof Element && target.closest('[data-do="share"]'))
        onShare(new Promise((resolve) => (this.#finishShare = resolve)));
    };
    this.#viewer.stage.addEventListener("click", startShare, { capture: true });
    // Safari focuses a clicked button's nearest focusable ancestor instead of the button.
    this.element.tabIndex = -1;
    this.stepWithKeysIn(this.element);
  }

  /**
   * Lets the arrow keys select a step while the focus is in an element.
   * @param {HTMLElement} element
   */
  stepWithKeysIn(element) {
    element.addEventListener("keydown", (event) => this.#viewer.handleKey(event));
  }

  /**
   * The run of the verdict, if it belongs to `code`.
   * @param {string} code
   */
  runOf(code) {
    if (code !== this.#stagedCode) return "";
    return this.#viewer.element.hidden ? this.#restoredRun : (this.#session?.currentRun() ?? "");
  }

  /** @param {string} code */
  run(code) {
    return this.#perform(code, "Running…", (session) => session.run(code));
  }

  /** @param {SharedCode} shared */
  replay({ code, run }) {
    return this.#perform(code, "Running…", (session) => session.replay(code, run));
  }

  /** @param {string} code */
  check(code) {
    this.tests.reset();
    return this.#perform(code, "Checking…", (session, signal) => {
      // Updates arrive faster than a slow browser can draw them, so most are skipped. Drawing them all would delay the verdict.
      let isReady = true;
      const onProgress = (/** @type {CheckProgress} */ progress) => {
        if (!isReady || signal.aborted) return;
        isReady = false;
        this.#showProgress(progress);
        requestAnimationFrame(() => setTimeout(() => (isReady = true), 200));
      };
      return session.check(code, { onProgress, signal });
    });
  }

  /**
   * Shows the verdict of an earlier visit. No code runs until the reader asks for its timeline.
   * @param {string} code
   * @param {RunResult} outcome
   */
  restore(code, outcome) {
    const { run, status } = outcome;
    this.#stagedCode = code;
    this.#restoredRun = run ?? "";
    this.#present(outcome);
    if (run && status !== "passed") this.#verdict.append(createButton("timeline", "Show the timeline", () => this.#replayStaged(run)));
  }

  /**
   * Replays a run of the code that was checked last, which may differ from the editor's.
   * @param {string} run
   */
  async #replayStaged(run) {
    const { outdated } = this.#verdict.dataset;
    const result = await this.replay({ code: this.#stagedCode, run });
    if (outdated) this.markOutdated();
    return result;
  }

  /** Shows the timeline of the run that the reader has made in free play. */
  async #showOwnRun() {
    const next = this.#verdict.querySelector(".exercise-next");
    if ((await this.#replayStaged(this.runOf(this.#stagedCode))) && next) this.#verdict.append(next);
    this.element.focus({ preventScroll: true });
  }

  hideCluster() {
    this.#viewer.hideCluster();
  }

  stop() {
    this.#task?.abort();
  }

  /** Indicates that the result is for other code than the editor has now. */
  markOutdated() {
    this.#verdict.querySelector('[data-action="line"]')?.remove();
    if (this.#verdict.dataset.status && !this.#task) this.#verdict.dataset.outdated = translate("The code has changed since.");
  }

  /**
   * Adds a button that leads to the line of an error.
   * @param {number} line
   * @param {() => void} onClick
   */
  offerLine(line, onClick) {
    const button = createButton("line", "", onClick);
    button.textContent = translate("Go to line {line}", { line });
    this.#verdict.append(button);
  }

  /** @param {string} sentence in the page's language */
  addSentence(sentence) {
    this.#message.append(" ", sentence);
  }

  /**
   * Adds a link to the next exercise.
   * @param {string} href
   * @param {string} title
   */
  offerNext(href, title) {
    this.#verdict.append(Object.assign(create("a", "exercise-button exercise-next", translate("Next: {title}", { title })), { href }));
  }

  /** Adds a button that opens the cluster view in free play, where the reader causes the faults. */
  offerFreePlay() {
    if (!this.#viewer.element.hidden)
      this.#verdict.append(createButton("explore", "Play with your cluster", () => this.#viewer.playFreely()));
  }

  revealVerdict() {
    this.#verdict.scrollIntoView({ block: "nearest" });
  }

  /** Scrolls to the run, unless the reader has moved on. */
  revealStage() {
    const { top, bottom } = this.#verdict.getBoundingClientRect();
    if (bottom > 0 && top < innerHeight) this.element.scrollIntoView({ block: "nearest" });
  }

  /**
   * Starts a task in place of the current one, and shows its outcome.
   * @param {string} code
   * @param {string} activity
   * @param {(session: Session, signal: AbortSignal) => Promise<RunResult>} act
   * @returns {Promise<RunResult | null>} `null` if another task has replaced this one
   */
  async #perform(code, activity, act) {
    this.stop();
    const task = (this.#task = new AbortController());
    /** @type {RunResult} */
    let outcome = { status: "stopped", message: "" };
    let report;
    this.#restoredRun = "";
    this.#viewer.close();
    // The results of a check still hold after a run of the same code.
    if (code !== this.#stagedCode) this.tests.reset();
    try {
      if (!this.#session) this.#show("busy", "Loading the interpreter…");
      const stopped = new Promise((resolve) => task.signal.addEventListener("abort", resolve));
      await Promise.race([this.#open(), stopped]);
      if (this.#session && !task.signal.aborted) {
        this.#show("busy", activity);
        outcome = await act(this.#session, task.signal);
        if (outcome.run && this.#task === task) report = await this.#session.report({ all: false });
      }
      if (this.#task !== task) return null;
      this.#stagedCode = code;
      this.#present(outcome, report);
    } catch (error) {
      if (this.#task !== task) return null;
      this.#viewer.close();
      this.#present((outcome = { status: "error", message: this.#explain(error) }));
    }
    this.#task = null;
    return outcome;
  }

  /**
   * @param {RunResult} outcome
   * @param {ShownReport} [report]
   */
  #present({ status, message, tests }, report) {
    const hasFailed = status === "failed";
    this.#show(status, HEADLINES[status], ...(hasFailed && report?.verdict.length ? this.#linkedVerdict(report) : [message]));
    this.tests.finish(tests);
    if (this.#session && report?.steps.length) this.#viewer.open(this.#session, report, hasFailed);
  }

  /**
   * The verdict's sentence, with links to the steps that it cites.
   * @param {ShownReport} report
   */
  #linkedVerdict({ verdict }) {
    return verdict.map(({ text, step }) => {
      if (typeof step !== "number") return text;
      // Unlike a button, a link can wrap across lines.
      const link = Object.assign(create("a", "", text), { href: "#" });
      link.addEventListener("click", (event) => {
        event.preventDefault();
        this.#viewer.select(step);
      });
      return link;
    });
  }

  #open() {
    const open = async () => {
      const onShare = (/** @type {string} */ run) => {
        (this.#finishShare ?? this.#onShare)({ code: this.#stagedCode, run });
        this.#finishShare = null;
      };
      const session = await (await loadRuntime()).open(this.#viewer.stage, this.#exercise, { onShare });
      return (this.#session = session);
    };
    return (this.#opening ??= open().finally(() => this.#session ?? (this.#opening = null)));
  }

  /** @param {unknown} error */
  #explain(error) {
    if (!this.#session && !OWN_SCRIPT.dataset.runtime) return translate("This build of the site does not include the interpreter.");
    console.error(error);
    const reason = error instanceof Error ? error.message : String(error);
    if (!this.#session) return translate("The interpreter could not be loaded: {reason}.", { reason });
    return translate("The interpreter failed unexpectedly. Reload the page and try again.");
  }

  /**
   * @param {string} status
   * @param {string} headline in English
   * @param {(Node | string)[]} message
   */
  #show(status, headline, ...message) {
    if (this.#verdict.contains(document.activeElement)) this.element.focus({ preventScroll: true });
    for (const button of this.#verdict.querySelectorAll(".exercise-button")) button.remove();
    delete this.#verdict.dataset.outdated;
    this.#verdict.dataset.status = status;
    this.#progress.hidden = true;
    // The runtime's messages are in English.
    const text = Object.assign(create("span", "", ...message), status === "error" ? {} : { lang: "en" });
    this.#message.replaceChildren(create("strong", "", translate(headline)), " ", text);
  }

  /**
   * The count is outside the live region, so that a screen reader doesn't announce every step.
   * @param {CheckProgress} progress
   */
  #showProgress({ phase, tried, total, tests }) {
    this.tests.update(tests);
    this.#progress.hidden = false;
    Object.assign(this.#bar, { max: total || 1, value: tried });
    this.#count.textContent = translate(phase === "shrinking" ? "Simplifying the failing run…" : "{tried} of {total} schedules", {
      tried,
      total,
    });
  }

  /** What is shown in place of a run. */
  #introduction() {
    const item = (/** @type {string} */ term, /** @type {string} */ text) =>
      create("p", "", create("strong", "", translate(term)), " ", translate(text));
    return create(
      "div",
      "exercise-introduction",
      item("Run", "plays your code here on a network without faults."),
      item("Check", "tries many fault schedules, and plays a short one that fails."),
    );
  }
}
