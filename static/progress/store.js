// Reads and writes the reader's progress. `docs/template-reference.md` describes the format.
//
// A mark or a tick is stored in a slot. An item's slot is named after its position when the reader began the page, such
// as `quiz-2` or `_task-1`, and stays the same when the item moves. A question with an ID has the slot `#ID`.
//
// Each part that was added to the format has its own key, because a tab with an older script drops unknown fields.
/* eslint no-unused-vars: ["error", { "varsIgnorePattern": "^(bookProgress)$" }] -- used by the other scripts */

/**
 * @typedef {string | boolean | undefined} SlotValue `right`, `wrong`, `seen` (the answer was opened before an attempt), or whether a task is ticked
 *
 * @typedef {object} PageOutline what the build says about a page, in `render/page/outlines.rs`
 * @property {string} page its key
 * @property {string[]} [aliases] its former keys
 * @property {Items} [items] the position of each item, or `#ID`
 * @property {Items} [translated] the same for the translation that is shown
 * @property {string[]} [unaligned] the positions that are different items in the translation and the original
 * @property {string[]} [sources] the pages that items may have moved from
 */

/**
 * @typedef {object} PageRecord
 * @property {boolean} done
 * @property {Record<string, SlotValue>} marks
 * @property {Record<string, SlotValue>} tasks
 * @property {Items} slots the slot of each fingerprint that the reader's browser has seen
 * @property {string[]} copied the values that were copied to another page, as `SLOT=VALUE`
 * @property {string} [renamedTo] the key that the page was renamed to
 * @property {string} [title] its title in the navigation, when the reader's browser last saw its items
 * @property {Map<string, string>} [current] the slot of each position in this version of the page; not stored
 *
 * @typedef {object} ReaderProgress
 * @property {Record<string, PageRecord>} pages
 * @property {Record<string, string>} missions the IDs of each demo's solved missions, separated by spaces
 * @property {{ page: string, id: string, text: string } | null} last
 * @property {Record<string, SlotValue>} answers
 * @property {Record<string, SavedCode>} exercises
 * @property {boolean} [hasBegun] whether anything was stored; not stored
 * @property {boolean} [isOutdated] whether `edits.js` may find more of it for this page; not stored
 */

