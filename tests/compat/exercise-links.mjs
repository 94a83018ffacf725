// Checks that the exercise links of a release still decode, and that their runs end with the released verdicts.
//
// Usage: node exercise-links.mjs SITE FIXTURES    (any built site that has an exercise, and `fixtures/RELEASE`)

import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { runInThisContext } from "node:vm";

const [site, fixtures] = process.argv.slice(2);
const read = (/** @type {string[]} */ ...path) => readFileSync(join(...path), "utf8");

/** Returns a function that creates a `Checker` from the modules that the site gives its readers. */
function loadRuntime() {
  const assets = join(site, "assets");
  const script = readdirSync(assets).find((name) => /^exercise-runtime\b.*\.js$/.test(name));
  assert.ok(script, `${site} has no exercise runtime`);
  const { files, Checker } = runInThisContext(`${read(assets, script)};exerciseRuntime`);
  const [simulator, interpreter] = [files.simulator, files.interpreter].map(
    ({ wasm }) => new WebAssembly.Module(readFileSync(join(assets, wasm))),
  );
  return () => new Checker({ simulator, interpreter });
}

// The editor's script defines the limit on the length of code.
const { linkPrefix, decodeLink } = runInThisContext(
  `(CODE_LENGTH_MAX) => { ${read(import.meta.dirname, "../../static/exercise-link.js")}; return { linkPrefix, decodeLink }; }`,
)(100_000);

const newChecker = loadRuntime();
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
  console.log(`ok   the link to ${name}`);
}
