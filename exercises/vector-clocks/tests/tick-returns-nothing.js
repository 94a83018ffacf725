// expect: tick must return a clock
function init(count) {
  return Array(count).fill(0);
}

function tick(clock, index) {
  clock[index] += 1;
}

function merge(own, received) {
  return own.map((n, i) =>
    Math.max(n, received[i]),
  );
}

function compare(a, b) {
  const less = a.some((n, i) => n < b[i]);
  const more = a.some((n, i) => n > b[i]);
  if (less && more) return "concurrent";
  if (less) return "before";
  if (more) return "after";
  return "equal";
}
