// Checks solutions to exercises with the runtime that a built site gives its readers.

import { existsSync, readFileSync, readdirSync } from "node:fs";
import { availableParallelism } from "node:os";
import { dirname, join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { Worker, isMainThread, parentPort, workerData } from "node:worker_threads";
import { SEED_MAX, loadRuntime, readModel } from "./runtime.mjs";

const USAGE = `Usage: node check.mjs [OPTIONS] SITE FOLDER...          test each exercise's starter.js, solution.js, and tests/*.js
       node check.mjs [OPTIONS] SITE FOLDER FILE.js...  check these solutions, which must pass unless they start with "// expect: TEXT"
SITE is the output of \`site-gen build\` for any site that has an exercise.

  --engine boa     run the code in the interpreter, which confines it (the default)
  --engine native  run it in Node.js, as browsers do; this is many times faster, but only for code that you trust
  --engine both    run it in both, which must find the same run
  --sample         skip the files in tests/ that must pass, which take the longest
  --seed N         try other schedules than the page does
  --jobs N         check N solutions at a time (default: one for each processor)`;

/** How many seconds of CPU time one call may take in the native engine, which can't interrupt a built-in function. */
const WATCHDOG_SECONDS = 20;

/**
 * `expected` is `pass`, `fail`, `unknown`, or a part of the message. A part that ends with `$` must end the message.
 * @typedef {{ folder: string, file: string, mode: "run" | "check", expected?: string }} Case
 */

/** @typedef {{ status: string, text: string, tried?: number, run?: string, calls?: number, wrongReplay?: string }} Result */

/** @param {string} message */
function fail(message) {
  console.error(message);
  return process.exit(2);
}

/** @param {string} text */
const expectationIn = (text) => /^\/\/ expect: (.*\S)/.exec(text)?.[1];

/** Checks the solutions that the main thread sends. */
function serve() {
  const { site, seed, pulse } = workerData;
  const runtimes = /** @type {Record<string, ReturnType<typeof loadRuntime>>} */ ({});
  parentPort?.on("message", async ({ code, model, mode, engine }) => {
    const checker = (runtimes[engine] ??= loadRuntime(site, { engine }))(() => pulse[0]++);
    const { status, message, line, tried, run } = checker.load(code, model) ?? (await checker.search(mode, { seed }));
    // Readers see the failure only if its link reproduces it.
    const replayed = status === "failed" ? checker.replay(run).message : message;
    const text = line ? `${message} (line ${line})` : message;
    parentPort?.postMessage({ status, text, tried, run, calls: checker.calls, wrongReplay: replayed === message ? undefined : replayed });
  });
}

/** A thread that checks one solution at a time, and is replaced if it hangs or crashes. */
class CheckerThread {
  /** @param {{ site: string, seed?: number, threads: number }} settings */
  constructor(settings) {
    /** `pulse` counts the current job's calls into the engine. */
    this.data = { ...settings, pulse: new Int32Array(new SharedArrayBuffer(4)) };
    this.worker = /** @type {Worker | undefined} */ (undefined);
  }

  /**
   * @param {{ code: string, model: string, mode: string, engine: string }} job
   * @returns {Promise<Result>}
   */
  async check(job) {
    const worker = (this.worker ??= new Worker(new URL(import.meta.url), { workerData: this.data }));
    const { pulse, threads } = this.data;
    let [watchdog, lastPulse, since] = [/** @type {NodeJS.Timeout | undefined} */ (undefined), (pulse[0] = 0), process.cpuUsage()];
    try {
      return await new Promise((done, abandon) => {
        watchdog = setInterval(() => {
          // Neither start-up nor waiting for a busy processor counts. A stuck worker can't report its own CPU time, so all threads count.
          if (pulse[0] === 0 || pulse[0] !== lastPulse) [lastPulse, since] = [pulse[0], process.cpuUsage()];
          const isStuck = job.engine === "native" && process.cpuUsage(since).user / 1e6 > WATCHDOG_SECONDS * threads;
          if (isStuck) abandon(new Error("the code runs for too long inside a built-in function"));
        }, 1000);
        worker.removeAllListeners("error").once("error", abandon).once("message", done).postMessage(job);
      });
    } catch (error) {
      this.close();
      return { status: "stopped", text: `There is no verdict: ${/** @type {Error} */ (error).message}.` };
    } finally {
      clearInterval(watchdog);
    }
  }

  close() {
    this.worker?.terminate();
    this.worker = undefined;
  }
}

/**
 * Checks one solution with each engine.
 * @param {CheckerThread} thread
 * @param {Case} testCase
 * @param {string[]} engines
 */
async function test(thread, { folder, file, mode, expected }, engines) {
  const [code, model] = [readFileSync(file, "utf8"), readModel(folder)];
  expected ??= expectationIn(code) ?? "pass";
  const [lines, verdicts] = [/** @type {string[]} */ ([]), new Set()];
  for (const engine of engines) {
    const start = performance.now();
    const { status, text, tried = 0, run, calls = 0, wrongReplay } = await thread.check({ code, model, mode, engine });
    const seconds = ((performance.now() - start) / 1000).toFixed(2);
    const hasPassed = status === "passed" || status === "ran";
    const byStatus = new Map([
      ["pass", hasPassed],
      ["fail", status === "failed"],
      ["unknown", status === "unknown"],
    ]);
    const isExpected = byStatus.get(expected) ?? (!hasPassed && `${text}$`.includes(expected));
    if (status !== "stopped") verdicts.add(`${status} ${tried} ${run}`);
    const isGood = isExpected && !wrongReplay && verdicts.size < 2;
    const details = `${engines.length > 1 ? `${engine}, ` : ""}${mode}; schedules: ${tried}, calls: ${calls}, ${seconds} s`;
    lines.push(`${isGood ? "ok  " : "FAIL"} ${file} (${details})`, `     ${text}`);
    if (!isExpected) lines.push(`     expected: ${expected}`);
    if (wrongReplay) lines.push(`     its replay says: ${wrongReplay}`);
    if (verdicts.size > 1) lines.push(`     the engines disagree: ${[...verdicts].join(" and ")}`);
    if (!isGood) process.exitCode = 1;
  }
  return lines.join("\n");
}

/**
 * Finds the folder of an exercise in the nearest `site.toml` that lists it.
 * @param {string} id
 * @param {string} folder
 * @returns {string}
 */
function folderOf(id, folder) {
  const config = join(folder, "site.toml");
  const entry = new RegExp(String.raw`^(?:\[exercises\."?${id}"?\][^[]*?|(?:exercises\.)?"?${id}"?\b.*?)\bpath\s*=\s*["']([^"']+)`, "m");
  const path = existsSync(config) && entry.exec(readFileSync(config, "utf8"))?.[1];
  if (path) return join(folder, path);
  if (resolve(folder) === dirname(resolve(folder))) fail(`no site.toml lists the exercise ${id}, which another one continues`);
  return folderOf(id, join(folder, ".."));
}

/**
 * @param {string} folder
 * @param {boolean} [isSample]
 * @returns {Case[]}
 */
function casesOf(folder, isSample) {
  const [settingsFile, ownStarter, tests] = ["exercise.toml", "starter.js", "tests"].map((name) => join(folder, name));
  const settings = existsSync(settingsFile) ? readFileSync(settingsFile, "utf8") : "";
  const previous = /^continues\s*=\s*["']([\w-]+)/m.exec(settings)?.[1];
  const starter = previous && !existsSync(ownStarter) ? join(folderOf(previous, folder), "solution.js") : ownStarter;
  const isIncluded = (/** @type {string} */ name) =>
    !isSample || (expectationIn(readFileSync(join(tests, name), "utf8")) ?? "pass") !== "pass";
  const names = existsSync(tests)
    ? readdirSync(tests)
        .filter((name) => name.endsWith(".js") && isIncluded(name))
        .sort()
    : [];
  // Readers see the starter, so its expectation is in a file of its own.
  const reasonFile = join(tests, "starter.txt");
  const reason = existsSync(reasonFile) ? expectationIn(readFileSync(reasonFile, "utf8")) : "fail";
  if (!reason || reason === "pass") fail(`${reasonFile} must start with "// expect: " and a part of the starter's failure message`);
  /** @type {Case[]} */
  const cases = [
    { folder, file: starter, mode: "run", expected: "pass" },
    { folder, file: starter, mode: "check", expected: reason },
    { folder, file: join(folder, "solution.js"), mode: "check", expected: "pass" },
    ...names.map((name) => /** @type {Case} */ ({ folder, file: join(tests, name), mode: "check" })),
  ];
  // A stage of a series starts without the feature that it adds, so its starter may fail without faults too.
  return previous || /^series\s*=/m.test(settings) ? cases.slice(1) : cases;
}

async function main() {
  const [text, flag] = /** @type {const} */ ([{ type: "string" }, { type: "boolean" }]);
  const { values, positionals } = parseArgs({
    options: { engine: { ...text, default: "boa" }, seed: text, jobs: text, sample: flag, help: flag },
    allowPositionals: true,
  });
  if (values.help) return console.log(USAGE);
  const [site, ...paths] = positionals;
  const [files, folders] = [true, false].map((isFile) => paths.filter((path) => path.endsWith(".js") === isFile));
  if (folders.length === 0 || (files.length > 0 && folders.length > 1)) fail(USAGE);
  if (!["native", "boa", "both"].includes(values.engine)) fail("--engine must be native, boa, or both");
  if (!/^\d+$/.test(values.seed ?? "0") || Number(values.seed) > SEED_MAX) fail(`--seed must be a whole number from 0 to ${SEED_MAX}`);
  if (!/^[1-9]\d*$/.test(values.jobs ?? "1")) fail("--jobs must be a whole number, at least 1");
  const requireFile = (/** @type {string} */ path) => existsSync(path) || fail(`${path} does not exist`);
  for (const folder of folders) requireFile(join(folder, "model.js"));
  const given = files.map((file) => /** @type {Case} */ ({ folder: folders[0], file, mode: "check" }));
  const cases = given.length > 0 ? given : folders.flatMap((folder) => casesOf(folder, values.sample));
  for (const { file } of cases) requireFile(file);
  // Report a site without a runtime once, instead of for each solution.
  loadRuntime(site, { engine: "native" });

  const engines = values.engine === "both" ? ["native", "boa"] : [values.engine];
  const reports = /** @type {string[]} */ ([]);
  let [started, printed] = [0, 0];
  const threads = Math.min(cases.length, Number(values.jobs ?? availableParallelism()));
  const work = async () => {
    const thread = new CheckerThread({ site, threads, seed: values.seed ? Number(values.seed) : undefined });
    while (started < cases.length) {
      const index = started++;
      reports[index] = await test(thread, cases[index], engines);
      while (reports[printed]) console.log(reports[printed++]);
    }
    thread.close();
  };
  await Promise.all(Array.from({ length: threads }, work));
}

if (isMainThread) await main().catch((error) => fail(error.message));
else serve();
