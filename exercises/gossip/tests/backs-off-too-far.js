// expect: broadcasts the value 7, but S2 hasn’t learned it by the deadline
// Sends a value after 0.1, 0.4, 1.3, 4, and 12.1 s. Only a broadcast just before 2 s misses the deadline.
const init = () => ({ values: [], delay: 0 });

function onBroadcast(state, value, out) {
  state.values.push(value);
  state.delay = 100;
  out.setTimer("gossip", state.delay);
}

function onTimer(state, name, out) {
  for (const peer of out.peers) out.send(peer, { values: state.values });
  state.delay *= 3;
  out.setTimer("gossip", state.delay);
}

function onMessage(state, from, { values }) {
  state.values = [...new Set([...state.values, ...values])];
}
