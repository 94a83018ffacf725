// expect: pass
const init = () => ({});
const tick = (clock, index) => ({ ...clock, [index]: (clock[index] ?? 0) + 1 });
const covers = (a, b) => Object.keys(b).every((key) => a[key] >= b[key]);

function merge(own, received) {
  for (const key in received) own[key] = Math.max(own[key] ?? 0, received[key]);
  return own;
}

function compare(a, b) {
  if (covers(a, b)) return covers(b, a) ? "equal" : "after";
  return covers(b, a) ? "before" : "concurrent";
}
