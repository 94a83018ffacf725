// expect: adds it a second time
function init(self, peers) {
  return { values: [], pending: [] };
}

function onBroadcast(state, value, out) {
  state.values.push(value);
  for (const peer of out.peers) {
    state.pending.push([peer, value]);
  }
  sendPending(state, out);
}

function onMessage(state, from, message, out) {
  const { type, value } = message;
  if (type === "ack") {
    state.pending = state.pending.filter(
      ([p, v]) => p !== from || v !== value,
    );
    return;
  }
  if (value) {
    state.values.push(value);
  }
  // The previous ack may have been lost.
  out.send(from, { type: "ack", value });
}

function onTimer(state, name, out) {
  sendPending(state, out);
}

function sendPending(state, out) {
  for (const [peer, value] of state.pending) {
    out.send(peer, { type: "gossip", value });
  }
  if (state.pending.length > 0) {
    out.setTimer("retry", 100);
  }
}
