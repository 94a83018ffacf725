// expect: sends a message to itself; call a function instead. (line 3)
function count(state, out) {
  out.send(out.self, {});
}
