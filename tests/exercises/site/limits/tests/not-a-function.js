// expect: state.disk.push is not a function. (line 4)
function count(state, out) {
  const first = 1;
  return state.disk.push(first);
}
