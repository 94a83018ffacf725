function init(self, peers) {
  return { role: "follower", disk: { term: 0 } };
}

function onStart(state, out) {
  out.setTimer("election", 150, 300);
}

function onTimer(state, name, out) {
  // Start an election, or send heartbeats.
}

function onMessage(state, from, message, out) {
  // Handle requests for votes, votes, and heartbeats.
}
