// Helpers for the other `exercise*.js` files. site-gen joins all of them into one script with one scope.
/* eslint no-unused-vars: ["error", { "varsIgnorePattern": "^(translate|create|createButton)$" }] -- used by the other parts */

/**
 * A string of the interface, in the page's language.
 * @param {string} english
 * @param {Record<string, string | number>} values
 * @returns {string}
 */
function translate(english, values = {}) {
  const translated = Reflect.get(globalThis, "bookSay")?.(english, values);
  return translated ?? english.replace(/\{(\w+)\}/g, (_, name) => String(values[name]));
}

/**
 * Creates an element. Strings among the children become text, never HTML.
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag
 * @param {string} className
 * @param {(Node | string)[]} children
 */
function create(tag, className, ...children) {
  const element = document.createElement(tag);
  if (className) element.className = className;
  element.append(...children);
  return element;
}

/**
 * @param {string} action names the button for style sheets
 * @param {string} label in English
 * @param {() => unknown} onClick
 */
function createButton(action, label, onClick) {
  const button = create("button", "exercise-button", translate(label));
  button.type = "button";
  button.dataset.action = action;
  button.addEventListener("click", onClick);
  return button;
}
