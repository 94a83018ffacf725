// Runs inside an engine, which receives this function as text, so it can use nothing else from this script.

/* exported exerciseSeal */

/**
 * The variables that the closures of one block use, as functions that read them.
 * @typedef {{ used: (() => unknown)[], assigned: (() => unknown)[] }} Capture
 */

/**
 * Freezes all that a program has created while loading, so that calls can share it instead of loading it again. Returns a function that
 * tells whether the rest (variables, maps, and sets) is still unchanged, or nothing if some object could change unnoticed.
 * @param {unknown[]} roots
 * @param {Capture[]} captures
 * @param {Set<unknown>} builtIns These are frozen already.
 * @returns {(() => boolean) | undefined}
 */
function exerciseSeal(roots, captures, builtIns) {
  const checks = /** @type {(() => boolean)[]} */ ([]);
  const objects = new Set(roots);
  /** @param {() => unknown} read */
  const isInScope = (read) => {
    try {
      objects.add(read());
      return true;
    } catch {
      // The name belongs to the closure itself, or its declaration never ran.
      return false;
    }
  };
  for (const { used, assigned } of captures) {
    used.forEach(isInScope);
    for (const read of assigned.filter(isInScope)) {
      const value = read();
      checks.push(() => Object.is(read(), value));
    }
  }
  // The loop also visits the items that it appends.
  for (const object of objects) {
    if (Object(object) !== object || builtIns.has(object)) continue;
    if (!/ (Object|Array|Function|GeneratorFunction|RegExp|Error|Map|Set)\]/.test(Object.prototype.toString.call(object))) return undefined;
    if (object instanceof Map || object instanceof Set) {
      const contents = () => [...object.keys(), ...object.values()];
      const initial = contents();
      for (const item of initial) objects.add(item);
      checks.push(() => object.size * 2 === initial.length && contents().every((item, index) => Object.is(item, initial[index])));
    }
    objects.add(Object.getPrototypeOf(Object.freeze(object)));
    for (const key of Reflect.ownKeys(/** @type {object} */ (object))) {
      const { value, get, set } = Object.getOwnPropertyDescriptor(object, key) ?? {};
      objects.add(value).add(get).add(set);
    }
  }
  return () => checks.every((check) => check());
}
