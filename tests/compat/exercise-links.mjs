// Checks that the exercise links of a release still decode, and that their runs end with the released verdicts.
//
// Usage: node exercise-links.mjs SITE FIXTURES    (any built site that has an exercise, and `fixtures/RELEASE`)

import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { runInThisContext } from "node:vm";
import { loadRuntime } from "../exercises/runtime.mjs";

const [site, fixtures] = process.argv.slice(2);
const read = (/** @type {string[]} */ ...path) => readFileSync(join(...path), "utf8");

// The editor's script defines the limit on the length of code.
const { linkPrefix, decodeLink } = runInThisContext(
  `(CODE_LENGTH_MAX) => { ${read(import.meta.dirname, "../../static/exercise-link.js")}; return { linkPrefix, decodeLink }; }`,
)(100_000);

const newChecker = loadRuntime(site, { engine: "native" });
const links = JSON.parse(read(fixtures, "exercise-links.json"));
assert.deepEqual([...new Set(links.map(({ exercise }) => exercise))], readdirSync(join(fixtures, "exercises")).sort());
for (const { exercise, solution, fragment, code, run, message } of links) {
  const [name, prefix] = [`${exercise}/${solution}`, linkPrefix(exercise)];
  assert.ok(fragment.startsWith(prefix), `the link to ${name} is no longer recognized`);
  const shared = await decodeLink(fragment.slice(prefix.length));
  assert.deepEqual({ code: shared?.code, run: shared?.run }, { code, run }, `the link to ${name} no longer decodes`);

  const checker = newChecker();
  assert.equal(await checker.load(code, read(fixtures, "exercises", exercise, "model.js")), undefined, `${name} no longer loads`);
  // A link's run starts with the version of its model, which the checker doesn't take.
  const outcome = await checker.replay(run.slice(run.indexOf(":") + 1));
  assert.equal(outcome.message, message, `the link to ${name} had the verdict: ${message}\nNow it has: ${outcome.message}`);
  const edited = checker.replay(run.slice(run.indexOf(":") + 1).replace(/;fp=\w{8}/, ";fp=00000000"));
  assert.equal(edited.status, "error", `the link to ${name} replays with another run's fingerprint`);
  console.log(`ok   the link to ${name}`);
}
