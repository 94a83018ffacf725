// expect: state.missing is undefined or null, so it has no properties. (line 4)
function count(state, out) {
  const first = 1;
  return state.missing.last + first;
}
