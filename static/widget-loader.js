// Mounts each widget when its figure comes near the viewport. Every figure gets its own WebAssembly instance, so two copies of
// a widget share no state. This is a classic script because browsers refuse modules and `fetch` on pages opened from disk.
(() => {
  "use strict";

  /**
   * The bindings that wasm-bindgen generates.
   * @typedef {object} Bindings
   * @property {(module: unknown) => Promise<unknown>} init
   * @property {(element: HTMLElement, options: unknown) => unknown} mount
   */

  const loaderUrl = /** @type {HTMLScriptElement} */ (document.currentScript).src;
  // A page that joins several chapters includes this script once for each. The first one takes all figures.
  const figures = /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll("[data-widget][data-script]:not([data-state])"));
  if (figures.length === 0) return;

  /** Compiled modules, by URL. @type {Map<string, Promise<WebAssembly.Module>>} */
  const modules = new Map();
  /** The figure of each instance, by the URL of its bindings. @type {Map<string, HTMLElement>} */
  const instances = new Map();

  /**
   * Runs a classic script and returns the value that it stores on its own element.
   * @param {string} src
   * @returns {Promise<any>}
   */
  const runScript = (src) =>
    new Promise((resolve, reject) => {
      const script = Object.assign(document.createElement("script"), { src, widget: undefined });
      script.onload = () => resolve(script.widget);
      script.onerror = () => reject(new Error(`cannot load ${src}`));
      document.head.append(script);
    });

  /** @param {string} url */
  const compile = async (url) => {
    if (location.protocol === "file:") {
      const binary = atob(await runScript(`${url}.js`));
      return WebAssembly.compile(Uint8Array.from(binary, (character) => character.charCodeAt(0)));
    }
    // Not `compileStreaming`, which fails on hosts that send the wrong media type.
    const response = await fetch(url);
    if (!response.ok) throw new Error(`cannot load ${url}: status ${response.status}`);
    return WebAssembly.compile(await response.arrayBuffer());
  };

  /**
   * Loads a separate copy of a figure's bindings. A distinct URL makes the browser evaluate an ES module again.
   * @param {HTMLElement} figure
   * @returns {Promise<Bindings>}
   */
  const loadBindings = async (figure) => {
    let url = new URL(figure.dataset.script ?? "", loaderUrl).href;
    if (instances.has(url)) url += `?${instances.size}`;
    instances.set(url, figure);
    const isModule = figure.dataset.target === "web";
    const exports = await (isModule ? import(url) : runScript(url));
    return { init: isModule ? exports.default : exports, mount: exports.mount };
  };

  /** @param {string} text */
  const translate = (text) => Reflect.get(globalThis, "bookSay")?.(text) ?? text;

  /**
   * Returns a figure to its fallback.
   * @param {HTMLElement} figure
   * @param {string} text
   */
  const fail = (figure, text = "This widget could not run.") => {
    if (figure.dataset.state === "failed") return;
    figure.dataset.state = "failed";
    figure.querySelector(".widget-mount")?.remove();
    const message = Object.assign(document.createElement("p"), { className: "widget-failed", role: "status" });
    message.textContent = translate(text);
    figure.querySelector(".widget-stage")?.append(message);
  };

  /**
   * Reports a failed download. The files' names contain hashes, so a missing file means that the page is out of date.
   * @param {HTMLElement} figure
   */
  const offerRetry = async (figure) => {
    const { script = "", wasm = "" } = figure.dataset;
    const requests = [script, wasm].map((name) => fetch(new URL(name, loaderUrl), { method: "HEAD" }).catch(() => null));
    const isRemoved = (await Promise.all(requests)).some((response) => response?.status === 404);
    if (isRemoved) return fail(figure, "This site has been updated. Reload the page.");

    fail(figure);
    const message = figure.querySelector(".widget-failed");
    const button = Object.assign(document.createElement("button"), { textContent: translate("Try again") });
    button.addEventListener("click", () => {
      message?.remove();
      start(figure);
    });
    message?.append(" ", button);
  };

  /** @param {HTMLElement} figure */
  const mount = async (figure) => {
    const { target, wasm = "", options = "{}", description = "" } = figure.dataset;
    if (target === "web" && location.protocol === "file:") return fail(figure, "This widget needs a web server.");
    const url = new URL(wasm, loaderUrl).href;
    if (!modules.has(url)) modules.set(url, compile(url));
    const loaded = await Promise.all([loadBindings(figure), modules.get(url)]).catch(console.error);
    if (!loaded) {
      modules.delete(url);
      return offerRetry(figure);
    }

    const [bindings, module] = loaded;
    // wasm-bindgen before 0.2.93 takes the module itself.
    await bindings.init(String(bindings.init).includes("module_or_path") ? { module_or_path: module } : module);

    // The element is inert for its first frame, which is when the browser would apply `autofocus`.
    const element = document.createElement("div");
    Object.assign(element, { className: "widget-mount", role: "group", ariaLabel: description, inert: true });
    figure.querySelector(".widget-stage")?.append(element);
    requestAnimationFrame(() => requestAnimationFrame(() => (element.inert = false)));
    const result = bindings.mount(element, JSON.parse(options));
    figure.dataset.state = "running";
    // An asynchronous `mount` may run for as long as the page is open, so it is awaited only for its errors.
    await result;
  };

  /** @param {HTMLElement} figure */
  const start = (figure) => {
    figure.dataset.state = "loading";
    mount(figure).catch((error) => {
      console.error(error);
      fail(figure);
    });
  };

  /** The widget that the reader last pressed. @type {Element | null} */
  let pressed = null;
  for (const type of ["pointerdown", "click", "keydown"]) {
    addEventListener(type, ({ target }) => (pressed = target instanceof Element ? target.closest(".widget-mount") : null), true);
  }

  /**
   * Makes a method do nothing inside a widget that the reader is not using. GUI libraries often focus their canvas on start.
   * @param {object} prototype
   * @param {string} name
   */
  const requireReader = (prototype, name) => {
    const original = Reflect.get(prototype, name);
    /** @this {Element} @param {unknown[]} parameters */
    function guarded(...parameters) {
      const widget = this.closest("[data-widget] .widget-mount");
      if (!widget || widget === pressed || widget.contains(document.activeElement)) original.apply(this, parameters);
    }
    Reflect.set(prototype, name, guarded);
  };
  requireReader(HTMLElement.prototype, "focus");
  requireReader(SVGElement.prototype, "focus");
  requireReader(Element.prototype, "scrollIntoView");

  // A panic in an event handler surfaces as an uncaught trap. Its stack names the bindings, below many frames of Rust.
  Reflect.set(Error, "stackTraceLimit", 100);
  addEventListener("error", ({ error }) => {
    if (!(error instanceof WebAssembly.RuntimeError)) return;
    for (const [url, figure] of instances) {
      if (error.stack?.includes(`${url}:`)) fail(figure);
    }
  });

  const observer = new IntersectionObserver(
    (entries) => {
      for (const { target, isIntersecting } of entries) {
        const figure = /** @type {HTMLElement} */ (target);
        if (!isIntersecting || figure.dataset.state !== "waiting") continue;
        observer.unobserve(figure);
        start(figure);
      }
    },
    { rootMargin: "50% 0px" },
  );
  for (const figure of figures) {
    figure.dataset.state = "waiting";
    observer.observe(figure);
  }
})();
