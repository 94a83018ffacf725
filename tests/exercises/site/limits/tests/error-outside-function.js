// expect: counter fails while handling a message.
function count(state, out) {
  state.last = NaN;
  return 1;
}
