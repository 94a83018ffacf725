// Checks solutions to exercises with the modules that a built site gives its readers.

import { existsSync, readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { runInThisContext } from "node:vm";

const USAGE = `Usage: node check.mjs SITE FOLDER...          test each exercise's starter.js, solution.js, and tests/*.js
       node check.mjs SITE FOLDER FILE.js...  check these solutions, which must pass unless they start with "// expect: TEXT"
SITE is the output of \`site-gen build\` for any site that has an exercise.`;

/** @param {string} message */
function fail(message) {
  console.error(message);
  return process.exit(2);
}

/**
 * Returns a function that creates a `Checker`.
 * @param {string} site
 */
function loadRuntime(site) {
  const assets = join(site, "assets");
  const script = existsSync(assets) && readdirSync(assets).find((name) => /^exercise-runtime\b.*\.js$/.test(name));
  if (!script) return fail(`${site} has no exercise runtime; build a site that embeds an exercise, without --demos none`);
  const { files, Checker } = runInThisContext(`${readFileSync(join(assets, script), "utf8")};exerciseRuntime`);
  if (!files) return fail(`the interpreter for ${site} is still being compiled; try again later`);
  const [simulator, interpreter] = [files.simulator, files.interpreter].map(
    ({ wasm }) => new WebAssembly.Module(readFileSync(join(assets, wasm))),
  );
  return () => new Checker({ simulator, interpreter });
}

/** @param {string} text */
const expectationIn = (text) => /^\/\/ expect: (.*\S)/.exec(text)?.[1];

/**
 * Checks one solution, prints the result, and returns whether it is the expected one.
 * @param {() => any} newChecker
 * @param {string} model
 * @param {string} file
 * @param {"run" | "check"} mode
 * @param {string} [expectation] `pass`, `fail`, or a part of the message. A part that ends with `$` must end the message.
 */
async function test(newChecker, model, file, mode, expectation) {
  const code = readFileSync(file, "utf8");
  const expected = expectation ?? expectationIn(code) ?? "pass";
  const [start, checker] = [performance.now(), newChecker()];
  const { status, message, line, tried = 0, run } = checker.load(code, model) ?? (await checker.search(mode, {}));
  const text = line ? `${message} (line ${line})` : message;
  const hasPassed = status === "passed" || status === "ran";
  const isExpected = expected === "pass" ? hasPassed : expected === "fail" ? status === "failed" : !hasPassed && `${text}$`.includes(expected);
  // Readers see the failure only if its link reproduces it.
  const replayed = status === "failed" ? checker.replay(run).message : message;
  const seconds = ((performance.now() - start) / 1000).toFixed(2);
  const isGood = isExpected && replayed === message;
  console.log(`${isGood ? "ok  " : "FAIL"} ${file} (${mode}; schedules: ${tried}, calls: ${checker.calls}, ${seconds} s)\n     ${text}`);
  if (!isExpected) console.log(`     expected: ${expected}`);
  if (replayed !== message) console.log(`     its replay says: ${replayed}`);
  return isGood;
}

/**
 * @param {string} folder
 * @returns {[file: string, mode: "run" | "check", expectation?: string][]}
 */
function casesOf(folder) {
  const [starter, tests] = [join(folder, "starter.js"), join(folder, "tests")];
  const names = existsSync(tests) ? readdirSync(tests).filter((name) => name.endsWith(".js")).sort() : [];
  // Readers see the starter, so its expectation is in a file of its own.
  const reasonFile = join(tests, "starter.txt");
  const reason = existsSync(reasonFile) ? expectationIn(readFileSync(reasonFile, "utf8")) : "fail";
  if (!reason || reason === "pass") fail(`${reasonFile} must start with "// expect: " and a part of the starter's failure message`);
  return [
    [starter, "run", "pass"],
    [starter, "check", reason],
    [join(folder, "solution.js"), "check", "pass"],
    ...names.map((name) => /** @type {[string, "check"]} */ ([join(tests, name), "check"])),
  ];
}

const [site, ...paths] = process.argv.slice(2);
const [files, folders] = [true, false].map((isFile) => paths.filter((path) => path.endsWith(".js") === isFile));
if (folders.length === 0 || (files.length > 0 && folders.length > 1)) fail(USAGE);
const missing = [...files, ...folders.map((folder) => join(folder, "model.js"))].find((path) => !existsSync(path));
if (missing) fail(`${missing} does not exist`);

const newChecker = loadRuntime(site);
for (const folder of folders) {
  const model = readFileSync(join(folder, "model.js"), "utf8");
  const cases = files.length > 0 ? files.map((file) => /** @type {[string, "check"]} */ ([file, "check"])) : casesOf(folder);
  for (const [file, mode, expectation] of cases) {
    if (!(await test(newChecker, model, file, mode, expectation))) process.exitCode = 1;
  }
}
