// expect: unexpected '{'. (line 3)
function count(state, out) {
  if (state.last {
    return 1;
  }
}
