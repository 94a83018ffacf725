// expect: runs for too long
function count(state, out) {
  Array.prototype.copyWithin.call({ length: 2 ** 50 }, 0, 1);
}
