// Runs the book's progress script on a progress file, in a minimal document, and prints the results as JSON.
//
// Usage: node progress.mjs STATIC FILE [STORAGE]    (a progress file, and `localStorage` with the same progress, as JSON)

import { readFileSync } from "node:fs";
import { join } from "node:path";
import process from "node:process";
import { runInNewContext } from "node:vm";

const [folder, fileName, storageName] = process.argv.slice(2);
const read = (/** @type {string} */ name) => readFileSync(join(folder, `${name}.js`), "utf8");
const script = ["progress/store", "progress", "progress/matching", "progress/edits", "progress/file"].map(read).join("\n");
const file = readFileSync(fileName, "utf8");
const { book, pages, missions, last, answers, exercises } = JSON.parse(file);
const key = `progress:${book}`;

/**
 * Opens a page with one figure per demo.
 * @param {Record<string, string>} storage the contents of `localStorage`
 */
function open(storage) {
  const figures = Object.keys(missions).map((demo) => ({ dataset: { demo, solved: "" } }));
  const page = {
    bookSay: String,
    URL,
    location: new URL("file:///index.html"),
    addEventListener() {},
    localStorage: {
      getItem: (/** @type {string} */ name) => storage[name] ?? null,
      setItem: (/** @type {string} */ name, /** @type {string} */ value) => (storage[name] = value),
    },
    document: {
      documentElement: { dataset: { book } },
      body: { dataset: { page: "index.html" } },
      currentScript: { src: "file:///assets/progress.js" },
      addEventListener() {},
      querySelectorAll: (/** @type {string} */ selector) => (selector.startsWith("figure[data-demo]") ? figures : []),
      getElementById: () => null,
      createElement: () => ({}),
      head: { append() {} },
    },
  };
  return { store: runInNewContext(`${script}\nbookProgress`, page), figures };
}

/** @type {Record<string, string>} */
const storage = {};
await open(storage).store.actions.import({ dataset: {} }, "file:///", new File([file], "progress.json"));
const stored = (/** @type {string} */ part) => JSON.parse(storage[`${part}:${book}`]);
const imported = { ...stored("progress"), answers: stored("answers"), exercises: stored("exercises") };

const asStorage = {
  [key]: JSON.stringify({ pages, missions, last }),
  [`answers:${book}`]: JSON.stringify(answers),
  [`exercises:${book}`]: JSON.stringify(exercises),
};
const { store, figures } = open(storageName ? JSON.parse(readFileSync(storageName, "utf8")) : asStorage);
const solved = Object.fromEntries(figures.map(({ dataset }) => [dataset.demo, dataset.solved]));
process.stdout.write(JSON.stringify({ imported, loaded: store.format(store.load()), solved }));
