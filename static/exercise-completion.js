// Completes names in the editor: those that the task defines, the members of `out`, and those in the code.
/* global create, translate */
/* eslint no-unused-vars: ["error", { "varsIgnorePattern": "^(Completion)$" }] -- used by the other parts */

const OUT_MEMBERS = ["send", "setTimer", "cancelTimer", "self", "peers", "log", "note"];
const SUGGESTIONS_MAX = 7;

/** A name, with the name before it if it is a member, as `term` is in `state.disk.term`. */
const NAME_IN_CODE = /(?<![\w$])(?<=(?:([\w$]+)\??\.)?)[A-Za-z_$][\w$]*/g;

/**
 * Returns the names that can complete a word, the most likely first.
 * @param {string} source the text to take names from
 * @param {string} owner the name before the dot, if the word is a member, as in `owner.word`
 * @param {string} word
 */
function suggestNames(source, owner, word) {
  const members = new Set(owner === "out" ? OUT_MEMBERS : []);
  const others = new Set();
  for (const [name, before] of source.matchAll(NAME_IN_CODE)) (owner && before === owner ? members : others).add(name);
  const names = new Set([...members, ...(word.length > 1 && owner !== "out" ? others : [])]);
  // A complete name needs no list, which would capture the next Enter.
  if (names.has(word)) return [];
  return [...names].filter((name) => name.toLowerCase().startsWith(word.toLowerCase())).slice(0, SUGGESTIONS_MAX);
}

/** The list of suggestions. The text field keeps the focus. */
class Completion {
  #field;
  #taskNames;
  #onAccept;
  #word = "";
  #selected = 0;
  element = Object.assign(create("div", "exercise-completions"), { role: "listbox", ariaLabel: translate("Suggestions"), hidden: true });

  /**
   * @param {HTMLTextAreaElement} field
   * @param {{ id: string, taskNames: string, onAccept: (name: string, typed: string) => void }} options
   */
  constructor(field, { id, taskNames, onAccept }) {
    this.#field = field;
    this.#taskNames = taskNames;
    this.#onAccept = onAccept;
    this.element.id = id;
    field.ariaAutoComplete = "list";
    field.setAttribute("aria-controls", id);
    this.element.addEventListener("mousedown", (event) => event.preventDefault());
    for (const type of ["blur", "click"]) field.addEventListener(type, () => this.close());
  }

  /**
   * Suggests names for the word that ends at the caret.
   * @param {string} before the line up to the caret
   * @param {HTMLElement} row the line's element
   * @param {(word: string) => string} codeWithout returns the code, without the word itself
   */
  suggest(before, row, codeWithout) {
    const [, owner = "", word = ""] = /(?:([\w$]+)\??\.)?([\w$]*)$/.exec(before.slice(-200)) ?? [];
    const isDeclaration = /\b(const|let|var) +[\w$]*$/.test(before);
    const names = (owner || word.length > 1) && !isDeclaration ? suggestNames(`${this.#taskNames}\n${codeWithout(word)}`, owner, word) : [];
    if (names.length === 0) return this.close();
    this.#word = word;
    const options = names.map((name, index) => {
      const option = Object.assign(create("div", "", name), { role: "option", id: `${this.element.id}-${index}` });
      option.addEventListener("click", () => this.#accept(index));
      return option;
    });
    this.element.replaceChildren(...options);
    this.element.hidden = false;
    this.#select(0);
    this.#place(row, before.replaceAll("\t", "  ").length - word.length);
  }

  close() {
    this.element.hidden = true;
    this.#field.removeAttribute("aria-activedescendant");
  }

  /**
   * Returns whether the list handled a key press.
   * @param {KeyboardEvent} event
   */
  handleKey({ key, shiftKey, ctrlKey, metaKey, isComposing, keyCode }) {
    // Safari ends a composition before the Enter that confirms it, which has only the code 229.
    if (this.element.hidden || isComposing || keyCode === 229) return false;
    const isPlain = !shiftKey && !ctrlKey && !metaKey;
    const move = { ArrowDown: 1, ArrowUp: -1 }[key];
    if (isPlain && move) this.#select(this.#selected + move);
    else if (isPlain && (key === "Enter" || key === "Tab")) this.#accept(this.#selected);
    else {
      if (/^(Escape|Enter|Tab|Arrow|Home|End|Page)/.test(key)) this.close();
      return key === "Escape";
    }
    return true;
  }

  /**
   * Puts the list under a line, or above it if there is more room.
   * @param {HTMLElement} row
   * @param {number} column
   */
  #place(row, column) {
    const { style, offsetHeight, offsetWidth } = this.element;
    const view = /** @type {Element} */ (row.closest(".exercise-scroller"));
    const above = row.offsetTop - view.scrollTop;
    const below = view.clientHeight - above - row.offsetHeight;
    style.top = `${row.offsetTop + (below < offsetHeight && above > below ? -offsetHeight : row.offsetHeight)}px`;
    style.left = `min(var(--numbers) + ${column - 1}ch, ${view.scrollLeft + view.clientWidth - offsetWidth}px)`;
  }

  /** @param {number} index wraps around at both ends */
  #select(index) {
    const options = [...this.element.children];
    this.#selected = (index + options.length) % options.length;
    options.forEach((option, at) => (option.ariaSelected = String(at === this.#selected)));
    this.#field.setAttribute("aria-activedescendant", options[this.#selected].id);
  }

  /** @param {number} index */
  #accept(index) {
    this.close();
    this.#onAccept(this.element.children[index].textContent ?? "", this.#word);
  }
}
