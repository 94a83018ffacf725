// expect: it may be endless (in the function count). (line 2)
function count(state, out) {
  for (;;);
}
