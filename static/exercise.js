// Turns each exercise on the page into an editor with a stage, and connects the editor, the saved code, and links.
/* global CodeEditor, CodeStore, Runner, create, createButton, decodeLink, encodeLink, linkPrefix, translate */

class ExercisePage {
  #section;
  #name;
  #starter;
  #solution;
  #store;
  #editor;
  #runner;
  /** The contents of the link whose code is in the editor. Nothing is saved meanwhile. @type {SharedCode | null} */
  #shared = null;
  /** Identifies the check in progress. @type {object | null} */
  #checking = null;
  #state = create("span", "exercise-state");
  #notice = Object.assign(create("div", "exercise-notice"), { role: "status" });
  #checkButton = createButton("check", "Check", () => (this.#checking ? this.#runner.stop() : this.#check()));
  #resetButton = createButton("reset", "Reset", () => this.#replaceCode(this.#starter, "The starter code is back."));
  #restoreButton = createButton("restore", "Restore my code", () => this.#restore());
  #replayButton = createButton("replay", "Play the shared run", () => this.#replay());
  #banner = create(
    "div",
    "exercise-banner",
    Object.assign(create("p", "", translate("This code comes from a link. Your own code is unchanged.")), { tabIndex: -1 }),
    this.#replayButton,
    createButton("keep", "Keep as my code", () => this.#replaceCode(this.#editor.value, "The shared code is now yours.")),
    createButton("leave", "Back to my code", () => this.#leaveShared()),
  );

  /** @param {HTMLElement} section */
  constructor(section) {
    const help = section.nextElementSibling;
    const textOf = (/** @type {Element | null | undefined} */ element) => element?.textContent ?? "";
    const title = textOf(section.querySelector(".exercise-title"));
    this.#section = section;
    this.#name = section.dataset.exercise ?? "";
    this.#starter = textOf(section.querySelector("pre"));
    this.#solution = textOf(help?.querySelector(".exercise-solution pre"));
    this.#store = new CodeStore(this.#name, this.#starter, () => this.#shared || this.#showOwnCode());
    const label = translate("Your code for “{title}”", { title });
    this.#editor = new CodeEditor({ label, helpId: `${section.id}-keys`, onInput: () => this.#onEdit() });
    const model = textOf(section.querySelector(".exercise-model"));
    this.#runner = new Runner({ id: this.#name, title, model }, (shared) => this.#share(shared));

    this.#arrange(title);
    if (help) this.#connectHelp(help);
    this.#showOwnCode();
    this.#openLink();
    addEventListener("hashchange", () => this.#openLink());
  }

  /** @param {string} title */
  #arrange(title) {
    const keys = create("p", "exercise-shortcuts", translate("Ctrl+Enter runs. Tab indents; press Esc first to leave the editor."));
    keys.id = `${this.#section.id}-keys`;
    const share = () => this.#share({ code: this.#editor.value, run: this.#runner.runOf(this.#editor.value) });
    const actions = create(
      "div",
      "exercise-actions",
      createButton("run", "Run", () => this.#run()),
      this.#checkButton,
      create("span", "exercise-secondary", this.#restoreButton, this.#resetButton, createButton("share", "Share", share)),
    );
    const header = create("div", "exercise-header", create("p", "exercise-title", title), this.#state);
    const work = create("div", "exercise-work", header, this.#banner, this.#editor.element, keys, actions, this.#notice);
    this.#section.replaceChildren(create("div", "exercise-bench", work, this.#runner.element));
    this.#editor.element.addEventListener("keydown", (event) => {
      if (event.key !== "Enter" || !(event.ctrlKey || event.metaKey)) return;
      event.preventDefault();
      if (event.shiftKey) this.#check();
      else this.#run();
    });
  }

  /**
   * Offers each hint only after the one before it was opened, and lets the reader try the solution.
   * @param {Element} help
   */
  #connectHelp(help) {
    const hints = /** @type {HTMLElement[]} */ ([...help.querySelectorAll(".exercise-hint")]);
    hints.slice(1).forEach((hint, previous) => {
      hint.hidden = true;
      hints[previous].addEventListener("toggle", () => (hint.hidden = false));
    });
    const load = createButton("solution", "Load into the editor", () => {
      this.#replaceCode(this.#solution, "The solution is in the editor.");
      this.#section.scrollIntoView();
    });
    help.querySelector(".exercise-solution")?.append(create("p", "", load));
  }

  /** Updates the controls that depend on the saved code. */
  #showState() {
    const { code, passed, earlier } = this.#store.read();
    const hasFailed = this.#store.hasFailed;
    const ownState = hasFailed ? "Can’t save in this browser" : passed ? "Solved" : code === this.#starter ? "" : "Saved";
    this.#state.textContent = translate(this.#shared ? "Not saved" : ownState);
    this.#state.dataset.tone = this.#shared || hasFailed ? "warning" : passed ? "solved" : "";
    this.#banner.hidden = !this.#shared;
    this.#replayButton.hidden = !this.#shared?.run;
    this.#resetButton.hidden = Boolean(this.#shared) || code === this.#starter;
    this.#restoreButton.hidden = Boolean(this.#shared) || earlier.length === 0;
  }

  /** @param {string} code */
  #showCode(code) {
    if (code !== this.#editor.value) {
      this.#editor.value = code;
      this.#runner.markOutdated();
    }
    this.#showState();
  }

