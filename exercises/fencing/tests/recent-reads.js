// expect: No update is lost
// Remembers the tokens of the last 20 reads, even if all of them repeat a stale one.
const init = () => ({ disk: { tokens: [] } });
const allowWrite = ({ disk }, token) => token >= Math.max(...disk.tokens);

function allowRead(state, token) {
  state.disk.tokens = [...state.disk.tokens.slice(-19), token];
  return allowWrite(state, token);
}
