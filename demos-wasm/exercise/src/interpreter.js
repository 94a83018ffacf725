// Hosts the interpreter module, which `demos-wasm/interpreter/src/lib.rs` describes.

/* global Engine, TOO_DEEP, TOO_LARGE, TOO_LONG, packBytes, packEncoder, packDecoder */
/* exported BoaEngine */

/**
 * @typedef {object} InterpreterExports
 * @property {WebAssembly.Memory} memory
 * @property {(length: number) => number} interpreter_buffer
 * @property {() => number} interpreter_run
 * @property {() => number} interpreter_call
 * @property {WebAssembly.Global} remaining_fuel Added by `site-gen`, like `remaining_depth`.
 * @property {WebAssembly.Global} remaining_depth
 */

/**
 * The limit on the interpreter's function calls and loop iterations in one call. This leaves room for the budget in `monitor.js`,
 * and stops work that the monitor can't count, such as a regular expression that backtracks.
 */
const INTERPRETER_FUEL = 2_000_000_000;
/** Well below what any browser's stack holds, so that all of them give the same result. */
const INTERPRETER_DEPTH = 2000;
/** The start of the memory is the stack, which holds nothing between calls. `recipe.rs` sets its size. */
const INTERPRETER_STACK_SIZE = 1 << 20;

/** Runs code in Boa. Every call starts from the memory as it was after loading. */
class BoaEngine extends Engine {
  /** @param {WebAssembly.Module} module */
  constructor(module) {
    super("boa");
    this.module = module;
    this.instance = this.instantiate();
    this.snapshot = new Uint8Array();
    /** A trap leaves the stack pointer where it was, and memory can't shrink, so either needs a new instance. */
    this.hasTrapped = false;
  }

  instantiate() {
    return /** @type {InterpreterExports} */ (/** @type {unknown} */ (new WebAssembly.Instance(this.module).exports));
  }

  /** @param {string} script */
  start(script) {
    const started = this.invoke(this.instance.interpreter_run, `const exerciseEntry=${script};exerciseEntry`);
    this.send = (/** @type {string} */ request) => {
      if (request === "") return started === "+" ? this.loadProgram() : started;
      this.restore();
      return this.handle(request);
    };
  }

  loadProgram() {
    const result = this.handle("");
    if (result !== "+") return result;
    // Running a script collects garbage and reserves memory, which every call would otherwise do again.
    this.invoke(this.instance.interpreter_run, "exerciseEntry");
    this.snapshot = new Uint8Array(this.instance.memory.buffer).slice(INTERPRETER_STACK_SIZE);
    return result;
  }

  /** @param {string} request */
  handle(request) {
    const output = this.invoke(this.instance.interpreter_call, request);
    return output[0] === "+" ? output.slice(1) : output;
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
   * @returns {string} `+` and the result, or `-` and a `Failure` as JSON.
   */
  invoke(operation, input) {
    const { instance } = this;
    instance.remaining_fuel.value = INTERPRETER_FUEL;
    instance.remaining_depth.value = INTERPRETER_DEPTH;
    let text;
    try {
      const bytes = packEncoder.encode(input);
      const address = instance.interpreter_buffer(bytes.length);
      new Uint8Array(instance.memory.buffer).set(bytes, address);
      const output = packDecoder.decode(packBytes(instance, operation()));
      if (output[0] === "+") return output;
      [text] = output.slice(1).split("\n");
    } catch (trap) {
      this.hasTrapped = true;
      text = this.explain(trap);
    }
    return `-${JSON.stringify({ kind: "thrown", text, stack: [0], last: 0 })}`;
  }

  /** @param {unknown} trap */
  explain(trap) {
    if (this.instance.remaining_fuel.value <= 0) return TOO_LONG;
    // Rust aborts with `unreachable` when an allocation fails. Any other trap is an overflow of one of the two stacks.
    const hasAborted = this.instance.remaining_depth.value > 0 && /unreachable/i.test(String(trap));
    return hasAborted ? `${TOO_LARGE}, or does something that the interpreter doesn't support` : TOO_DEEP;
  }
}
