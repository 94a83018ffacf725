// What the editor calls: runs and checks a reader's code, and plays the result. `site-gen` puts this file into one scope with
// pack.js and the other scripts in this folder.

/* global Checker, PackFigure, animateTokens, packCall, packCompile */

/** @typedef {{ id: string, title: string, model: string }} Exercise `model` is the text of `model.js`. */
/** @typedef {{ wasm: string, base64: string, variable: string }} ModuleFiles A module, and a script that sets `variable` to it. */

/** A failure with more steps than this plays at double speed, which is `DOUBLE_SPEED` in the player's list of speeds. */
const SHORT_FAILURE_STEPS = 20;
const DOUBLE_SPEED = 3;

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
 * @param {ModuleFiles} files
 * @param {string} base The URL that the file names are relative to.
 */
async function loadModule({ wasm, base64, variable }, base) {
  if (location.protocol !== "file:") return packCompile(await fetch(new URL(wasm, base)));
  // From disk, browsers refuse `fetch`.
  await new Promise((resolve, reject) => {
    const script = document.createElement("script");
    script.src = new URL(base64, base).href;
    script.onload = resolve;
    script.onerror = () => reject(new Error(`cannot load ${script.src}`));
    document.head.append(script);
  });
  const text = atob(Reflect.get(globalThis, variable));
  const bytes = new Uint8Array(text.length);
  for (let index = 0; index < text.length; index++) bytes[index] = text.charCodeAt(index);
  return packCompile(bytes);
}

/** The player, without a question and without control of the page's URL. */
class ExerciseFigure extends PackFigure {
  /** @param {HTMLElement} figure */
  facts(figure) {
    return ["exercise", figure.dataset.settings, figure.id, "", "", "", ""].join("\n");
  }

  /**
   * @param {string} operation
   * @param {string[]} values
   * @param {Event} [event]
   */
  perform(operation, values, event) {
    // An exercise has no guided run to return to, so the button shows the last result again.
    if (operation === "page.input" && values[0].trim() === "guided-run") this.figure.dispatchEvent(new Event("again"));
    else super.perform(operation, values, event);
  }

  /**
   * @param {string} effect
   * @param {string} first
   * @param {string} second
   * @param {Event} [event]
   */
  apply(effect, first, second, event) {
    if (effect === "fragment" || effect === "copy-link") {
      this.figure.dataset.run = first.slice(`demo:${this.figure.id}:`.length);
      if (effect === "copy-link") this.figure.dispatchEvent(new Event("share"));
      return;
    }
    const isShow = effect === "show";
    super.apply(effect, first, isShow && first === "ask" ? "" : second, event);
    if (!isShow || first === "picture") return;
    // The Lab's search ignores the exercise's fault model, and an embedded or imported run would lack the code.
    for (const element of this.root.querySelectorAll('[data-do="find:"], .share label')) {
      /** @type {HTMLElement} */ (element).style.display = "none";
    }
    const mode = this.root.querySelector('[data-do="guided-run"]');
    if (mode && mode.textContent !== "Result") mode.textContent = "Result";
  }
}

/** One exercise on a page. */
class ExerciseSession {
  /**
   * @param {ExerciseModules} modules
   * @param {HTMLElement} container
   * @param {Exercise} exercise
   * @param {{ onShare?: (run: string) => void }} callbacks
   */
  constructor(modules, container, exercise, { onShare }) {
    this.modules = modules;
    this.container = container;
    this.exercise = exercise;
    this.onShare = onShare;
    this.version = modelVersion(exercise.model);
    /** Counts the reader's commands, so that a search can tell when a later one has replaced it. */
    this.commands = 0;
    /** @type {ExerciseFigure | undefined} */
    this.player = undefined;
  }

  /**
   * Plays the code without faults.
   * @param {string} code
   */
  run(code) {
    return this.attempt(code, (checker, isStopped) => checker.search("run", { isStopped }));
  }

  /**
   * Searches for a schedule in which the code fails, and plays it.
   * @param {string} code
   * @param {{ onProgress?: SearchOptions["onProgress"], signal?: AbortSignal }} [options]
   */
  check(code, { onProgress, signal } = {}) {
    return this.attempt(code, (checker, isReplaced) =>
      checker.search("check", { onProgress, isStopped: () => isReplaced() || Boolean(signal?.aborted) }),
    );
  }

