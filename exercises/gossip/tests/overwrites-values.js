// expect: which violates “Every value reaches every node”.$
function init() {
  return { values: [] };
}

function onStart(state, out) {
  out.setTimer("gossip", 150);
}

function onBroadcast(state, value) {
  state.values.push(value);
}

function onMessage(state, from, message) {
  state.values = message.values;
}

function onTimer(state, name, out) {
  for (const peer of out.peers) out.send(peer, { values: state.values });
  out.setTimer("gossip", 150);
}
