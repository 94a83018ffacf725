// expect: state.disk.keys is undefined or null
function count(state, out) {
  state.disk.keys[out.self] = 1;
}
