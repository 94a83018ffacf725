// Keeps the sidebar still from one page to the next, in every layout. It is published as part of theme.js.
(() => {
  const key = `sidebar:${document.documentElement.dataset.book}`;

  /** @type {{ top?: number, href?: string, y?: number }} The scroll position at the last click, and the clicked link. */
  let saved = {};
  try {
    saved = { ...JSON.parse(sessionStorage[key]) };
  } catch {
    // Nothing was saved, or storage is blocked.
  }

  /**
   * @this {HTMLElement} the sidebar
   * @param {Event} event
   */
  function save(event) {
    const link = /** @type {Element} */ (event.target).closest("a");
    saved = { top: this.scrollTop, href: link?.href, y: link?.getBoundingClientRect().top };
    try {
      sessionStorage[key] = JSON.stringify(saved);
    } catch {
      // Without storage, each page starts at its own entry.
    }
  }

  /** Scrolls the sidebar to where it was on the previous page, or else to the current page's entry. */
  function restore() {
    const nav = document.getElementById("_nav");
    if (!nav?.nextElementSibling && document.readyState === "loading") {
      requestAnimationFrame(restore);
      return;
    }
    if (!nav) return;

    // This tells site.js not to scroll the sidebar.
    nav.dataset.scrolls = "itself";
    nav.addEventListener("click", save);
    nav.addEventListener("toggle", restore);
    nav.scrollTop = saved.top ?? 0;

    const link = /** @type {HTMLAnchorElement | null} */ (nav.querySelector('[aria-current="page"]'));
    if (!link) return;
    const entry = link.getBoundingClientRect();
    const { top, bottom } = nav.getBoundingClientRect();
    if (link.href === saved.href && saved.y && saved.y + entry.height > top && saved.y < innerHeight) {
      // Sections above the clicked entry may have collapsed.
      nav.scrollTop += entry.top - saved.y;
    } else if (entry.top < top || entry.bottom > Math.min(bottom, innerHeight)) {
      nav.scrollTop += entry.top - top - nav.clientHeight / 3;
    }
  }

  // Once before the sidebar is first painted, and again after the deferred scripts have added to it.
  requestAnimationFrame(restore);
  addEventListener("DOMContentLoaded", restore);
})();
