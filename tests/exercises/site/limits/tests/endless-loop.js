// expect: counter fails in count. A loop runs for too long; it may be endless. (line 2)
function count(state, out) {
  for (;;);
}
