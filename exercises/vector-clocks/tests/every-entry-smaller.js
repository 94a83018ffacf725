// expect: returns "concurrent" instead of "before"
function init(count) {
  return Array(count).fill(0);
}

function tick(clock, index) {
  clock[index] += 1;
  return clock;
}

function merge(own, received) {
  return own.map((n, i) =>
    Math.max(n, received[i]),
  );
}

function compare(a, b) {
  const less = a.every((n, i) => n < b[i]);
  const more = a.every((n, i) => n > b[i]);
  if (less) return "before";
  if (more) return "after";
  return `${a}` === `${b}` ? "equal" : "concurrent";
}
