function init() {
  return { disk: { highest: 0 } };
}

// A read fences off older clients too.
// Otherwise one of them could write
// between this read and its write.
function allowRead(state, token) {
  return fence(state.disk, token);
}

function allowWrite(state, token) {
  return fence(state.disk, token);
}

function fence(disk, token) {
  if (token < disk.highest) return false;
  disk.highest = token;
  return true;
}
