// expect: eval is not defined. (line 3)
function count(state, out) {
  return eval("1");
}
