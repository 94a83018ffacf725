// expect: counter fails in count. A loop runs for too long; it may be endless. (line 3)
function count(state, out) {
  for (;;);
}
