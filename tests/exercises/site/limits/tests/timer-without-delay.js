// expect: a timer needs a delay
function count(state, out) {
  out.setTimer("now", 0);
}
