// expect: Ann has 1 and 1
function count(state, out) {
  return (Array.prototype.last = ([].last ?? 0) + 1);
}
