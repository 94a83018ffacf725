// expect: state.disk.keys is undefined or null
function count(state, out) {
  return state.disk.keys[out.self];
}
