// On a track's index, shows how far the reader has come, and where to continue. theme.js has reserved the space.
/* global bookProgress */

/**
 * @param {HTMLElement} panel
 * @param {ReaderProgress} data
 * @param {Map<string, HTMLAnchorElement>} links the navigation's links, by page
 * @param {HTMLElement[]} cards the index's cards of modules, if it has any
 */
function showPanel(panel, data, links, cards) {
  /** @type {(english: string, values?: object) => string} */
  const word = Reflect.get(globalThis, "bookSay");
  const here = document.body.dataset.page ?? "";
  const isDone = (/** @type {string} */ page) => data.pages[page]?.done;
  const branch = links.get(here)?.closest("li") ?? document;
  const below = /** @type {HTMLElement[]} */ ([...branch.querySelectorAll('a[data-kind="module"]')]);
  const modules = (cards.length ? cards : below).map(({ dataset }) => dataset.page ?? "").filter((page) => page !== here);
  const done = modules.filter(isDone).length;
  const count = modules.length;
  Object.assign(/** @type {Element} */ (panel.querySelector("progress")), { max: count || 1, value: done });
  panel.querySelector(".how-far")?.replaceChildren(word("{done} of {count} module done|{done} of {count} modules done", { done, count }));

  let { page: target = "", id = "", text = "" } = data.last ?? {};
  let label = word("Continue where you left off");
  if (!modules.includes(target) || isDone(target)) {
    const rest = [...modules.slice(modules.indexOf(target) + 1), ...modules];
    target = rest.find((page) => !isDone(page)) ?? "";
    [id, text, label] = ["", "", word(done ? "Next" : "Start with")];
  }
  const link = links.get(target);
  const go = /** @type {HTMLAnchorElement} */ (panel.querySelector("a"));
  go.hidden = !link;
  if (link) {
    const parts = Object.entries({ label, where: bookProgress.titles.get(target), at: text });
    go.href = link.getAttribute("href") + (id && `#${encodeURIComponent(id)}`);
    go.replaceChildren(
      ...parts.map(([className, textContent]) => Object.assign(document.createElement("span"), { className, textContent })),
    );
  }
  document.documentElement.toggleAttribute("data-reader", Boolean(count && (data.last || done)));
}

Object.assign(bookProgress, { showPanel });
