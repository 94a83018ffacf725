// expect: pass
function count(state, out) {
  return Math.random();
}
