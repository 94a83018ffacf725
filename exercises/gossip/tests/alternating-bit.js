// expect: hasn’t learned it by the deadline
// Numbers its values modulo 2, so a late copy of the first acknowledgment also counts for the third value.
const init = () => ({ values: [], own: [], done: {} });

function onBroadcast(state, value, out) {
  state.values.push(value);
  state.own.push(value);
  for (const peer of out.peers) onTimer(state, peer, out);
}

function onTimer(state, peer, out) {
  const next = (state.done[peer] ??= 0);
  if (next === state.own.length) return;
  out.send(peer, { type: "gossip", value: state.own[next], bit: next % 2 });
  out.setTimer(peer, 70);
}

function onMessage(state, from, { type, value, bit }, out) {
  if (type === "gossip") {
    if (!state.values.includes(value)) state.values.push(value);
    out.send(from, { type: "ack", bit });
  } else if (state.done[from] < state.own.length && bit === state.done[from] % 2) {
    state.done[from] += 1;
    onTimer(state, from, out);
  }
}
