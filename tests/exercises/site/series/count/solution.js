function count(state) {
  state.last = (state.last ?? 0) + 1;
  return state.last;
}
