// Checks the released flags, exit codes and JSON fields of `check.mjs` and the grader, on an author's series.
//
// Usage: node exercise-commands.mjs SITE SITE_GEN    (SITE is any built site that has an exercise)

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { join, resolve } from "node:path";
import { test } from "node:test";
import { OMITS_BOA } from "../exercises/runtime.mjs";

const [site, program] = process.argv.slice(2).map((path) => resolve(path));

/**
 * Runs `site-gen grade`, or a script on the site, from the folder of the series.
 * @param {string} script
 * @param {string} line the other arguments
 */
function run(script, line) {
  const options = /** @type {const} */ ({ cwd: join(import.meta.dirname, "fixtures/bbd4cd05/queue"), encoding: "utf8" });
  if (script === "grade") return spawnSync(program, [script, ...line.split(" ")], options);
  return spawnSync(process.execPath, [join(import.meta.dirname, "../exercises", script), site, ...line.split(" ")], options);
}

for (const [script, line, code] of /** @type {const} */ ([
  ["check.mjs", "--engine native 1-push 2-pop", 0],
  ["check.mjs", "--engine both --sample --seed 7 --jobs 1 1-push", 0],
  ["check.mjs", "--engine boa 1-push 1-push/starter.js", 1],
  ["check.mjs", "--engine no-such-engine 1-push", 2],
  ["grade", "2-pop no-such-folder", 2],
])) {
  const needsBoa = /--engine (boa|both)/.test(line);
  test(`${script} ${line} exits with ${code}`, { skip: needsBoa && OMITS_BOA }, () => {
    const { status, stdout, stderr } = run(script, line);
    assert.equal(status, code, stdout + stderr);
  });
}

test("the grader reports each solution and test", { skip: OMITS_BOA }, () => {
  const { status, stdout, stderr } = run("grade", "2-pop submissions --seed 7 --tests private.js --jobs 1 --timeout 600");
  assert.equal(status, 0, stderr);
  const { seed, solutions } = JSON.parse(stdout);
  assert.equal(seed, 7);
  assert.deepEqual(
    solutions.map(({ file, status, passed, line }) => [file, status, passed, line ?? null]),
    [
      ["ann.js", "passed", 5, null],
      ["ben.js", "failed", 4, null],
      ["cara.js", "error", 0, 2],
    ],
  );
  const [failed, last] = solutions[1].tests.slice(-2);
  assert.deepEqual([failed.name, failed.status], ["A restart between two requests", "failed"]);
  assert.deepEqual([last.name, last.status, last.schedules], ["Private", "passed", 3]);
  for (const { message } of [solutions[1], failed]) assert.match(message, /Jobs leave in order/);
});
