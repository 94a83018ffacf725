// Remembers which groups of the sidebar the reader has expanded or collapsed, and how far it was scrolled.
// The groups are `<details>` elements, so they work without this script.
(() => {
  const key = `sidebar:${document.documentElement.dataset.book}`;

  /**
   * @param {'localStorage' | 'sessionStorage'} storage
   * @returns {Record<string, unknown>}
   */
  const load = (storage) => {
    try {
      return { ...JSON.parse(window[storage].getItem(key) ?? '{}') };
    } catch {
      return {};
    }
  };

  /**
   * @param {'localStorage' | 'sessionStorage'} storage
   * @param {Record<string, unknown>} changes
   */
  const save = (storage, changes) => {
    try {
      window[storage].setItem(key, JSON.stringify({ ...load(storage), ...changes }));
    } catch {
      // Without storage, each page starts with the author's defaults.
    }
  };

  /**
   * Applies the reader's choices, except to the groups around the current page.
   * @param {HTMLElement} nav
   */
  const restoreGroups = (nav) => {
    const choices = load('localStorage');
    for (const group of nav.querySelectorAll('details')) {
      const isOpen = choices[group.dataset.group ?? ''];
      if (typeof isOpen === 'boolean' && !('current' in group.dataset)) group.open = isOpen;
    }
  };

  /**
   * Scrolls the sidebar to where it was on the previous page, or else to the current page's entry.
   * @param {HTMLElement} nav
   */
  const restoreScroll = (nav) => {
    nav.scrollTop = Number(load('sessionStorage').top) || 0;
    const entry = nav.querySelector('[aria-current="page"]')?.getBoundingClientRect();
    const { top, bottom } = nav.getBoundingClientRect();
    if (entry && (entry.top < top || entry.bottom > Math.min(bottom, innerHeight))) nav.scrollTop += entry.top - top - nav.clientHeight / 3;
  };

  /** @param {HTMLElement} nav */
  const listen = (nav) => {
    // The `toggle` event also fires for changes that the reader didn't make. A key press on a summary counts as a click.
    nav.addEventListener('click', ({ target }) => {
      const group = target instanceof Element && target.closest('summary')?.parentElement;
      if (group instanceof HTMLDetailsElement) save('localStorage', { [group.dataset.group ?? '']: !group.open });
      save('sessionStorage', { top: nav.scrollTop });
    });
    nav.addEventListener('toggle', () => restoreScroll(nav));
  };

  // A partly parsed header, hero or footer would move when the rest arrives, so ask the browser to paint only the whole page.
  const expectation = Object.assign(document.createElement('link'), { rel: 'expect', href: '#_said' });
  expectation.setAttribute('blocking', 'render');
  document.head.append(expectation);

  // Observers run before the browser paints what it has parsed, so nothing moves on the screen.
  const observer = new MutationObserver(() => {
    const nav = document.getElementById('_nav');
    if (!nav) return;
    restoreGroups(nav);
    if (!nav.nextElementSibling && document.readyState === 'loading') return;
    observer.disconnect();
    // This tells site.js not to scroll the sidebar.
    nav.dataset.scrolls = 'itself';
    restoreScroll(nav);
    listen(nav);
  });
  observer.observe(document.documentElement, { childList: true, subtree: true });
})();
