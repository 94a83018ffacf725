// expect: write with token 1, although it has seen no higher token
const init = () => ({ disk: { highest: 0 } });

function allowRead({ disk }, token) {
  if (token <= disk.highest) return false;
  disk.highest = token;
  return true;
}

const allowWrite = allowRead;
