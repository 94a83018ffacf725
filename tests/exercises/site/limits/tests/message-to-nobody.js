// expect: Bob is not a node
function count(state, out) {
  out.send("Bob", {});
}