  #showOwnCode() {
    this.#showCode(this.#store.read().code);
  }

  #onEdit() {
    const hadFailed = this.#store.hasFailed;
    if (!this.#shared) this.#store.write({ code: this.#editor.value });
    if (!this.#store.hasFailed) this.#notify("");
    else if (!hadFailed) this.#notify("Your code can’t be saved in this browser. Use Share to keep a link to it.");
    this.#runner.markOutdated();
    this.#showState();
  }

  /**
   * Replaces the reader's code, and keeps it for "Restore my code" unless it is one of the given programs.
   * @param {string} next
   * @param {string} notice
   */
  #replaceCode(next, notice) {
    const { code, earlier } = this.#store.read();
    const versions = new Set([...earlier.filter((version) => version !== code), code]);
    for (const given of [next, this.#starter, this.#solution]) versions.delete(given);
    this.#store.write({ code: next, earlier: [...versions] });
    this.#leaveShared();
    this.#notify(notice);
  }

  /** Brings back the newest earlier version. The current code goes to the other end, so repeating this visits them all. */
  #restore() {
    const { code, earlier } = this.#store.read();
    const restored = earlier.pop() ?? code;
    if (code !== this.#starter && code !== this.#solution) earlier.unshift(code);
    this.#store.write({ code: restored, earlier });
    this.#leaveShared();
    this.#notify(earlier.length ? "Restored an earlier version. Press again for the next one." : "Your code is back.");
  }

  #leaveShared() {
    if (location.hash.startsWith(linkPrefix(this.#name))) history.replaceState(history.state, "", location.href.split("#")[0]);
    const pressed = document.activeElement;
    this.#shared = null;
    this.#showOwnCode();
    // The focus must not stay on a button that has disappeared or is about to scroll away.
    if (!this.#section.contains(pressed) || pressed?.closest("[hidden]")) this.#editor.focus();
  }

  async #openLink() {
    const [prefix, hash] = [linkPrefix(this.#name), location.hash];
    if (!hash.startsWith(prefix)) return;
    const shared = await decodeLink(hash.slice(prefix.length));
    if (location.hash !== hash) return;
    this.#shared = shared;
    this.#showCode(shared?.code ?? this.#store.read().code);
    this.#notify(shared ? "" : "This link is damaged or incomplete, so the editor shows your own code.");
    Reflect.get(globalThis, "bookReveal")?.(this.#section);
    this.#section.scrollIntoView({ behavior: "instant" });
    if (shared) this.#banner.querySelector("p")?.focus({ preventScroll: true });
  }

  /** @param {SharedCode} shared */
  async #share(shared) {
    const link = await encodeLink(this.#name, shared);
    if (!link) return this.#notify("This code is too long for a link.");
    const field = Object.assign(create("input", ""), { value: link, readOnly: true, ariaLabel: translate("Link") });
    field.addEventListener("focus", () => field.select());
    try {
      await navigator.clipboard.writeText(link);
      this.#notify(shared.run ? "Copied a link to the code and the run." : "Copied a link to the code.", field);
    } catch {
      this.#notify("Copy this link:", field);
      field.focus({ preventScroll: true });
    }
    this.#notice.scrollIntoView({ block: "nearest" });
  }

  /**
   * @param {string} english empty to remove the notice
   * @param {Node[]} more
   */
  #notify(english, ...more) {
    this.#notice.replaceChildren(...(english ? [create("span", "", translate(english)), ...more] : []));
  }

  #run() {
    const code = this.#editor.value;
    return this.#conclude(code, this.#runner.run(code));
  }

  #replay() {
    if (!this.#shared) return;
    this.#showCode(this.#shared.code);
    return this.#conclude(this.#shared.code, this.#runner.replay(this.#shared));
  }

  async #check() {
    const code = this.#editor.value;
    const isOwn = !this.#shared && code !== this.#solution;
    const check = {};
    this.#setChecking(check);
    const outcome = await this.#conclude(code, this.#runner.check(code));
    if (this.#checking === check) this.#setChecking(null);
    if (outcome?.status !== "passed" || !isOwn) return;
    this.#store.write({ passed: true });
    this.#showState();
  }

  /**
   * Check and Stop are one button, so that it keeps the focus.
   * @param {object | null} check
   */
  #setChecking(check) {
    this.#checking = check;
    this.#checkButton.dataset.action = check ? "stop" : "check";
    this.#checkButton.textContent = translate(check ? "Stop" : "Check");
  }

  /**
   * Waits for an outcome, and points to its line if the code is still the same.
   * @param {string} code
   * @param {Promise<RunResult | null>} pending
   */
  async #conclude(code, pending) {
    this.#editor.markError();
    this.#notify("");
    this.#runner.revealVerdict();
    const outcome = await pending;
    if (!outcome) return null;
    const { line, column = 1 } = outcome;
    if (code !== this.#editor.value) this.#runner.markOutdated();
    else if (line && this.#editor.markError(line)) this.#runner.offerLine(line, () => this.#editor.goTo(line, column));
    else if (outcome.status === "ran" || outcome.status === "failed") this.#runner.revealStage();
    return outcome;
  }
}

// A page that joins several chapters includes this script once for each. The first one takes all exercises.
for (const section of document.querySelectorAll("section[data-exercise]:has(> .exercise-model)")) {
  new ExercisePage(/** @type {HTMLElement} */ (section));
}
