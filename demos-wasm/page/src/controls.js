// The parts of free play that need the pointer's position: stopping the clock while the reader aims, and placing the menu.

/// <reference path="patch.d.ts" />

/** The time for which the clock stays stopped after a press, so that the click finds the same message, in milliseconds. */
const AIM_GRACE = 80;
/** The time for which the clock stops when the mouse moves over a message, in milliseconds. A mouse at rest doesn't hold up the run. */
const HOVER_TIME = 700;
/** The time for which a finger must rest on the scene before it draws instead of scrolling, in milliseconds. */
const HOLD_TIME = 400;
/** The distance between a menu and the pointer or the edge of the demo, in pixels. */
const MENU_GAP = 8;

/**
 * Places a menu beside a point or an element, inside both the demo and the window. Where there is room, it opens away from the
 * nodes, so that it doesn't cover the cluster.
 * @param {HTMLElement} root
 * @param {HTMLElement} menu
 * @param {DOMRect} anchor
 */
function placeMenu(root, menu, anchor) {
  const box = root.getBoundingClientRect();
  const [top, bottom] = [Math.max(box.top, 0) + MENU_GAP, Math.min(box.bottom, innerHeight) - MENU_GAP];
  // The properties are on the root, because a patch of the menu would remove its `style` attribute.
  root.style.setProperty("--menu-height", `${Math.max(bottom - top, 200)}px`);
  const { offsetWidth: width, offsetHeight: height } = menu;
  /** @param {number[]} values */
  const mean = (values) => values.reduce((sum, value) => sum + value, 0) / values.length;
  const nodes = [...root.querySelectorAll(".picture .node")].map((node) => node.getBoundingClientRect());
  const [middleX, middleY] = [mean(nodes.map(({ x, width }) => x + width / 2)), mean(nodes.map(({ y, height }) => y + height / 2))];
  const [left, right] = [anchor.left - MENU_GAP - width, anchor.right + MENU_GAP];
  const [above, below] = [Math.min(anchor.top - MENU_GAP, bottom) - height, anchor.bottom + MENU_GAP];
  const opensLeft = right + width + MENU_GAP > box.right || (left >= box.left + MENU_GAP && anchor.x < middleX);
  const opensAbove = below + height > bottom || (above >= top && anchor.y < middleY);
  const [x, y] = [Math.max(box.left + MENU_GAP, opensLeft ? left : right), Math.max(top, opensAbove ? above : below)];
  root.style.setProperty("--menu-x", `${x - box.left}px`);
  root.style.setProperty("--menu-y", `${y - box.top}px`);
}

/** @param {Element} menu */
function menuItems(menu) {
  return [...menu.querySelectorAll("button:enabled, select, input, dl")].filter((item) => item.getClientRects().length > 0);
}

/**
 * Places and focuses each menu that opens, and returns the focus when it closes.
 * @param {HTMLElement} root
 */
function followMenu(root) {
  /** @type {DOMRect | undefined} The position of the last press, unless a key was pressed after it. */
  let pointer;
  /** @type {DOMRect | undefined} */
  let anchor;
  /** @type {HTMLElement | null} */
  let current = null;
  /** @type {string | undefined} The command of the control that opened the first of a series of menus. */
  let opener;
  /** @type {Element | null} */
  let focusedBefore = null;
  /** @param {string | undefined} command */
  const find = (command) => root.querySelector(`:is(.picture, .bar) [data-do="${command}"]`);
  root.addEventListener("pointerdown", ({ clientX, clientY }) => (pointer = new DOMRect(clientX, clientY)), true);
  root.addEventListener("keydown", () => (pointer = undefined), true);
  const update = () => {
    /** @type {HTMLElement | null} */
    const menu = root.querySelector(".tools > .menu");
    if (menu === current) return;
    if (menu && !current) {
      opener = menu.dataset.anchor;
      focusedBefore = document.activeElement;
      const element = find(opener);
      // Under a finger, a menu at the pointer would cover most of its node.
      const isBeside = element?.matches(matchMedia("(pointer: coarse)").matches ? "button, .node" : "button");
      anchor = (isBeside ? undefined : pointer) ?? (element ?? focusedBefore ?? root).getBoundingClientRect();
    }
    current = menu;
    if (menu && anchor) placeMenu(root, menu, anchor);
    // After a click, the menu itself takes the focus, so that Space doesn't apply its first action.
    const target = menu ? (pointer ? menu : menuItems(menu)[0]) : !pointer && (find(opener) ?? focusedBefore);
    if (target instanceof HTMLElement || target instanceof SVGElement) target.focus({ preventScroll: true });
  };
  new MutationObserver(update).observe(root.querySelector(".tools") ?? root, { childList: true });
}

