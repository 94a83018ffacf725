// expect: The top-level variable last was changed
let last = 0;
function count(state, out) {
  return ++last;
}
