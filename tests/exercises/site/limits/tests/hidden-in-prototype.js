// expect: a built-in or frozen object can't be changed. (line 3)
function count(state, out) {
  return (Array.prototype.last = ([].last ?? 0) + 1);
}
