// expect: state.numbers is undefined or null
function count(state, out) {
  state.disk.last = state.numbers.pop();
}
