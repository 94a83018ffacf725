// Runs one task for engines.mjs. It uses Boa, whose module has no imports, because Node.js has no sandbox for a student's code.

import { once } from "node:events";

import { loadRuntime } from "./runtime.mjs";

function cpuSeconds() {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1e6;
}

// Nothing would stop this process after the grader has been killed.
process.on("disconnect", () => process.exit());
const [{ site, model, code, request }] = await once(process, "message");
const [method, argument, options] = request;
const onProgress = (/** @type {object} */ progress) => process.send?.({ status: { seconds: cpuSeconds(), progress } }, () => {});
try {
  const checker = loadRuntime(site, { engine: "boa" })();
  const outcome = checker.load(code, model) ?? (await checker[method](argument, { ...options, onProgress }));
  process.send?.({ status: { seconds: cpuSeconds() }, outcome });
} catch (error) {
  process.send?.({ error: /** @type {Error} */ (error).message });
}
