// expect: hasn’t learned it by the deadline
// An acknowledgment doesn't say what it is for, so that of one value ends the retries of the next.
const init = () => ({ values: [] });

function onBroadcast(state, value, out) {
  state.values.push(value);
  for (const peer of out.peers) onTimer(state, peer, out);
}

function onTimer(state, peer, out) {
  out.send(peer, { type: "gossip", values: state.values });
  out.setTimer(peer, 100);
}

function onMessage(state, from, { type, values }, out) {
  if (type === "ack") return out.cancelTimer(from);
  state.values = [...new Set([...state.values, ...values])];
  out.send(from, { type: "ack" });
}
