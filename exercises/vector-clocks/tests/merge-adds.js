// expect: counting the events that it knows of gives
function init(count) {
  return Array(count).fill(0);
}

function tick(clock, index) {
  clock[index] += 1;
  return clock;
}

function merge(own, received) {
  return own.map((n, i) => n + received[i]);
}

function compare(a, b) {
  const less = a.some((n, i) => n < b[i]);
  const more = a.some((n, i) => n > b[i]);
  if (less && more) return "concurrent";
  if (less) return "before";
  if (more) return "after";
  return "equal";
}
