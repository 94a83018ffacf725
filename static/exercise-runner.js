// Runs code and shows the result beside the editor. The runtime, which includes the interpreter, is loaded on first use.
/* global create, createButton, translate */
/* eslint no-unused-vars: ["error", { "varsIgnorePattern": "^(Runner)$" }] -- used by the other parts */

/**
 * @typedef {object} RunResult
 * @property {"ran" | "passed" | "failed" | "error" | "stopped"} status
 * @property {string} message plain text, which may quote the reader's code
 * @property {number} [line] from 1
 * @property {number} [column] from 1
 */

/** @typedef {{ phase: "searching" | "shrinking", tried: number, total: number }} CheckProgress */

/**
 * @typedef {object} Session
 * @property {(code: string) => Promise<RunResult>} run
 * @property {(code: string, options: { onProgress: (progress: CheckProgress) => void, signal: AbortSignal }) => Promise<RunResult>} check
 * @property {(code: string, run: string) => Promise<RunResult>} replay
 * @property {() => string} currentRun
 */

const OWN_SCRIPT = /** @type {HTMLScriptElement} */ (document.currentScript);

const HEADLINES = { ran: "Run finished", passed: "Check passed", failed: "Found a bug", error: "Can’t run", stopped: "Stopped" };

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

class Runner {
  #exercise;
  #onShare;
  /** @type {Promise<Session> | null} */
  #opening = null;
  /** @type {Session | null} */
  #session = null;
  /** Stops the current task. @type {AbortController | null} */
  #task = null;
  /** The code of the run on the stage. */
  #stagedCode = "";
  #stage = create("div", "exercise-stage");
  #message = Object.assign(create("p", "exercise-message"), { role: "status" });
  #bar = Object.assign(create("progress", ""), { ariaLabel: translate("Progress of the check") });
  #count = create("span", "");
  #progress = Object.assign(create("p", "exercise-progress", this.#bar, this.#count), { hidden: true });
  #verdict = create("div", "exercise-verdict", this.#message, this.#progress);
  element = create("div", "exercise-result", this.#verdict, this.#stage, this.#introduction());

  /**
   * @param {{ id: string, title: string, model: string }} exercise
   * @param {(shared: SharedCode) => void} onShare called when the reader presses the stage's Share button
   */
  constructor(exercise, onShare) {
    this.#exercise = exercise;
    this.#onShare = onShare;
  }

  /**
   * The run on the stage, if it belongs to `code`.
   * @param {string} code
   */
  runOf(code) {
    return code === this.#stagedCode ? (this.#session?.currentRun() ?? "") : "";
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
    return this.#perform(code, "Checking…", (session, signal) => {
      const onProgress = (/** @type {CheckProgress} */ progress) => signal.aborted || this.#showProgress(progress);
      return session.check(code, { onProgress, signal });
    });
  }

  stop() {
    this.#task?.abort();
  }

  /** Indicates that the result is for other code than the editor has now. */
  markOutdated() {
    this.#verdict.querySelector("button")?.remove();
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

  revealVerdict() {
    this.#verdict.scrollIntoView({ block: "nearest" });
  }

  /** Scrolls to the run that has begun to play, unless the reader has moved on. */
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
    try {
      if (!this.#session) this.#show("busy", "Loading the interpreter…");
      const stopped = new Promise((resolve) => task.signal.addEventListener("abort", resolve));
      await Promise.race([this.#open(), stopped]);
      if (this.#session && !task.signal.aborted) {
        this.#show("busy", activity);
        outcome = await act(this.#session, task.signal);
      }
    } catch (error) {
      outcome = { status: "error", message: this.#explain(error) };
    }
    if (["ran", "passed", "failed"].includes(outcome.status)) this.#stagedCode = code;
    if (this.#task !== task) return null;
    this.#task = null;
    this.#show(outcome.status, HEADLINES[outcome.status], outcome.message);
    return outcome;
  }

  #open() {
    const open = async () => {
      const { runtime, stageStyle } = OWN_SCRIPT.dataset;
      await Promise.all([runtime && loadFile(runtime), stageStyle && loadFile(stageStyle)]);
      const onShare = (/** @type {string} */ run) => this.#onShare({ code: this.#stagedCode, run });
      const session = await Reflect.get(globalThis, "exerciseRuntime").open(this.#stage, this.#exercise, { onShare });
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
   */
  #show(status, headline, message = "") {
    this.#verdict.querySelector("button")?.remove();
    delete this.#verdict.dataset.outdated;
    this.#verdict.dataset.status = status;
    this.#progress.hidden = true;
    // The runtime's messages are in English.
    const text = Object.assign(create("span", "", message), status === "error" ? {} : { lang: "en" });
    this.#message.replaceChildren(create("strong", "", translate(headline)), " ", text);
  }

  /**
   * The count is outside the live region, so that a screen reader doesn't announce every step.
   * @param {CheckProgress} progress
   */
  #showProgress({ phase, tried, total }) {
    this.#progress.hidden = false;
    Object.assign(this.#bar, { max: total || 1, value: tried });
    this.#count.textContent = translate(phase === "shrinking" ? "Simplifying the failing run…" : "{tried} of {total} schedules", { tried, total });
  }

  /** What the stage shows before the first run. */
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
