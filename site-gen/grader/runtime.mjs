// Loads the exercise runtime of a built site into Node.js, for the grader and for `check-exercise.mjs`.

import { existsSync, readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { createContext, runInContext, runInThisContext } from "node:vm";

/**
 * Returns the members of a site's `exerciseRuntime`, the name of its `script`, and a function that locates its files. Throws if the
 * site has no runtime.
 * @param {string} site The output of `site-gen build`.
 */
export function readRuntime(site) {
  const pathOf = (/** @type {string} */ name) => join(site, "assets", name);
  const script = existsSync(pathOf("")) && readdirSync(pathOf("")).find((name) => /^exercise-runtime\b.*\.js$/.test(name));
  if (!script) throw new Error(`${site} has no exercise runtime; build a site that embeds an exercise, without --demos none`);
  const runtime = runInThisContext(`${readFileSync(pathOf(script), "utf8")};exerciseRuntime`);
  if (!runtime.NativeEngine) throw new Error(`${site} was built by another version of site-gen; build it again`);
  return { ...runtime, script, pathOf };
}

/**
 * Returns a function that creates a `Checker`, which can load one solution. Throws if the site has no runtime.
 *
 * Boa confines the code and ends every call. The native engine is many times faster, but it is not a security boundary, and it can't
 * interrupt a built-in function such as a regular expression, so use it only for code that you trust.
 * @param {string} site The output of `site-gen build`.
 * @param {{ engine?: "native" | "boa" }} [options]
 * @returns {(onCall?: () => void) => any}
 */
export function loadRuntime(site, { engine = "boa" } = {}) {
  const { files, pathOf, Checker, BoaEngine, NativeEngine } = readRuntime(site);
  if (engine === "boa" && !files.interpreter) throw new Error(`${site} was built without Boa; build it with \`site-gen build\``);
  const compile = (/** @type {string} */ name) => new WebAssembly.Module(readFileSync(pathOf(files[name].wasm)));
  const [simulator, interpreter] = [compile("simulator"), engine === "boa" && compile("interpreter")];
  const inNewRealm = (/** @type {string} */ source) => runInContext(source, createContext(Object.create(null)));
  return (onCall) => new Checker(simulator, interpreter ? new BoaEngine(interpreter) : new NativeEngine(inNewRealm), onCall);
}
