// Runs in a demo's standalone page, before the first paint. Inside `<site-gen-demo>`, it applies the element's attributes and the
// page's theme, and reports the content's height. `element.js` is the other side.

/* global demoAttributes, demoSettings */
(() => {
  "use strict";
  const NAME = "site-gen-demo";
  const root = document.documentElement;
  const { fonts = "", exported } = /** @type {HTMLScriptElement} */ (document.currentScript).dataset;
  const isFramed = parent !== window;
  // A guest may share its origin with another site, whose storage keys mean something else.
  const isGuest = isFramed || exported !== undefined;
  const firstUrl = location.href;
  /** How long after the page has loaded its element may still be undefined, in milliseconds. */
  const SCRIPT_TIMEOUT = 2_000;
  /** How long after the last edit a diagram is prepared for printing, in milliseconds. */
  const EDIT_PAUSE = 500;
  /** The heights of a printed page and of a stage's note, as multiples of the page's width. */
  const [PAGE_HEIGHT, NOTE_HEIGHT] = [1.45, 0.06];

  /**
   * Uses local storage, unless the browser forbids it.
   * @template T
   * @param {(storage: Storage) => T} use
   */
  const stored = (use) => {
    try {
      return use(localStorage);
    } catch {
      return undefined;
    }
  };

  /** @param {unknown} theme */
  const setTheme = (theme) => {
    if (theme === "light" || theme === "dark") root.dataset.theme = theme;
  };

  // A frame has no next page on which a late font could be used, and browsers refuse to preload from disk. In both cases, the
  // style sheet waits for the fonts.
  const loadFonts = () => {
    const isOnDisk = location.protocol === "file:";
    if (isFramed || isOnDisk) root.dataset.fonts = "wait";
    if (isOnDisk) return;
    for (const href of fonts.split(" ")) {
      document.head.append(
        Object.assign(document.createElement("link"), { rel: "preload", as: "font", type: "font/woff2", crossOrigin: "", href }),
      );
    }
  };

  /** @param {HTMLElement} figure */
  const saveMissions = (figure) => {
    const key = `${NAME}:missions:${figure.dataset.demo}`;
    const read = () => stored((storage) => storage.getItem(key)?.match(/[\w-]+/g)) ?? [];
    figure.dataset.solved = read().join(" ");
    figure.addEventListener("solved", () => {
      // Another frame may have written since.
      const solved = new Set([...read(), ...(figure.dataset.solved ?? "").split(" ")]);
      stored((storage) => storage.setItem(key, [...solved].join(" ")));
    });
  };

  /**
   * Replaces a figure's content with an error message.
   * @param {HTMLElement} figure
   * @param {unknown} error
   */
  const showError = (figure, error) => {
    const reason = String(error)
      .replace(/^Error: /, "")
      .replace(/`([^`]*)`/g, "“$1”")
      .replace(/\.?$/, ".");
    const message = Object.assign(document.createElement("p"), { className: "embed-error", role: "alert" });
    message.textContent = `This demo can’t be shown. ${reason}`;
    figure.prepend(message);
  };

  const warning = Object.assign(document.createElement("p"), { className: "embed-warning", role: "status" });

  /**
   * Shows a message above a demo that still works. An empty text removes it.
   * @param {string} text
   */
  const warn = (text) => {
    if (text === warning.textContent) return;
    warning.textContent = text;
    if (text) document.querySelector("main")?.prepend(warning);
    else warning.remove();
  };

  /**
   * Returns a message about invalid attributes that affect only the demo's appearance, or an empty string.
   * @param {Manifest} manifest
   * @param {Attributes} attributes
   * @param {boolean} hasLimit Whether the element has accepted `max-height`.
   */
  const ignoredAttributes = ({ options }, attributes, hasLimit) => {
    const rules = [
      { name: "theme", isValid: /^(light|dark|auto|)$/.test(attributes.theme ?? ""), advice: "Use one of: light, dark, auto." },
      { name: "max-height", isValid: hasLimit, advice: "Use a number of pixels, such as 600." },
    ];
    const broken = rules.filter(({ name, isValid }) => !isValid && name in attributes && !Object.hasOwn(options, name));
    return broken.map(({ name, advice }) => `“${name}” can’t be “${attributes[name]}”. ${advice}`).join(" ");
  };

  /** Reports an element whose script didn't load. A frame from another origin can't see what contains it. */
  const expectScript = () => {
    const element = frameElement?.closest(NAME);
    if (!element) return;
    const check = () => {
      if (element.matches(":defined")) return;
      const script = new URL(exported === undefined ? "../embed.js" : "embed.js", location.href);
      warn(`This page didn’t load ${script.pathname}, so the attributes of <${NAME}> are ignored. Check the script’s URL.`);
    };
    const wait = () => setTimeout(check, SCRIPT_TIMEOUT);
    if (parent.document.readyState === "complete") wait();
    else parent.addEventListener("load", wait);
  };

  /**
   * Asks the page to show the scene and the controls after the reader uses them, as the player does on its own pages. A frame
   * that scrolls needs no help.
   * @param {HTMLElement} figure
   */
  const keepInView = (figure) => {
    const reveal = () => {
      const player = figure.querySelector(".in-element:not(.limited) :not(.full) > .player:not([data-lab=open])");
      const [box, bar] = [player, player?.querySelector(".strip > .bar")].map((part) => part?.getBoundingClientRect());
      if (box && bar?.height) parent.postMessage({ type: `${NAME}:reveal`, top: box.top, bottom: bar.bottom }, "*");
    };
    figure.addEventListener(
      "click",
      ({ target }) => {
        // The element has the new height after one frame.
        if (target instanceof Element && target.closest(".picture, .strip")) requestAnimationFrame(() => requestAnimationFrame(reveal));
      },
      true,
    );
  };

  /**
   * Shows why the demo didn't start. It can reject a combination of attributes that are each valid.
   * @param {HTMLElement} figure
   */
  const explainFailure = (figure) => {
    const observer = new MutationObserver(() => {
      const reason = figure.querySelector(".demo-failed")?.getAttribute("data-reason");
      if (!reason) return;
      observer.disconnect();
      showError(figure, reason);
    });
    observer.observe(figure, { childList: true });
  };

  /**
   * Sets up a figure that has not started yet, or replaces it with an error message.
   * @param {HTMLElement} figure
   * @param {Manifest} manifest
   * @param {Attributes} attributes
   */
  const configure = (figure, manifest, attributes) => {
    const { caption, ...run } = attributes;
    try {
      figure.dataset.settings = demoSettings(manifest, attributes);
    } catch (error) {
      return showError(figure, error);
    }
    explainFailure(figure);
    // A player opens in free play only from a link.
    const isFree = (run["free-play"] ?? "false") !== "false" && !Object.hasOwn(manifest.options, "free-play");
    if (isFree) history.replaceState(null, "", `#demo:${figure.id}:${figure.dataset.settings};free`);
    for (const key of ["ask", "predict"]) if (run[key] !== undefined) figure.dataset[key] = run[key];
    if (caption !== undefined) figure.querySelector("figcaption")?.replaceChildren(caption);
    // The preview and the description are those of the default run.
    figure.classList.toggle("embed-custom", Object.keys(run).length > 0);
  };

  /**
   * Returns a function that applies the element's attributes. A running demo can't be reconfigured, so then the page reloads,
   * and finds the attributes in the window's name.
   * @param {HTMLElement} figure
   * @param {Manifest} manifest
   */
  const followAttributes = (figure, manifest) => {
    const prefix = `${NAME}:${location.pathname}:`;
    let applied = "{}";
    /** @param {Record<string, unknown>} all */
    const apply = (all) => {
      const attributes = demoAttributes(manifest, all);
      const [before, wanted] = [applied, JSON.stringify(attributes)];
      if (wanted === before) return;
      applied = wanted;
      if (before === "{}" && !figure.dataset.live) return configure(figure, manifest, attributes);
      window.name = prefix + wanted;
      history.replaceState(null, "", firstUrl);
      location.reload();
    };
    if (window.name.startsWith(prefix)) apply(JSON.parse(window.name.slice(prefix.length)));
    return apply;
  };

  /**
   * Returns the height that the element must give the frame on paper, where stages replace the player: a number of pages, which may
   * be a fraction, and the pixels below them. A page break can cut a frame anywhere, so each row of stages gets an exact share of a page.
   * @param {HTMLElement} figure
   */
  const paginate = (figure) => {
    const stages = [...figure.querySelectorAll("[data-stage]")];
    const columns = figure.querySelector("[data-stage=half]") ? 2 : 1;
    /** @param {Element} stage */
    const heightOf = (stage) => {
      const pictures = /** @type {SVGSVGElement[]} */ ([...stage.querySelectorAll(":scope > svg, .other > svg")]);
      return pictures.reduce((sum, { viewBox: { baseVal } }) => sum + baseVal.height / baseVal.width / columns, NOTE_HEIGHT);
    };
    const rowsPerPage = Math.max(1, Math.round(PAGE_HEIGHT / Math.max(NOTE_HEIGHT, ...stages.map(heightOf))));

    // The caption may need twice as many lines on paper.
    const footer = 2 * (document.body.offsetHeight - (figure.querySelector(".demo-stage")?.clientHeight ?? 0));
    root.style.setProperty("--footer", `${footer}px`);
    return { pages: Math.ceil(stages.length / columns) / rowsPerPage, footer };
  };

  /**
   * Keeps a live demo's stages up to date. The element must know their height in advance, because printing doesn't wait for messages.
   * @param {HTMLElement} figure
   */
  const prepareStages = (figure) => {
    const request = () => figure.querySelector("[data-printable]")?.dispatchEvent(new CustomEvent("command", { detail: "stages" }));
    request();
    new MutationObserver(request).observe(figure, { attributeFilter: ["data-live"] });

    // An editor's stages show the reader's edits.
    /** @type {ReturnType<typeof setTimeout> | undefined} */
    let timer;
    const edits = new MutationObserver(() => {
      clearTimeout(timer);
      timer = setTimeout(request, EDIT_PAUSE);
    });
    for (const layers of figure.querySelectorAll(".layers"))
      edits.observe(layers, { subtree: true, childList: true, attributes: true, characterData: true });
  };

  /** @param {HTMLElement} figure */
  const connect = (figure) => {
    /** @type {Manifest} */
    const manifest = JSON.parse(figure.closest("main")?.dataset.manifest ?? "");
    const applyAttributes = followAttributes(figure, manifest);
    const report = () => {
      // The default run's preview says nothing about the height of another run.
      const isPending = figure.matches(".embed-custom:not([data-live], :has(.demo-failed))");
      const isFull = figure.querySelector(".demo-stage.full") !== null;
      root.classList.toggle("full-screen", isFull);
      const height = isPending ? null : Math.ceil(document.body.getBoundingClientRect().height);
      parent.postMessage({ type: `${NAME}:size`, height, isFull, ...paginate(figure) }, "*");
    };
    const [sizes, changes] = [new ResizeObserver(report), new MutationObserver(report)];
    addEventListener("message", ({ source, data }) => {
      if (source !== parent || data?.type !== `${NAME}:page`) return;
      root.classList.add("in-element");
      if (!root.classList.contains("paginated")) {
        root.classList.add("paginated");
        prepareStages(figure);
      }
      setTheme(data.theme);
      root.style.setProperty("--room", `${data.room.height}px`);
      const hasLimit = data.room.isLimit;
      root.classList.toggle("limited", hasLimit);
      warn(ignoredAttributes(manifest, { ...data.attributes }, hasLimit));
      applyAttributes({ ...data.attributes });
      sizes.observe(document.body);
      changes.observe(figure, { attributeFilter: ["data-live"] });
      for (const stage of figure.querySelectorAll(".demo-stage")) changes.observe(stage, { attributeFilter: ["class"], childList: true });
      report();
    });
    parent.postMessage({ type: `${NAME}:ready` }, "*");
    // A frame as tall as its content always contains the demo, so the player can't tell from its position whether it is visible.
    new IntersectionObserver((entries) => {
      figure.toggleAttribute("data-offscreen", !entries.at(-1)?.isIntersecting);
      // This resumes a showcase.
      figure.querySelector(".demo-shell")?.dispatchEvent(new Event("arrange"));
    }).observe(figure);
  };

  if (!isGuest) setTheme(stored((storage) => storage.getItem("theme")));
  root.classList.toggle("standalone", !isFramed);
  loadFonts();
  document.addEventListener("DOMContentLoaded", () => {
    const figure = document.querySelector("figure[data-demo]");
    if (!(figure instanceof HTMLElement)) return;
    if (isGuest) saveMissions(figure);
    if (!isFramed) return;
    connect(figure);
    keepInView(figure);
    expectScript();
  });
})();
