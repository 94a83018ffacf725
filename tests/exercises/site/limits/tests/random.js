// expect: Math.random is not available
function count(state, out) {
  return Math.random();
}
