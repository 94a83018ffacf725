// expect: flood the network
function count(state, out) {
  out.setTimer("more", 2);
  return (state.last = (state.last ?? 0) + 1);
}

function onTimer(state, name, out) {
  out.send("Ann", { number: count(state, out) });
}
