// expect: adds it a second time
// Clears its record of the values that it has seen after ten seconds.
const init = () => ({ values: [], seen: {} });

function onStart(state, out) {
  out.setTimer("gossip", 200);
  out.setTimer("clear", 10000);
}

function onBroadcast(state, value) {
  if (!state.seen[value]) state.values.push(value);
  state.seen[value] = true;
}

function onTimer(state, name, out) {
  if (name === "clear") return void (state.seen = {});
  for (const peer of out.peers) out.send(peer, { values: state.values });
  out.setTimer("gossip", 200);
}

function onMessage(state, from, { values }) {
  for (const value of values) onBroadcast(state, value);
}
