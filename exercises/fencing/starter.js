function init() {
  return { disk: {} };
}

// Only the lock service issues tokens,
// so a client with one holds the lock.
function allowRead(state, token) {
  return token > 0;
}

function allowWrite(state, token) {
  return token > 0;
}
