// Hosts the interpreter module, which `demos-wasm/interpreter/src/lib.rs` describes.

/* global exerciseHarness, packBytes, packEncoder, packDecoder */

/**
 * @typedef {object} InterpreterExports
 * @property {WebAssembly.Memory} memory
 * @property {(length: number) => number} interpreter_buffer
 * @property {() => number} interpreter_run
 * @property {() => number} interpreter_call
 * @property {WebAssembly.Global} remaining_fuel Added by `site-gen`, like `remaining_depth`.
 * @property {WebAssembly.Global} remaining_depth
 */

/** @typedef {{ message: string, line?: number, column?: number, function?: string }} CodeError The place is in the reader's code. */

/** The function calls and loop iterations of the interpreter that one call may take. A typical handler takes 20,000. */
const INTERPRETER_FUEL = 10_000_000;
/** Well below what any browser's stack holds, so that all of them give the same result. */
const INTERPRETER_DEPTH = 2000;
/** The start of the memory is the stack, which holds nothing between calls. `recipe.rs` sets its size. */
const INTERPRETER_STACK_SIZE = 1 << 20;
const READER_FILE = "solution.js";

const NOT_AN_OBJECT = "a value is undefined or null where an object is needed";
const NOT_A_FUNCTION = "the value that is called is not a function";

/** @type {[RegExp, string][]} Boa's wording, and ours. */
const REWORDINGS = [
  [/ \((native|[\w. ]*:[\d?]+:[\d?]+)\)$/, ""],
  [/,? at line \d+, col(umn)? \d+/, ""],
  [/^RuntimeLimitError.*loop.*/, "a loop runs for too long; it may be endless"],
  [/^RuntimeLimitError.*/, "calls are nested too deeply; a recursion may be endless"],
  [/cannot convert 'null' or 'undefined' to object/, NOT_AN_OBJECT],
  [/not a callable function/, NOT_A_FUNCTION],
  [/^Error: |\.$/g, ""],
];

/**
 * Turns an error from Boa, which is followed by a backtrace, into a message and a position.
 * @param {string} text
 * @param {{ code: string, model: string }} sources
 * @param {string} [file] The script that was being loaded, if any.
 * @returns {CodeError}
 */
function interpreterError(text, { code, model }, file) {
  if (text.startsWith("SyntaxError: abrupt end") && file === READER_FILE) {
    return { message: "the code ends too early; a bracket is not closed", line: code.trimEnd().split("\n").length, column: 1 };
  }
  const [description, ...frames] = text.split("\n    at ");
  const message = REWORDINGS.reduce((text, [old, fresh]) => text.replace(old, fresh), description).slice(0, 300);
  const places = frames.flatMap((frame) => {
    const [, name, source, line, column] = /^(.*) \((\w+\.js):(\d+):(\d+)\)$/.exec(frame) ?? [];
    return source ? [{ name, source, line: Number(line), column: Number(column) }] : [];
  });
  const [, line, column] = /line (\d+), col(?:umn)? (\d+)/.exec(description) ?? [];
  if (file && line && frames.length === 0) {
    if (file === READER_FILE) return { message, line: Number(line), column: Number(column) };
    places.push({ name: "", source: file, line: Number(line), column: Number(column) });
  }

  const inCode = places.filter(({ source }) => source === READER_FILE);
  if (inCode.length > 0) {
    const named = inCode.find(({ name }) => /^[^<]/.test(name));
    // If a built-in function or `out` has failed, the expression at the reader's position is not at fault.
    const specific = frames[0].includes(`(${READER_FILE}:`) ? nameExpression(message, code, inCode[0]) : message;
    return { ...locate(specific, code, inCode[0]), function: named?.name };
  }
  // While the model loads, the harness reports what is missing from either file, which has no position.
  const inModel = file && places[0]?.source === "harness.js" ? undefined : places.find(({ source }) => source === "model.js");
  // What the model throws on purpose is about the reader's code.
  const isDeliberate = inModel && /\bthrow\b/.test(model.split("\n")[inModel.line - 1] ?? "");
  return { message: inModel && !isDeliberate ? `${message} (in model.js, line ${inModel.line})` : message };
}

/**
 * Names the expression at fault in a type error, if it is a plain path such as `state.disk.keys`.
 * @param {string} message
 * @param {string} code
 * @param {{ line: number, column: number }} place
 */
function nameExpression(message, code, { line, column }) {
  const text = code.split("\n")[line - 1] ?? "";
  const [before, after] = [text.slice(0, column - 1), text.slice(column - 1)];
  const path = String.raw`(?<![\w$.])([a-z_$][\w$]*(?:\.[\w$]+|\[[\w$."']+\])*)`;
  const find = (/** @type {string} */ pattern, /** @type {string} */ part) => new RegExp(pattern, "i").exec(part)?.[1];
  if (message.endsWith(NOT_A_FUNCTION)) {
    const callee = after.startsWith("(") && find(`${path}$`, before);
    return callee ? message.replace(NOT_A_FUNCTION, () => `${callee} is not a function`) : message;
  }
  if (!message.endsWith(NOT_AN_OBJECT)) return message;
  // A read is reported at its property, and an assignment at its start. So is a method call or spread within either of them.
  const key = String.raw`[\w$."']+\]`;
  const object = before.endsWith(".")
    ? find(`${path}\\.$`, before)
    : before.endsWith("[")
      ? new RegExp(`^${key}`).test(after) && find(`${path}\\[$`, before)
      : !/[.\]][\w$]*\(|\.\.\./.test(after) && find(String.raw`^${path}(?:\.[\w$]+|\[${key}) *[-+]?=(?!=).*;`, after);
  return object ? message.replace(NOT_AN_OBJECT, () => `${object} is undefined or null, so it has no properties`) : message;
}

