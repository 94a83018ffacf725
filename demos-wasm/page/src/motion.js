// Moves the tokens of a drawing continuously. The engine only says where each token is, and in `data-from` where a new one came from.

/** A token that moves farther than this between two frames has jumped, and slides instead. In drawing units. */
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
 * Animates the tokens in a live figure whenever the player changes a drawing.
 * @param {Element} figure
 */
// eslint-disable-next-line no-unused-vars -- called by take-over.js
function animateTokens(figure) {
  /** @type {WeakMap<Element, number[]>} */
  const positions = new WeakMap();
  const reducedMotion = matchMedia("(prefers-reduced-motion: reduce)");
  /** @type {string | null | undefined} */
  let viewBox;
  /** @param {boolean} isAnimated */
  const update = (isAnimated) => {
    // The wide and the narrow arrangement have unrelated coordinates, so no token slides from one into the other.
    const previous = viewBox;
    viewBox = figure.querySelector(".demo-drawing")?.getAttribute("viewBox");
    for (const token of figure.querySelectorAll(MOVABLE)) {
      const [last, now] = [positions.get(token), tokenPosition(token.getAttribute("transform")) ?? [0, 0]];
      positions.set(token, now);
      if (viewBox !== previous) token.getAnimations().forEach((animation) => animation.cancel());
      if (viewBox !== previous || !isAnimated) continue;
      const from = last ?? tokenPosition(token.getAttribute("data-from"));
      if (!from) {
        token.animate([{ offset: 0, opacity: 0 }], 300);
        continue;
      }
      const [x, y] = [from[0] - now[0], from[1] - now[1]];
      // Adding to a slide that is still running keeps the path continuous.
      if (Math.hypot(x, y) > TOKEN_JUMP)
        token.animate({ translate: [`${x}px ${y}px`, "0px 0px"] }, { duration: 450, easing: "ease-out", composite: "add" });
    }
  };
  update(false);
  // Pausing freezes the picture, so no token may be left halfway to its place.
  figure.addEventListener("click", ({ target }) => {
    if (!(target instanceof Element) || !target.closest("[data-do=play]")) return;
    for (const token of figure.querySelectorAll(MOVABLE)) token.getAnimations().forEach((animation) => animation.finish());
  });
  new MutationObserver(() => update(!reducedMotion.matches)).observe(figure, {
    subtree: true,
    childList: true,
    attributeFilter: ["transform"],
  });
}
