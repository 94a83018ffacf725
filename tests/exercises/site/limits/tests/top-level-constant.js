// expect: pass
const STEP = { size: 2 };
function count(state, out) {
  return (state.disk.last = (state.disk.last ?? 0) + STEP.size);
}
