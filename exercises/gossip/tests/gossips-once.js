// expect: At the end, no message is in flight and no timer is set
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
  state.values = [...new Set([...state.values, ...message.values])].sort();
}

function onTimer(state, name, out) {
  for (const peer of out.peers) out.send(peer, { values: state.values });
}
