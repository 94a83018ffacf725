// expect: hasn’t learned it by the deadline
// Takes two sets to be equal if their sizes, lowest values, and highest values are.
const init = () => ({ values: [] });
const digest = (values) => `${values.length} ${Math.min(...values)} ${Math.max(...values)}`;
const onStart = (state, out) => out.setTimer("gossip", 150);
const onBroadcast = (state, value) => void state.values.push(value);

function onTimer(state, name, out) {
  for (const peer of out.peers) out.send(peer, { type: "digest", digest: digest(state.values) });
  onStart(state, out);
}

function onMessage(state, from, message, out) {
  if (message.type === "values") state.values = [...new Set([...state.values, ...message.values])];
  else if (message.digest !== digest(state.values)) out.send(from, { type: "values", values: state.values });
}