const bookProgress = (() => {
  const { entries, values } = Object;
  const book = String(document.documentElement.dataset.book);
  const elements = /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll("[data-progress-page]"));
  /** @type {PageOutline[]} */
  const outlines = [...elements].map(({ dataset }) => JSON.parse(dataset.progressPage ?? ""));

  /**
   * Returns the entries of stored data that pass a test.
   * @param {unknown} data
   * @param {(value: any) => boolean} isValid
   * @returns {Record<string, any>}
   */
  const pick = (data, isValid, keys = /^[\w-]{1,80}$/) => {
    const valid = entries(data && typeof data === "object" ? data : {}).filter(([key, value]) => keys.test(key) && isValid(value));
    // A key may be the name of something that every object has.
    return { __proto__: null, ...Object.fromEntries(valid) };
  };
  const text = (/** @type {unknown} */ value) => (typeof value === "string" ? value.slice(0, 1_000) : "");
  const isMark = (/** @type {unknown} */ value) => value === "right" || value === "wrong" || value === "seen";

  /**
   * Reads progress in the form of a file. Storage and files can hold anything, so only known fields are accepted.
   * @param {any} [file]
   * @returns {ReaderProgress}
   */
  const parse = (file) => {
    const pages = pick({ ...file?.pages, ...file?.fingerprints }, Boolean, /\.html$/);
    for (const key in pages) {
      const { done, marks, tasks } = file.pages?.[key] ?? {};
      const { slots, copied, renamedTo, title } = file.fingerprints?.[key] ?? {};
      pages[key] = {
        done: done === true,
        marks: pick(marks, isMark),
        tasks: pick(tasks, (value) => typeof value === "boolean"),
        slots: pick(slots, (slot) => /^#?[\w-]{1,80}$/.test(text(slot)), / /),
        copied: [copied].flat().filter(text),
        renamedTo: text(renamedTo),
        title: text(title) || undefined,
      };
    }
    const last = file?.last;
    return {
      pages,
      missions: pick(file?.missions, (ids) => typeof ids === "string" && /^[\w -]+$/.test(ids)),
      last: text(last?.page) ? { page: text(last.page), id: text(last.id), text: text(last.text).slice(0, 200) } : null,
      answers: pick(file?.answers, isMark),
      exercises: pick(file?.exercises, (exercise) => typeof exercise?.code === "string"),
    };
  };

  /**
   * Returns progress in the form of a file, without the pages that have none.
   * @param {ReaderProgress} data
   */
  const format = ({ pages: records, missions, last, answers, exercises }) => {
    /** @type {Record<string, object>[]} */
    const [pages, fingerprints] = [{}, {}];
    for (const [key, { done, marks, tasks, slots, copied, renamedTo, title }] of entries(records)) {
      if (done || values({ ...marks, ...tasks }).length) pages[key] = { done, marks, tasks };
      if (pages[key] || copied[0] || values(slots).some((slot) => answers[slot.slice(1)]))
        fingerprints[key] = { slots, copied, renamedTo, title };
    }
    return { pages, missions, last, answers, exercises, fingerprints };
  };

  /** @param {string} key */
  const readKey = (key) => {
    try {
      return JSON.parse(localStorage.getItem(key) ?? "");
    } catch {
      return null;
    }
  };

  /**
   * Stores all of some parts, or none, and returns whether it did.
   * @param {Record<string, unknown>} parts
   * @param {string} suffix what follows the name of a part in its key
   */
  const write = (parts, suffix) => {
    /** @type {[string, string | null][]} */
    const written = [];
    try {
      for (const part in parts) {
        const key = `${part}:${suffix}`;
        const old = localStorage.getItem(key);
        localStorage.setItem(key, JSON.stringify(parts[part]));
        written.unshift([key, old]);
      }
      return true;
    } catch {
      for (const [key, old] of written) old ? localStorage.setItem(key, old) : localStorage.removeItem(key);
      return false;
    }
  };

  /** @param {string} book */
  const read = (book) => {
    const [progress, answers, exercises, fingerprints] = ["progress", "answers", "exercises", "fingerprints"].map((part) =>
      readKey(`${part}:${book}`),
    );
    return { ...parse({ ...progress, answers, exercises, fingerprints }), hasBegun: Boolean(progress ?? answers ?? exercises) };
  };

  /**
   * Returns a page's record, which is added if it is missing.
   * @param {ReaderProgress} data
   * @param {string} key
   */
  const pageRecord = (data, key) => (data.pages[key] ??= { done: false, marks: {}, tasks: {}, slots: {}, copied: [] });

  /**
   * Returns the object that holds a slot's value, and the key in it.
   * @param {ReaderProgress} data
   * @param {PageRecord} page
   * @param {string} slot
   * @returns {[Record<string, SlotValue>, string]}
   */
  const locateSlot = (data, page, slot) =>
    slot[0] === "#" ? [data.answers, slot.slice(1)] : [slot[0] === "_" ? page.tasks : page.marks, slot];

  /**
   * Names the slot of an item that was added after the reader began the page, because its position may be another's slot.
   * @param {string} position
   * @param {string} fingerprint
   */
  const newSlot = (position, fingerprint) => [...position.split("-", 2), fingerprint.split(" ", 3).join("")].join("-");

  /**
   * Finds the slots of the items that are unchanged since the last visit. Anything else is left to `edits.js`.
   * @param {ReaderProgress} data
   */
  const findKnownSlots = (data) => {
    for (const { page: key, items, translated, unaligned, aliases, sources } of outlines) {
      data.isOutdated ||= data.hasBegun && Boolean(aliases || sources || document.querySelector("[data-id]"));
      if (!items) continue;
      const page = pageRecord(data, key);
      if (!values(page.slots).length && !unaligned) page.slots = { ...items, ...translated };
      const shown = entries(translated ?? items);
      page.current = new Map(shown.map(([fingerprint, name]) => [name, page.slots[fingerprint] ?? newSlot(name, fingerprint)]));
      data.isOutdated ||= new Set(shown.map(([fingerprint]) => page.slots[fingerprint]).filter(Boolean)).size < shown.length;
      // The finished module may be back at this URL.
      data.isOutdated ||= page.copied.includes("done=pending");
    }
    return data;
  };

  /** If storage is forbidden or full, progress lasts as long as the page. @type {ReaderProgress | undefined} */
  let memory;

  /**
   * Returns whether the progress was stored.
   * @param {ReaderProgress} data
   * @param {boolean} [withExercises] exercise.js writes the exercises, so they are saved here only on request
   */
  const save = (data, withExercises) => {
    const { answers, exercises, fingerprints, ...progress } = format(data);
    const isStored = write({ fingerprints, answers, progress, ...(withExercises && { exercises }) }, book);
    if (memory || !isStored) memory = data;
    return isStored;
  };

  /**
   * @param {boolean} [hasChangedElsewhere] whether another tab has stored progress, which a copy in memory would overwrite
   * @returns {ReaderProgress}
   */
  const load = (hasChangedElsewhere) => {
    if (hasChangedElsewhere) memory = undefined;
    return store.followEdits(memory ?? read(book));
  };

  // `edits.js` replaces `followEdits`, and the other scripts in this folder add their functions.
  const store = {
    book,
    outlines,
    parse,
    format,
    readKey,
    write,
    read,
    pageRecord,
    locateSlot,
    newSlot,
    load,
    save,
    followEdits: findKnownSlots,
    /** The title of each page in the navigation. @type {Map<string, string>} */
    titles: new Map(),
  };
  return store;
})();
