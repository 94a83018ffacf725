// expect: state.self contains itself
function count(state, out) {
  state.self = state; return 1;
}
