// expect: state.seen is a Set
function count(state, out) {
  state.seen = new Set(); return 1;
}
