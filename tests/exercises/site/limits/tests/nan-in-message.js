// expect: message.number is NaN
function count(state, out) {
  return state.last + 1;
}
