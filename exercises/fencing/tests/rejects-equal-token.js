// expect: the same token as the read before it
const init = () => ({ disk: { highest: 0 } });

function allowRead({ disk }, token) {
  if (token <= disk.highest) return false;
  disk.highest = token;
  return true;
}

const allowWrite = allowRead;
