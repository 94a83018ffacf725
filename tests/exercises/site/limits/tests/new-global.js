// expect: TypeError
function count(state, out) {
  globalThis.last = 1;
}