/**
 * Moves the focus through an open menu with the up and down arrow keys. They pass over a field without changing it.
 * @param {KeyboardEvent} event
 */
function navigateMenu(event) {
  const { target, key, altKey } = event;
  // Alt+Down opens a field's list, and the list of shortcuts may need scrolling.
  const menu = target instanceof HTMLElement && !altKey && !target.matches("dl") && target.closest(".menu");
  if (!menu || !/^Arrow(Up|Down)$/.test(key)) return;
  event.preventDefault();
  const items = menuItems(menu);
  const index = items.indexOf(target);
  const next = items.at(key === "ArrowUp" ? Math.max(index, 0) - 1 : (index + 1) % items.length);
  if (next instanceof HTMLElement) next.focus();
}

/**
 * Lets a finger that has rested on the scene draw a line in any direction. Otherwise, a vertical drag scrolls the page.
 * @param {HTMLElement} root
 */
function holdToDraw(root) {
  let pressedAt = 0;
  root.addEventListener("touchstart", ({ timeStamp }) => (pressedAt = timeStamp), { passive: true });
  root.addEventListener(
    "touchmove",
    (event) => {
      const isOnScene = event.target instanceof SVGElement && event.target.closest("[data-phase=free], [data-phase=mission]");
      // Once the page scrolls, the events can no longer be canceled.
      if (isOnScene && event.cancelable && event.timeStamp - pressedAt > HOLD_TIME) event.preventDefault();
    },
    { passive: false },
  );
}

/**
 * Stops the clock while the reader presses on the scene, or moves the mouse onto a message, so that the message can be hit.
 * @param {HTMLElement} root
 * @param {(command: string) => void} send
 */
function stopWhileAiming(root, send) {
  let isPressing = false;
  let timer = 0;
  /** @param {EventTarget | null} target */
  const isOnScene = (target) =>
    target instanceof Element && root.contains(target) && target.closest(".picture svg") !== null && !target.closest("foreignObject");
  /** @param {number} delay */
  const resumeAfter = (delay) => {
    clearTimeout(timer);
    timer = setTimeout(() => isPressing || send("aim false"), delay);
  };
  addEventListener("pointerdown", ({ target }) => {
    if (isPressing) send("aim false");
    isPressing = isOnScene(target);
    if (isPressing) send("aim true");
  });
  for (const kind of ["pointerup", "pointercancel"]) {
    addEventListener(kind, () => {
      if (isPressing) resumeAfter(AIM_GRACE);
      isPressing = false;
    });
  }
  root.addEventListener("pointermove", ({ target, pointerType }) => {
    if (pointerType !== "mouse" || !(target instanceof Element && target.closest(".message.moving[data-do]"))) return;
    send("aim true");
    resumeAfter(HOVER_TIME);
  });
}

/**
 * Stops the clock while the slider has the keyboard focus, because screen readers would announce each of its values.
 * @param {HTMLElement} root
 * @param {(command: string) => void} send
 */
function stopOnSlider(root, send) {
  for (const kind of ["focusin", "focusout"]) {
    root.addEventListener(kind, ({ target }) => {
      if (target instanceof Element && target.matches("[data-do=seek]")) send(`aim ${target.matches(":focus-visible")}`);
    });
  }
}

/**
 * Marks the page while a text box in the scene has the focus, so that typing doesn't scroll it; see demo.css.
 * @param {HTMLElement} root
 */
function markTyping(root) {
  for (const kind of ["focusin", "focusout"]) {
    root.addEventListener(kind, ({ target }) => {
      if (target instanceof HTMLTextAreaElement) document.documentElement.classList.toggle("demo-typing", kind === "focusin");
    });
  }
}

/**
 * Starts the pointer's features in a player. Editors have no menus.
 * @param {Element} figure
 */
// eslint-disable-next-line no-unused-vars -- called by take-over.js
function operateControls(figure) {
  const root = figure.querySelector(".demo-shell.player");
  if (!(root instanceof HTMLElement)) return;
  /** @param {string} detail */
  const send = (detail) => root.dispatchEvent(new CustomEvent("command", { detail }));
  addEventListener("pointerdown", ({ target }) => {
    // A control closes the menu through its own command.
    const isControl = target instanceof Element && root.contains(target) && target.closest(".menu, [data-do]");
    if (root.querySelector(".menu") && !isControl) send("deselect");
  });
  stopWhileAiming(root, send);
  stopOnSlider(root, send);
  root.addEventListener("keydown", navigateMenu);
  root.addEventListener("keydown", ({ key, target }) => {
    // Elsewhere, a field keeps all of its keys.
    if (key === "Escape" && target instanceof Element && target.matches(".menu :is(select, input)")) send("deselect");
  });
  followMenu(root);
  holdToDraw(root);
  markTyping(root);
}
