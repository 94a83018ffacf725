// expect: (line 3)
function count(state, out) {
  return 1 +;
}
