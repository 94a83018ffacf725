// Makes demos live: fetches their module when the first figure comes near the viewport, then mounts each figure as it
// does. The addresses are in data attributes of this script's own tag. A classic script, because from disk
// (`file:`) browsers refuse modules and `fetch`; there the module comes as base64 in one more classic script.
(() => {
  "use strict";
  const addresses = document.currentScript.dataset;
  const figures = document.querySelectorAll("figure[data-demo]");
  // Each family of demos has a module of its own; the promises of those that are ready, or will be.
  const runtimes = {};

  const script = (address) =>
    new Promise((resolve, reject) => {
      const element = document.createElement("script");
      element.src = address;
      element.onload = resolve;
      element.onerror = () => reject(new Error(`cannot load ${element.src}`));
      document.head.append(element);
    });

  const bytes = (base64) => Uint8Array.from(atob(base64), (letter) => letter.charCodeAt(0));

  // A family's own tag attribute holds its script, its module and its module as a script.
  const load = async (family) => {
    const disk = location.protocol === "file:";
    const [glue, wasm, base64] = addresses[family].split(" ");
    const [, fetched] = await Promise.all([script(glue), disk ? script(base64) : fetch(wasm)]);
    const bindgen = window[`${family}_bindgen`];
    const module_or_path = disk ? bytes(window[`${family}WasmBase64`]) : fetched;
    await bindgen({ module_or_path });
    return bindgen;
  };

  // Records clicks on a preview until `stop` is called. Its buttons are enabled, so that the keyboard reaches them too.
  const record = (figure) => {
    const shell = figure.querySelector(".demo-shell");
    const buttons = shell.querySelectorAll("button:disabled");
    const status = shell.appendChild(document.createElement("p"));
    const early = { clicks: [] };
    const note = ({ target, pageX, pageY }) => {
      const element = target.closest("button, g[class]");
      if (!element) return;
      early.clicks.push({ element, pageX, pageY });
      status.textContent = "Loading the demo…";
      status.style.top = `${Math.max(44, element.getBoundingClientRect().y - shell.getBoundingClientRect().y)}px`;
    };
    status.className = "demo-loading";
    status.setAttribute("role", "status");
    shell.addEventListener("click", note);
    for (const button of buttons) button.disabled = false;
    const stop = () => {
      early.focused = document.activeElement;
      for (const button of buttons) button.disabled = true;
      shell.removeEventListener("click", note);
      status.remove();
    };
    return { early, stop };
  };

  const mount = async (figure) => {
    try {
      const { family } = figure.dataset;
      const { early, stop } = record(figure);
      const bindgen = await (runtimes[family] ??= load(family)).finally(stop);
      await bindgen.takeOver(figure, early);
    } catch (error) {
      console.error(error);
      const message = document.createElement("p");
      message.className = "demo-failed";
      message.setAttribute("role", "status");
      message.textContent = "This demo could not be started; the picture shows its initial state.";
      figure.querySelector(".demo-stage")?.after(message);
    }
  };

  const observer = new IntersectionObserver(
    (entries) => {
      for (const { isIntersecting, target } of entries) {
        if (isIntersecting) start(target);
      }
    },
    { rootMargin: "50% 0px" },
  );

  // A figure in a collapsed section never comes near the viewport, so the one that a link names is mounted at once.
  const waiting = new Set(figures);
  const start = (figure) => {
    observer.unobserve(figure);
    if (waiting.delete(figure)) mount(figure);
  };
  const startNamed = () => figures.forEach((figure) => location.hash.startsWith(`#demo:${figure.id}:`) && start(figure));
  figures.forEach((figure) => observer.observe(figure));
  startNamed();
  addEventListener("hashchange", startNamed);
})();
