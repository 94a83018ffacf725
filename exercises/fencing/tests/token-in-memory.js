// expect: with token 2 before it restarted
const init = () => ({ highest: 0 });

function allowRead(state, token) {
  state.highest = Math.max(state.highest, token);
  return token === state.highest;
}

const allowWrite = allowRead;
