// expect: pass
// Has one timer for each value and peer, whose delay doubles.
const init = () => ({ values: [], delays: {} });

function onBroadcast(state, value, out) {
  state.values.push(value);
  for (const peer of out.peers) onTimer(state, `${peer} ${value}`, out);
}

function onMessage(state, from, { type, value }, out) {
  if (type === "ack") return out.cancelTimer(`${from} ${value}`);
  if (!state.values.includes(value)) state.values.push(value);
  out.send(from, { type: "ack", value });
}

function onTimer(state, name, out) {
  const [peer, value] = name.split(" ");
  out.send(peer, { type: "gossip", value: Number(value) });
  state.delays[name] = 2 * (state.delays[name] ?? 40);
  out.setTimer(name, state.delays[name]);
}
