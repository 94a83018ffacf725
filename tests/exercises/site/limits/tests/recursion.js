// expect: nested too deeply
function count(state, out) {
  return count(state, out) + 1;
}
