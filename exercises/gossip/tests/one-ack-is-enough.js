// expect: S4 hasn’t learned it by the deadline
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
      ([, v]) => v !== value,
    );
    return;
  }
  if (!state.values.includes(value)) {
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
