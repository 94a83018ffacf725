// expect: Ben is not a node
function count(state, out) {
  out.send("Ben", {});
}
