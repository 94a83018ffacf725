// Forwards a URL whose content has left this page (`moved_from`). The rules are the hidden elements beside this script.
// A whole track on one page runs it once for each module, whose ids all have the same prefix.
(() => {
  const rules = document.currentScript?.parentElement;
  if (!rules) return;
  const prefix = rules.id.slice(0, -"_moved".length);
  const links = [...rules.querySelectorAll("a")];

  /** @param {string} hash */
  const idIn = (hash) => {
    try {
      return decodeURIComponent(hash.slice(1));
    } catch {
      return hash.slice(1);
    }
  };

  /** @param {HTMLAnchorElement} link */
  const isHere = (link) => link.getAttribute("href")?.startsWith("#");

  /**
   * Finds the figure to open a share link in. Unpinned figures are numbered by position, so the link's scenario and
   * settings identify its figure more reliably than its id does.
   * @param {string} id The id of the figure that made the link.
   * @param {string[]} fields The fields of the link, such as `seed=7`.
   * @param {boolean} isRevisit Whether the link is from this version of the page, so that its id can be trusted.
   */
  const figureFor = (id, fields, isRevisit) => {
    const named = links.find((link) => link.dataset.formerId === id || (link.dataset.figureOf && isHere(link) && idIn(link.hash) === id));
    if (named && isRevisit) return named;
    /** @param {string} name */
    const figuresOf = (name) => links.filter(({ dataset }) => dataset.figureOf && prefix + dataset.figureOf === name);
    const exact = figuresOf(named ? prefix + named.dataset.figureOf : id);
    const figures = exact.length ? exact : figuresOf(id.replace(/-\d+$/, ""));

    /** @param {HTMLAnchorElement} link */
    const settings = (link) => link.dataset.run?.split(";") ?? [];
    /**
     * Whether a reader of the link's own figure may have changed a setting. They can't remove any, except a comparison.
     * @param {string} field
     */
    const mayBeChanged = (field) => field.startsWith("beside=") || fields.some((other) => other.split("=")[0] === field.split("=")[0]);
    /** @param {HTMLAnchorElement} link */
    const score = (link) => {
      let sum = link === named ? 0.5 : 0;
      for (const field of settings(link)) {
        if (fields.includes(field)) sum++;
        else if (link !== named || !mayBeChanged(field)) sum--;
      }
      return sum;
    };
    const scenario = fields.find((field) => field.startsWith("scenario=")) ?? "";
    // The sort is stable, and this page's figures come first.
    const [best] = figures.filter((link) => settings(link).includes(scenario)).sort((one, other) => score(other) - score(one));
    return best ?? named ?? figures[0];
  };

  /**
   * Follows the rule for the current URL, if there is one.
   * @param {boolean} isRevisit
   * @returns {boolean} Whether the browser is leaving this URL.
   */
  const forward = (isRevisit) => {
    const [, id, label, state] = /^#demo:([^:@]+)(?:@([^:]*))?:(.*)/.exec(location.hash) ?? [];
    if (!id) {
      const link = links.find(({ parentElement }) => parentElement !== rules && parentElement?.id === idIn(location.hash));
      if (link) location.replace(link.href);
      return Boolean(link);
    }
    const labeled = links.find(({ dataset }) => dataset.labels?.split(" ").map(encodeURIComponent).includes(label));
    const figure = labeled ?? figureFor(id, state.split(";"), isRevisit);
    if (!figure) return false;
    const url = new URL(figure.href);
    // The loader finds a label itself, and needs the link's own ID to check the demo.
    url.hash = `demo:${labeled ? id : figure.hash.slice(1)}${label ? `@${label}` : ""}:${state}`;
    if (isHere(figure)) history.replaceState(history.state, "", url.hash);
    else location.replace(url);
    return !isHere(figure);
  };

  // A demo writes its run to the URL, so a reload must not take a reader who has switched scenarios to another page.
  const [visit] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType("navigation"));
  forward(["reload", "back_forward"].includes(visit?.type));
  addEventListener("hashchange", (event) => forward(false) && event.stopImmediatePropagation());
})();
