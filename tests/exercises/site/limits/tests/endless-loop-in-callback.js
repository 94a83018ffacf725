// expect: counter fails in count. A loop runs for too long
function count(state, out) {
  return [1].map(() => {
    for (;;);
  });
}