  /**
   * Plays the result of `currentRun`.
   * @param {string} code
   * @param {string} run
   */
  replay(code, run) {
    const prefix = `${this.version}:`;
    const message = "This exercise has changed since the link was made, so its run can’t be shown. Use Check to find a new one.";
    return this.attempt(code, (checker) => (run.startsWith(prefix) ? checker.replay(run.slice(prefix.length)) : { status: "error", message }));
  }

  /** The run on the stage, as text for a link; empty if there is none. */
  currentRun() {
    const run = this.player?.figure.dataset.run;
    return run ? `${this.version}:${run}` : "";
  }

  /**
   * @param {string} code
   * @param {(checker: Checker, isReplaced: () => boolean) => Outcome | Promise<Outcome>} task
   * @returns {Promise<Outcome>}
   */
  async attempt(code, task) {
    const command = ++this.commands;
    try {
      const checker = new Checker(this.modules);
      const { run, ...outcome } = checker.load(code, this.exercise.model) ?? (await task(checker, () => command !== this.commands));
      const isLong = outcome.status === "failed" && Number(/\bat=(\d+)/.exec(run ?? "")?.[1]) > SHORT_FAILURE_STEPS;
      if (run) this.show(checker.pack, run, isLong);
      // A link that was made in the middle of a run opens there.
      const isLinked = outcome.tried === undefined && this.player?.figure.dataset.position !== "0";
      if (run && !isLinked) this.play();
      return outcome;
    } catch (error) {
      console.error(error);
      return { status: "error", message: `The simulation stopped: ${error instanceof Error ? error.message : error}.` };
    }
  }

  /**
   * Replaces the stage.
   * @param {PackExports} pack
   * @param {string} run
   * @param {boolean} isFast
   */
  show(pack, run, isFast) {
    const figure = document.createElement("figure");
    Object.assign(figure, { className: "demo", id: `exercise-stage-${this.exercise.id}` });
    Object.assign(figure.dataset, { settings: run, run });
    figure.setAttribute("aria-label", `A run of your code for “${this.exercise.title}”`);
    // The engine has escaped all text in it.
    figure.innerHTML = `<div class="demo-stage">${packCall(pack, ["exercise.stage"])[0]}</div>`;
    figure.addEventListener("share", () => this.onShare?.(this.currentRun()));
    figure.addEventListener("again", () => {
      this.show(pack, run, isFast);
      this.play();
      /** @type {HTMLElement | null} */ (this.container.querySelector("button.main"))?.focus();
    });
    if (this.player) this.player.isListening = false;
    // After a click, patch.js keeps a figure in view until the reader scrolls, and the old one is about to go.
    dispatchEvent(new Event("wheel"));
    this.container.replaceChildren(figure);
    this.player = new ExerciseFigure(pack, figure);
    if (isFast) this.player.send("page.input", [`speed ${DOUBLE_SPEED}`]);
    animateTokens(figure);
  }

  /** Plays the run on the stage from its start. */
  play() {
    for (const input of ["seek 0", "play"]) this.player?.send("page.input", [input]);
  }
}

/**
 * Returns the value of the global `exerciseRuntime`.
 * @param {Record<keyof ExerciseModules, ModuleFiles>} files
 */
// eslint-disable-next-line no-unused-vars -- called by the wrapper that `site-gen` writes around this file
function exerciseBindings(files) {
  const base = /** @type {HTMLScriptElement | undefined} */ (globalThis.document?.currentScript)?.src ?? "";
  /** @type {Promise<WebAssembly.Module[]> | undefined} */
  let loading;
  /**
   * @param {HTMLElement} container An empty element for the stage.
   * @param {Exercise} exercise
   * @param {{ onShare?: (run: string) => void }} [callbacks]
   */
  const open = async (container, exercise, callbacks = {}) => {
    loading ??= Promise.all([loadModule(files.simulator, base), loadModule(files.interpreter, base)]);
    const [simulator, interpreter] = await loading.catch((error) => {
      // The next click tries again.
      loading = undefined;
      throw error;
    });
    return new ExerciseSession({ simulator, interpreter }, container, exercise, callbacks);
  };
  return { open, files, Checker };
}
