// expect: pass
// Pushes to one random peer per round.
const init = () => ({ values: [] });
const onStart = (state, out) => out.setTimer("gossip", 60, 100);
const onBroadcast = (state, value) => state.values.push(value);
const onMessage = (state, from, values) => (state.values = [...new Set([...state.values, ...values])]);

function onTimer(state, name, out) {
  out.send(out.peers[Math.floor(Math.random() * out.peers.length)], state.values);
  onStart(state, out);
}
