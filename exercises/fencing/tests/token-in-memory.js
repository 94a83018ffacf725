// expect: restarts, and then accepts Ann’s write with token 1
const init = () => ({ highest: 0 });

function allowRead(state, token) {
  state.highest = Math.max(state.highest, token);
  return token === state.highest;
}

const allowWrite = allowRead;
