// Makes a reader's progress follow the author's edits.
/* global bookProgress, pairItems */
/* eslint no-unused-vars: ["error", { "varsIgnorePattern": "^(mergePage)$" }] -- used by the other parts */

const { outlines, pageRecord, locateSlot, newSlot } = bookProgress;

/** @param {string} slot */
const isIdSlot = (slot) => slot.startsWith("#");

/**
 * Stores a value, unless the slot has a better one.
 * @param {[Record<string, SlotValue>, string]} location
 * @param {SlotValue} value
 */
function keepBetter([values, key], value) {
  if (value !== undefined && values[key] !== "right" && values[key] !== true) values[key] = value;
}

/** @param {PageRecord} page */
const valuesOf = ({ marks, tasks }) => Object.entries({ ...marks, ...tasks });

/**
 * Gives the mark and the wordings of a slot to a question that has an ID.
 * @param {ReaderProgress} data
 * @param {PageRecord} page
 * @param {string} slot
 * @param {string} idSlot
 */
function moveToId(data, page, slot, idSlot) {
  keepBetter(locateSlot(data, page, idSlot), page.marks[slot]);
  delete page.marks[slot];
  for (const fingerprint in page.slots) if (page.slots[fingerprint] === slot) page.slots[fingerprint] = idSlot;
}

/**
 * Records the slot of each item, and returns the slots by the items' names.
 * @param {ReaderProgress} data
 * @param {PageRecord} page
 * @param {Items} items
 * @param {(name: string) => string | false | undefined} [suggest] the slot for an item that is not recognized
 */
function assignSlots(data, page, items, suggest) {
  const isFirstVisit = !Object.keys(page.slots).length;
  const slots = pairItems(items, page.slots);
  for (const [fingerprint, name] of Object.entries(items)) {
    let slot = slots.get(name);
    if (isIdSlot(name) && slot && !isIdSlot(slot)) moveToId(data, page, slot, name);
    if (isIdSlot(name) || isFirstVisit) slot = name;

    const own = newSlot(name, fingerprint);
    // The reader may have answered before this script arrived.
    if (!page.slots[fingerprint] && (own in page.marks || own in page.tasks)) slot = own;
    slot ??= [suggest?.(name), own].find((free) => free && ![...slots.values()].includes(free)) || `${own}-2`;
    slots.set(name, (page.slots[fingerprint] = slot));
  }
  return slots;
}

/**
 * Adds another record of a page, from its former URL or from a file, and keeps the better of two values.
 * @param {ReaderProgress} data
 * @param {PageRecord} page
 * @param {PageRecord} other
 */
function mergePage(data, page, other) {
  const hasOnlyPositions = !Object.keys(page.slots).length || !Object.keys(other.slots).length;
  const slots = assignSlots(data, page, other.slots);
  page.done ||= other.done;
  for (const [name, value] of valuesOf(other)) {
    const slot = slots.get(name) ?? (hasOnlyPositions && name);
    if (!slot) continue;
    keepBetter(locateSlot(data, page, slot), value);
    page.copied = page.copied.filter((copied) => copied !== slot);
    if (other.copied.includes(name)) page.copied.push(slot);
  }
}

/**
 * Copies a page's progress from its former key, once. The old record stays, for other versions of the site.
 * @param {ReaderProgress} data
 * @param {string} former
 * @param {string} key
 */
function followRename(data, former, key) {
  for (const place of [data.last, ...Object.values(data.exercises)]) if (place?.page === former) place.page = key;
  const old = data.pages[former];
  if (!old || old.renamed) return;
  // The page has its earlier name again, under which the record is outdated.
  if (data.pages[key]?.renamed === former) delete data.pages[key];
  const page = pageRecord(data, key);
  // If both keys have marks, two pages may have been joined, and positions alone can't tell their items apart.
  const isDoubtful = valuesOf(page).length && !(Object.keys(old.slots).length && Object.keys(page.slots).length);
  mergePage(data, page, isDoubtful ? { ...old, marks: {}, tasks: {}, slots: {} } : old);
  old.renamed = key;
}

/**
 * Whether a slot belongs to an item that the page still has.
 * @param {PageRecord} page
 * @param {string} slot
 */
const isInUse = (page, slot) => [...(page.current?.values() ?? [])].includes(slot);

/**
 * Copies the values of the items that have moved from `source` to `page`, once.
 * @param {ReaderProgress} data
 * @param {PageRecord} source
 * @param {PageRecord} page
 */
function followMoves(data, source, page) {
  const items = Object.entries(page.slots).filter(([, slot]) => isInUse(page, slot));
  const gone = Object.entries(source.slots).filter(([, slot]) => !isInUse(source, slot));
  for (const [slot, former] of pairItems(Object.fromEntries(items), Object.fromEntries(gone))) {
    const [values, key] = locateSlot(data, source, former);
    if (values[key] === undefined || source.copied.includes(former)) continue;
    keepBetter(locateSlot(data, page, slot), values[key]);
    source.copied.push(former);
  }
}

/**
 * Updates stored progress to this version of the site.
 * @param {ReaderProgress} data
 */
function followEdits(data) {
  for (const { page, aliases = [] } of outlines) for (const alias of aliases) followRename(data, alias, page);

  for (const { page: key, items, translated, unaligned = [] } of outlines) {
    if (!items) continue;
    const page = pageRecord(data, key);
    // Marks without fingerprints may be from any language.
    const hasOnlyPositions = valuesOf(page).length > 0 && !Object.keys(page.slots).length;
    const slots = assignSlots(data, page, items);
    const counterpart = (/** @type {string} */ name) => (hasOnlyPositions ? name : !unaligned.includes(name) && slots.get(name));
    page.current = translated ? assignSlots(data, page, translated, counterpart) : slots;
  }

  for (const { page, sources = [] } of outlines) {
    for (const source of sources) followMoves(data, pageRecord(data, source), pageRecord(data, page));
  }

  // `data-was` names the position of a question that could not be recognized.
  for (const { dataset } of /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll("[data-id][data-was]"))) {
    const [, key, slot] = /(.*)#(.*)/.exec(dataset.was ?? "") ?? [];
    const page = data.pages[key];
    if (!page?.marks[slot] || isInUse(page, slot) || page.copied.includes(slot)) continue;
    const mayBeAnother = Object.values(page.slots).includes(slot) && data.answers[dataset.id ?? ""];
    if (!mayBeAnother) moveToId(data, page, slot, `#${dataset.id}`);
  }
  return data;
}

bookProgress.followEdits = followEdits;
