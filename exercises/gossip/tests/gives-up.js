// expect: hasn’t learned it by the deadline
// Stops after 50 quiet rounds, which take five seconds.
const init = () => ({ values: [], rounds: 0 });
const onBroadcast = (state, value, out) => onMessage(state, out.self, [value], out);

function onMessage(state, from, values, out) {
  const news = values.filter((value) => !state.values.includes(value));
  if (news.length === 0) return;
  state.values.push(...news);
  state.rounds = 50;
  onTimer(state, "gossip", out);
}

function onTimer(state, name, out) {
  for (const peer of out.peers) out.send(peer, state.values);
  if (--state.rounds > 0) out.setTimer(name, 100);
}
