// Times the grader on a generated class for the last stage of Build Raft.
//
// Usage: node tests/bench/grader.mjs SITE_GEN [STUDENTS [GRADER_OPTIONS...]]    (the default is 30 students)

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdtempDisposableSync, readFileSync, writeFileSync } from "node:fs";
import { cpus, tmpdir } from "node:os";
import { join } from "node:path";
import { bugs } from "../../exercises/build-raft/tests/bugs.mjs";

const COURSE = join(import.meta.dirname, "../../exercises/build-raft");
const CORRECT = ["6-read/solution", "tests/etcd-style", "tests/pipelined", "tests/skip-terms", "tests/step-back"].map((name) =>
  readFileSync(join(COURSE, `${name}.js`), "utf8"),
);
const WRONG = bugs
  .filter(({ stage, isKept }) => stage === 6 || isKept)
  .map(({ edits }) => edits.reduce((code, [from, to]) => code.replace(from, () => to), CORRECT[0]));

/** The CPU time of the whole machine, in seconds. The grader kills its browsers, so the system doesn't add their time to its own. */
const busySeconds = () => cpus().reduce((sum, { times }) => sum + times.user + times.nice + times.sys, 0) / 1000;

const [program, students = "30", ...options] = process.argv.slice(2);
assert.ok(program && Number(students) >= 1, "Usage: node grader.mjs SITE_GEN [STUDENTS [GRADER_OPTIONS...]]");
using scratch = mkdtempDisposableSync(join(tmpdir(), "class-"));
const folder = scratch.path;
for (let index = 0; index < Number(students); index++) {
  // Every third student has a bug.
  const [expected, code] =
    index % 3 === 2 ? ["failed", WRONG[Math.floor((index * WRONG.length) / students)]] : ["passed", CORRECT[index % CORRECT.length]];
  writeFileSync(join(folder, `${index}-${expected}.js`), code);
}
const [start, busy] = [performance.now(), busySeconds()];
const command = ["grade", join(COURSE, "6-read"), folder, "--engine", "chromium", ...options];
const { engine, solutions } = JSON.parse(execFileSync(program, command, { maxBuffer: Infinity, stdio: [0, "pipe", 2] }));
const [seconds, cpu] = [(performance.now() - start) / 1000, busySeconds() - busy].map(Math.round);
console.log(`${students} solutions in ${engine}: ${seconds} s, and ${cpu} s of the machine's CPU time`);
for (const { file, status } of solutions) assert.ok(file.endsWith(`-${status}.js`), `${file}: ${status}`);