/**
 * Boa knows the positions of calls, assignments, and property accesses. For anything else it gives the start of the function's body.
 * @param {string} message
 * @param {string} code
 * @param {{ line: number, column: number }} place
 * @returns {CodeError}
 */
function locate(message, code, { line, column }) {
  const lines = code.split("\n");
  if (lines[line - 1]?.[column - 1] !== "{") return { message, line, column };
  const [, variable] = /^ReferenceError: (\w+) is not defined/.exec(message) ?? [];
  for (let index = line - 1; variable && index < lines.length; index++) {
    const offset = lines[index].split("//")[0].search(new RegExp(`(?<![\\w."'])${variable}\\b(?!:)`));
    if (offset >= 0) return { message, line: index + 1, column: offset + 1 };
  }
  return { message, line, column };
}

/** The reader's code and the model, loaded into an interpreter. Every call starts from the memory as it was after loading. */
// eslint-disable-next-line no-unused-vars -- used by checker.js
class Interpreter {
  /** @param {WebAssembly.Module} module */
  constructor(module) {
    this.module = module;
    this.instance = this.instantiate();
    this.snapshot = new Uint8Array();
    this.sources = { code: "", model: "" };
    /** A trap leaves the stack pointer where it was, and memory can't shrink, so either needs a new instance. */
    this.hasTrapped = false;
  }

  instantiate() {
    return /** @type {InterpreterExports} */ (/** @type {unknown} */ (new WebAssembly.Instance(this.module).exports));
  }

  /**
   * @param {string} code
   * @param {string} model
   * @returns {CodeError | undefined}
   */
  load(code, model) {
    this.sources = { code, model };
    const run = (/** @type {string} */ file, /** @type {string} */ source) =>
      this.invoke(this.instance.interpreter_run, `${file}\n${source}`, file);
    const harness = run("harness.js", `(${exerciseHarness})(toJson)`);
    const names = typeof harness === "string" ? run(READER_FILE, code) : harness;
    if (typeof names !== "string") return names;
    // The model starts on the first line, so that its line numbers are right.
    const variables = `() => ({ ${names.replaceAll(" ", ", ")} })`;
    const connected = run("model.js", `exerciseConnect(${variables}, (exercise, solution) => {${model}\n})`);
    if (typeof connected !== "string") return connected;
    this.snapshot = new Uint8Array(this.instance.memory.buffer).slice(INTERPRETER_STACK_SIZE);
    return undefined;
  }

  /**
   * @param {string} request JSON for the harness.
   * @returns {string} The JSON of a Rust `Result`.
   */
  call(request) {
    this.restore();
    const result = this.invoke(this.instance.interpreter_call, request);
    return typeof result === "string" ? `{"Ok":${result}}` : JSON.stringify({ Err: result });
  }

  restore() {
    const size = INTERPRETER_STACK_SIZE + this.snapshot.length;
    if (this.hasTrapped || this.instance.memory.buffer.byteLength !== size) {
      this.instance = this.instantiate();
      this.instance.memory.grow((size - this.instance.memory.buffer.byteLength) >> 16);
      this.hasTrapped = false;
    }
    new Uint8Array(this.instance.memory.buffer).set(this.snapshot, INTERPRETER_STACK_SIZE);
  }

  /**
   * @param {() => number} operation
   * @param {string} input
   * @param {string} [file]
   * @returns {string | CodeError}
   */
  invoke(operation, input, file) {
    const { instance } = this;
    instance.remaining_fuel.value = INTERPRETER_FUEL;
    instance.remaining_depth.value = INTERPRETER_DEPTH;
    let output;
    try {
      const bytes = packEncoder.encode(input);
      const address = instance.interpreter_buffer(bytes.length);
      new Uint8Array(instance.memory.buffer).set(bytes, address);
      output = packDecoder.decode(packBytes(instance, operation()));
    } catch (trap) {
      this.hasTrapped = true;
      return { message: this.explain(trap) };
    }
    return output.startsWith("+") ? output.slice(1) : interpreterError(output.slice(1), this.sources, file);
  }

  /** @param {unknown} trap */
  explain(trap) {
    if (this.instance.remaining_fuel.value <= 0) return "the code runs for too long; a loop may be endless";
    // Rust aborts with `unreachable` when an allocation fails. Any other trap is an overflow of one of the two stacks.
    const hasAborted = this.instance.remaining_depth.value > 0 && /unreachable/i.test(String(trap));
    return hasAborted
      ? "the code needs too much memory, or does something that the interpreter doesn't support"
      : "calls or values are nested too deeply; a recursion may be endless";
  }
}
