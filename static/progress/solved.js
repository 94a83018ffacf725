// Marks the links to the pages whose exercises the reader has solved.
/* global bookProgress */

/**
 * Returns a path without the suffix that depends on the site's URL style.
 * @param {{ pathname: string }} url
 */
const barePath = ({ pathname }) => pathname.replace(/(\/index)?\.html$|\/$/, "");

/** @param {string} page a page's key */
const pathOf = (page) => barePath(new URL(`file:///${page}`));

/**
 * @param {ReaderProgress} data
 * @param {Map<string, HTMLAnchorElement>} links the navigation's links, by page
 * @param {(link: Element, text: string | false, className: string) => void} mark
 */
function showSolved(data, links, mark) {
  const root = barePath(location).slice(0, -pathOf(document.body.dataset.page ?? "").length || undefined);
  const paths = Object.values(data.exercises).map(({ passed, page }) => passed === true && typeof page === "string" && root + pathOf(page));
  const textFor = (/** @type {HTMLAnchorElement} */ link) =>
    paths.includes(barePath(link)) && ` (${Reflect.get(globalThis, "bookSay")("Solved")})`;

  for (const [page, link] of links) if (!data.pages[page]?.done) mark(link, textFor(link), "tick");
  /** @type {NodeListOf<HTMLAnchorElement>} */
  const listed = document.querySelectorAll(".prose :is(td, li) > a:not(nav a, [data-page])");
  for (const link of listed) mark(link, link.pathname !== location.pathname && link.host === location.host && textFor(link), "tick");
}

Object.assign(bookProgress, { showSolved });
