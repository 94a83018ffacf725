// Decides which questions and tasks of two versions of a page are the same. Both are called items.
//
// The build gives each item a fingerprint: three hashes, and then its first words. See `markdown/structure/fingerprints.rs`.
/* eslint no-unused-vars: ["error", { "varsIgnorePattern": "^(pairItems)$" }] -- used by the other parts */

/** @typedef {Record<string, string>} Items a name for each fingerprint. Several wordings of an item may have one name */

const [TEXT, ANSWER, PLACE, FIRST_WORD] = [0, 1, 2, 3];

/** The hashes that must be equal, strictest first. Without `TEXT`, the words must be similar. */
const MATCHING_RULES = [[TEXT, ANSWER, PLACE], [TEXT, ANSWER], [TEXT], [ANSWER, PLACE], [ANSWER]];

/**
 * Returns a word, and its forms without one letter. Two words that share a form differ by a typo at most.
 * @param {string} word
 */
function spellings(word) {
  return word.length < 4 ? [word] : [word, ...[...word].map((_, at) => word.slice(0, at) + word.slice(at + 1))];
}

/**
 * Returns the share of the letters of `words` that are in words that `others` has too.
 * @param {string[]} words
 * @param {string[]} others
 */
function sharedPart(words, others) {
  const known = new Set(others.flatMap(spellings));
  return words.filter((word) => spellings(word).some((form) => known.has(form))).join("").length / words.join("").length;
}

/**
 * Whether one text is nearly contained in the other, and is at least half of it. Adding or removing words rarely changes
 * the meaning, but replacing one does, as from "Crash the leader" to "Crash the follower".
 * @param {string[]} one the parts of a fingerprint
 * @param {string[]} other
 */
function isReworded(one, other) {
  const [words, others] = [one, other].map((parts) => parts.slice(FIRST_WORD));
  const shares = [sharedPart(words, others), sharedPart(others, words)];
  // A task has no answer to confirm the match.
  return Math.max(...shares) >= (one[ANSWER].startsWith("t") ? 0.85 : 0.75) && Math.min(...shares) >= 0.5;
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
