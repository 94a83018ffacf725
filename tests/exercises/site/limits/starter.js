function count(state) {
  return (state.last = (state.last ?? 0) + 1);
}
