// Checks one solution for grade.mjs. It uses Boa, whose module has no imports, because Node.js has no sandbox for a student's code.

import { parentPort, workerData } from "node:worker_threads";

import { loadRuntime } from "./runtime.mjs";

const { site, model, code, seed } = workerData;
const checker = loadRuntime(site, { engine: "boa" })();
const onProgress = (/** @type {unknown} */ progress) => parentPort?.postMessage({ progress });
const outcome = checker.load(code, model) ?? (await checker.search("check", { seed, keepGoing: true, onProgress }));
parentPort?.postMessage({ outcome });
