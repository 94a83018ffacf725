// expect: pass
// A clock is the set of all events in its past.
const init = () => [];
const tick = (clock) => [...clock, crypto.randomUUID()];
const merge = (own, received) => [...new Set([...own, ...received])];

function compare(a, b) {
  const { length } = merge(a, b);
  if (length === b.length) return length === a.length ? "equal" : "before";
  return length === a.length ? "after" : "concurrent";
}
