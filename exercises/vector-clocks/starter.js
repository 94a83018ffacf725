// A Lamport clock: a single counter.
function init(count) {
  return 0;
}

function tick(clock, index) {
  return clock + 1;
}

function merge(own, received) {
  return Math.max(own, received);
}

function compare(a, b) {
  if (a < b) return "before";
  if (a > b) return "after";
  return "equal";
}
