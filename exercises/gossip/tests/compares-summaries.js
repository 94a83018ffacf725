// expect: hasn’t learned it by the deadline
// Assumes that two nodes have the same values if the count and the sum match.
const init = () => ({ values: [] });
const summaryOf = (values) => `${values.length} ${values.reduce((sum, value) => sum + value, 0)}`;
const onStart = (state, out) => out.setTimer("gossip", 100);
const onBroadcast = (state, value) => state.values.push(value);

function onMessage(state, from, { summary, values }, out) {
  if (values) state.values = [...new Set([...state.values, ...values])];
  else if (summary !== summaryOf(state.values)) out.send(from, { values: state.values });
}

function onTimer(state, name, out) {
  for (const peer of out.peers) out.send(peer, { summary: summaryOf(state.values) });
  onStart(state, out);
}
