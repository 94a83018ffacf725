// Animates a drawing in real time. Only messages, and new tokens that have an origin, travel. Any other token appears in
// place, and changes its place in the same frame as its lines. The contents of a scrolling area move together.

/** A message that moves farther than this between two frames has jumped, and slides instead. In drawing units. */
const TOKEN_JUMP = 16;
/** The engine moves the messages of free play itself. */
const MOVABLE = ".demo-drawing g[transform][data-key]:not(.moving)";

/**
 * Reads a position such as `translate(12 34)` or `12 34`.
 * @param {string | null} text
 * @returns {number[] | undefined}
 */
function tokenPosition(text) {
  return text?.match(/-?\d+/g)?.map(Number);
}

/**
 * Slides an element to its place from this offset. Adding to a slide that is still running keeps the path continuous.
 * @param {Element} element
 * @param {number[]} offset
 */
function slideFrom(element, [x, y]) {
  element.animate({ translate: [`${x}px ${y}px`, "0px 0px"] }, { duration: 450, easing: "ease-out", composite: "add" });
}

/**
 * Slides every shape that is inside a scrolling area. A shape that would start outside it stays hidden for most of its way.
 * @param {SVGGraphicsElement} area
 * @param {number[]} offset
 */
function scrollContents(area, offset) {
  const { x, y, width, height } = area.getBBox();
  /** @type {Iterable<SVGGraphicsElement>} */
  const shapes = area.ownerSVGElement?.querySelectorAll(":scope > :is([aria-hidden], .tokens) > :not([data-scroll])") ?? [];
  for (const { shape, box } of [...shapes].map((shape) => ({ shape, box: shape.getBBox() }))) {
    const at = tokenPosition(shape.getAttribute("transform")) ?? [0, 0];
    /** @param {number[]} shift */
    const isInside = ([dx, dy]) => {
      const [left, top] = [box.x + at[0] + dx - x, box.y + at[1] + dy - y];
      return left >= 0 && top >= 0 && left + box.width <= width && top + box.height <= height;
    };
    if (!isInside([0, 0])) continue;
    slideFrom(shape, offset);
    if (!isInside(offset))
      shape.animate(
        [0, 0.5].map((offset) => ({ offset, opacity: 0 })),
        450,
      );
  }
}

/**
 * Animates the tokens in a live figure whenever the player changes a drawing.
 * @param {Element} figure
 */
// eslint-disable-next-line no-unused-vars -- called by take-over.js
function animateTokens(figure) {
  /** @type {WeakMap<Element, number[]>} */
  const positions = new WeakMap();
  const reducedMotion = matchMedia("(prefers-reduced-motion: reduce)");
  const finish = () => {
    for (const drawing of figure.querySelectorAll(".demo-drawing"))
      for (const animation of drawing.getAnimations({ subtree: true })) animation.cancel();
  };
  /** @type {string | null | undefined} */
  let viewBox;
  const update = () => {
    // The wide and the narrow arrangement have unrelated coordinates, so nothing slides from one into the other.
    const previous = viewBox;
    viewBox = figure.querySelector(".demo-drawing")?.getAttribute("viewBox");
    if (previous && viewBox !== previous) finish();
    /** @type {NodeListOf<SVGGraphicsElement>} */
    const elements = figure.querySelectorAll(`${MOVABLE}, .demo-drawing [data-scroll]`);
    for (const element of elements) {
      const { scroll, from: source } = element.dataset;
      const [last, now] = [positions.get(element), tokenPosition(scroll ?? element.getAttribute("transform")) ?? [0, 0]];
      positions.set(element, now);
      if (viewBox !== previous || reducedMotion.matches) continue;
      const isMessage = element.matches(".message");
      const offset = (last ?? tokenPosition(source ?? null))?.map((from, axis) => from - now[axis]);
      // A new token is visible from its first frame, so that no line points at a hole.
      if (!offset) element.animate([{ offset: 0, opacity: 0.4 }], 200);
      // Scrolling comes last, so that it overrides the appearance of new tokens.
      else if (scroll && offset.some(Boolean)) queueMicrotask(() => scrollContents(element, offset));
      else if ((isMessage || !last) && Math.hypot(...offset) > TOKEN_JUMP) slideFrom(element, offset);
    }
  };
  update();
  // Pausing freezes the picture, so nothing may be left halfway to its place.
  figure.addEventListener("click", ({ target }) => {
    if (target instanceof Element && target.closest("[data-do=play]")) finish();
  });
  // Most frames of free play only move messages and strips, which needs no search for tokens.
  const observer = new MutationObserver((changes) => {
    if (!changes.every(({ target }) => target instanceof Element && target.closest(".moving, .scrolled"))) update();
  });
  observer.observe(figure, { subtree: true, childList: true, attributeFilter: ["transform"] });
}
