// What the command-line scripts need to run an exercise.

import { readFileSync } from "node:fs";
import { join } from "node:path";

export { loadRuntime } from "../../site-gen/grader/runtime.mjs";

/** Whether the tests' sites are built without Boa, as in the landing tier. */
export const OMITS_BOA = process.env.SITE_GEN_TEST_NO_INTERPRETER === "1";

/** The simulator uses 20 bits of a search's seed. */
export const SEED_MAX = 2 ** 20 - 1;

/**
 * Returns the text of an exercise's `model.js`, in which each line `import "FILE";` is replaced by that file.
 * @param {string} folder
 */
export function readModel(folder) {
  const read = (/** @type {string} */ name) => readFileSync(join(folder, name), "utf8").replace(/^\ufeff/, "");
  return read("model.js").replace(/^import "([^"]+)";[ \t\r]*$/gm, (_, name) => read(name).trimEnd());
}
