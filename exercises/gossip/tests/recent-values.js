// expect: hasn’t learned it by the deadline
// Sends only the newest 50 values.
const init = () => ({ values: [] });
const onStart = (state, out) => out.setTimer("gossip", 200);
const onBroadcast = (state, value) => state.values.push(value);
const onMessage = (state, from, values) => (state.values = [...new Set([...state.values, ...values])]);

function onTimer(state, name, out) {
  for (const peer of out.peers) out.send(peer, state.values.slice(-50));
  onStart(state, out);
}
