// expect: TypeError: a value is undefined or null
function count(state, out) {
  state.disk.last = state.numbers.pop();
}
