// expect: Clocks match the happened-before order
// Divides the 53 bits of a number among the processes, which leaves five bits each for nine.
const init = (count) => ({ count, packed: 0 });
const baseOf = ({ count }) => 2 ** Math.floor(53 / count);
const unpack = (clock) => Array.from({ length: clock.count }, (_, index) => Math.floor(clock.packed / baseOf(clock) ** index) % baseOf(clock));
const tick = (clock, index) => ({ ...clock, packed: clock.packed + baseOf(clock) ** index });

function merge(own, received) {
  const theirs = unpack(received);
  return { ...own, packed: unpack(own).reduce((sum, count, index) => sum + Math.max(count, theirs[index]) * baseOf(own) ** index, 0) };
}

function compare(a, b) {
  const isBehind = (left, right) => unpack(left).some((count, index) => count < unpack(right)[index]);
  return isBehind(a, b) ? (isBehind(b, a) ? "concurrent" : "before") : isBehind(b, a) ? "after" : "equal";
}
