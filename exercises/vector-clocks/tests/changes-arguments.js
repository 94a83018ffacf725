// expect: pass
// Leaves holes in its arrays, and consumes them with `length--` in compare.
const init = () => [];

function tick(clock, index) {
  clock[index] = (clock[index] ?? 0) + 1;
  return clock;
}

function merge(own, received) {
  own.forEach((count, index) => (received[index] = Math.max(count ?? 0, received[index] ?? 0)));
  return received;
}

function compare(a, b) {
  const signs = new Set();
  for (a.length = b.length = Math.max(a.length, b.length); a.length > 0; a.length--) signs.add(Math.sign((a.at(-1) ?? 0) - (b.pop() ?? 0)));
  if (signs.has(-1)) return signs.has(1) ? "concurrent" : "before";
  return signs.has(1) ? "after" : "equal";
}
