// expect: more than 50 messages
function count(state, out) {
  for (;;) out.send("Ann", {});
}
