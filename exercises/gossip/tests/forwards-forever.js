// expect: flood the network
function init() {
  return { values: [] };
}

function onBroadcast(state, value, out) {
  onMessage(state, out.self, { value }, out);
}

function onMessage(state, from, message, out) {
  if (!state.values.includes(message.value)) state.values.push(message.value);
  for (const peer of out.peers) out.send(peer, message);
}
