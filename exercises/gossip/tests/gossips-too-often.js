// expect: flood the network
function init() {
  return { values: [] };
}

function onStart(state, out) {
  out.setTimer("gossip", 5);
}

function onBroadcast(state, value) {
  state.values.push(value);
}

function onMessage(state, from, message) {
  state.values = [...new Set([...state.values, ...message.values])].sort();
}

function onTimer(state, name, out) {
  for (const peer of out.peers) out.send(peer, { values: state.values });
  out.setTimer("gossip", 5);
}
