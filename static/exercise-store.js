// The reader's code in `localStorage`. progress.js exports, imports, and clears the same key.
/* eslint no-unused-vars: ["error", { "varsIgnorePattern": "^(CodeStore)$" }] -- used by the other parts */

/**
 * @typedef {object} SavedCode
 * @property {string} code
 * @property {boolean} passed whether a check has ever passed
 * @property {string[]} earlier the versions that were replaced rather than edited, newest last
 */

const STORAGE_KEY = `exercises:${document.documentElement.dataset.book}`;

class CodeStore {
  #name;
  #starter;
  /** What could not be written, because storage is full or forbidden. @type {SavedCode | null} */
  #unsaved = null;

  /**
   * @param {string} name
   * @param {string} starter the code to start from
   * @param {() => void} onChangeElsewhere called when another tab may have changed the code
   */
  constructor(name, starter, onChangeElsewhere) {
    this.#name = name;
    this.#starter = starter;
    addEventListener("storage", ({ key }) => (key === STORAGE_KEY || key === null) && onChangeElsewhere());
    addEventListener("pageshow", ({ persisted }) => persisted && onChangeElsewhere());
  }

  /** Whether the last change could not be stored. */
  get hasFailed() {
    return this.#unsaved !== null;
  }

  /** @returns {SavedCode} */
  read() {
    const { code, passed, earlier } = this.#unsaved ?? this.#readAll()[this.#name] ?? {};
    return {
      code: typeof code === "string" ? code : this.#starter,
      passed: passed === true,
      earlier: Array.isArray(earlier) ? earlier.filter((version) => typeof version === "string") : [],
    };
  }

  /** @param {Partial<SavedCode>} changes */
  write(changes) {
    const saved = { ...this.read(), ...changes };
    try {
      localStorage.setItem(STORAGE_KEY, JSON.stringify({ ...this.#readAll(), [this.#name]: saved }));
      this.#unsaved = null;
    } catch {
      this.#unsaved = saved;
    }
  }

  #readAll() {
    try {
      return { __proto__: null, ...JSON.parse(localStorage.getItem(STORAGE_KEY) ?? "{}") };
    } catch {
      return { __proto__: null };
    }
  }
}
