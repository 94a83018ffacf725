// expect: pass
// The origin repeats each value forever, with one timer for each value and peer.
const init = () => ({ values: [] });

function onBroadcast(state, value, out) {
  state.values.push(value);
  for (const peer of out.peers) onTimer(state, `${peer} ${value}`, out);
}

function onMessage(state, from, value) {
  if (!state.values.includes(value)) state.values.push(value);
}

function onTimer(state, name, out) {
  const [peer, value] = name.split(" ");
  out.send(peer, Number(value));
  out.setTimer(name, 400);
}
