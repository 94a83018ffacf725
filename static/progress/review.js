// On a track's index, offers the questions and missions that are still open, a few at a time.
/* global bookProgress */

const OFFERS_MAX = 5;

/**
 * Shows what was missed first, and then missions and questions in turn.
 * @param {HTMLElement} list
 * @param {ReaderProgress} data
 * @param {(data: ReaderProgress, item: HTMLElement) => SlotValue} markOf
 * @param {(data: ReaderProgress, page?: string) => boolean} hasBegun
 */
function showReview(list, data, markOf, hasBegun) {
  const items = [...list.querySelectorAll("li")];
  const state = (/** @type {HTMLElement} */ item) => {
    const { name = "", demo } = item.dataset;
    return demo ? data.missions[demo]?.split(" ").includes(name) && "right" : markOf(data, item);
  };
  const left = items.filter((item) => state(item) !== "right" && hasBegun(data, item.dataset.page));
  // The first of each module, then the second of each, and so on.
  const turn = (/** @type {HTMLLIElement} */ item) =>
    left.filter(({ dataset }) => dataset.page === item.dataset.page && !dataset.demo === !item.dataset.demo).indexOf(item);
  const open = [...left].sort((one, other) => turn(one) - turn(other));
  const missed = open.filter((item) => state(item) === "wrong");
  const rest = [true, false].map((isMission) => open.filter((item) => !missed.includes(item) && Boolean(item.dataset.demo) === isMission));
  const mixed = [...missed, ...open.flatMap((_, at) => rest.map((kind) => kind[at]).filter(Boolean))];
  const offered = new Set(mixed.slice(0, OFFERS_MAX));
  for (const item of items) item.hidden = !offered.has(item);
  list.hidden = !open.length;
}

Object.assign(bookProgress, { showReview });
