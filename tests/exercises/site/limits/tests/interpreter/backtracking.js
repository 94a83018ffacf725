// expect: runs for too long
function count(state, out) {
  /^(a+)+$/.test("a".repeat(60) + "b");
}
