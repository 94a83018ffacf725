// expect: Out of numbers. (line 3)
function count(state, out) {
  throw new Error("out of numbers");
}
