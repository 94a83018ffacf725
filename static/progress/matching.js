// Decides which questions and tasks of two versions of a page are the same. Both are called items.
//
// The build gives each item a fingerprint: three hashes, and then its words. See `markdown/structure/fingerprints.rs`.
/* eslint no-unused-vars: ["error", { "varsIgnorePattern": "^(pairItems)$" }] -- used by the other parts */

/** @typedef {Record<string, string>} Items a name for each fingerprint. Several wordings of an item may have one name */

const [TEXT, ANSWER, PLACE, FIRST_WORD] = [0, 1, 2, 3];

/** The hashes that must be equal, strictest first. Without `TEXT`, the words must be similar. */
const MATCHING_RULES = [[TEXT, ANSWER, PLACE], [TEXT, ANSWER], [TEXT], [ANSWER, PLACE], [ANSWER]];

/** The English words that a rewording may replace. */
const FILLER = /^(an?|the|is|are|was|were|be|do|does|did|has|have|had|it|its|s|this|that|of|you|your|who|which|what)$/;

/** The English words that make a second task out of the first. */
const REPETITION = /^(again|twice|another)$/;

/**
 * Returns a word, and its forms without one letter after the first. Two words that share a form differ by a typo at most.
 * @param {string} word
 */
function spellings(word) {
  const start = word.startsWith("=") ? 2 : 1;
  const shortened = [...word].map((_, at) => word.slice(0, at) + word.slice(at + 1)).slice(start);
  return shortened.length < 3 ? [word] : [word, ...shortened];
}

/**
 * Whether `longer` has all of `words` in the same order, apart from typos, and only a few others.
 * @param {string[]} words
 * @param {string[]} longer
 */
function isExtendedBy(words, longer) {
  let found = 0;
  for (const word of longer) {
    const forms = spellings(word);
    if (found < words.length && spellings(words[found]).some((form) => forms.includes(form))) found++;
    else if (REPETITION.test(word)) return false;
  }
  const count = words.filter((word) => !word.startsWith("=")).length;
  return count > 0 && found === words.length && longer.length - found <= Math.max(1, count / 3);
}

/**
 * Whether two texts differ only by typos, hyphens, and by words that were added or else removed. Replacing a word can change the
 * meaning, as from "Crash the leader" to "Crash the follower", even if the answer stays the same.
 * @param {string[]} one the parts of a fingerprint
 * @param {string[]} other
 */
function isReworded(one, other) {
  const [words, others] = [one, other].map((parts) => parts.slice(FIRST_WORD).filter((word) => !FILLER.test(word)));
  const isRespaced = words.length > 0 && words.join("") === others.join("");
  return isRespaced || isExtendedBy(words, others) || isExtendedBy(others, words);
}

/**
 * Maps the names of `items` to those of the same items in `known`. An item with several equally good matches gets none.
 * @param {Items} items
 * @param {Items} known
 */
function pairItems(items, known) {
  /** @type {Map<string, string>} */
  const pairs = new Map();
  const taken = new Set();
  const pair = (/** @type {string} */ name, /** @type {string} */ match) => {
    if (!match || pairs.has(name) || taken.has(match)) return;
    pairs.set(name, match);
    taken.add(match);
  };
  for (const fingerprint in items) pair(items[fingerprint], known[fingerprint]);

  for (const hashes of MATCHING_RULES) {
    const candidates = [];
    for (const [fingerprint, name] of Object.entries(items).filter(([, name]) => !pairs.has(name))) {
      for (const [former, match] of Object.entries(known).filter(([, match]) => !taken.has(match))) {
        const [one, other] = [fingerprint.split(" "), former.split(" ")];
        const isEqual = hashes.every((hash) => one[hash] === other[hash]);
        if (isEqual && (hashes.includes(TEXT) || isReworded(one, other))) candidates.push([name, match]);
      }
    }
    for (const [name, match] of candidates) {
      if (candidates.every((rival) => (rival[0] === name) === (rival[1] === match))) pair(name, match);
    }
  }
  return pairs;
}
