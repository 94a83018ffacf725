// expect: nested too deeply
function count(state, out) {
  eval("[".repeat(15000));
}
