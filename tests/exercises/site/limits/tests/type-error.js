// expect: (line 4)
function count(state, out) {
  const first = 1;
  return state.missing.last + first;
}
