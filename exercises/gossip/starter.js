function init(self, peers) {
  return { values: [] };
}

function onBroadcast(state, value, out) {
  learn(state, value, out);
}

function onMessage(state, from, message, out) {
  learn(state, message.value, out);
}

function learn(state, value, out) {
  if (state.values.includes(value)) return;
  state.values.push(value);
  for (const peer of out.peers) {
    out.send(peer, { type: "gossip", value });
  }
}
