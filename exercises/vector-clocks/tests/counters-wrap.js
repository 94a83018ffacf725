// expect: Clocks match
// Stores each counter in a byte.
const init = (count) => Array(count).fill(0);
const tick = (clock, index) => clock.with(index, (clock[index] + 1) % 256);
const merge = (own, received) => own.map((count, index) => Math.max(count, received[index]));
const covers = (a, b) => a.every((count, index) => count >= b[index]);
const compare = (a, b) => ["concurrent", "before", "after", "equal"][2 * covers(a, b) + covers(b, a)];
