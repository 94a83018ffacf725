// expect: Date is not available
function count(state, out) {
  return Date.now();
}
