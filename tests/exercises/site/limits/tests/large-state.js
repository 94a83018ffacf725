// expect: state is larger than 16 KB
function count(state, out) {
  state.text = "x".repeat(17000);
}
