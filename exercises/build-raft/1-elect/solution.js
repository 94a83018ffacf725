// Raft's leader election (Ongaro and Ousterhout, 2014, Section 5.2).
const HEARTBEAT_MS = 75;

function init(self, peers) {
  return {
    role: "follower",
    votedFor: null,
    votes: [], // The servers that voted for this candidate.
    disk: { term: 0 },
  };
}

function onStart(state, out) {
  resetElectionTimer(out);
}

function onTimer(state, name, out) {
  if (name === "election") startElection(state, out);
  if (name === "heartbeat") sendHeartbeats(state, out);
}

function onMessage(state, from, message, out) {
  if (message.term > state.disk.term) {
    state.disk.term = message.term;
    state.votedFor = null;
    becomeFollower(state, out);
  }
  if (message.type === "requestVote") onRequestVote(state, from, message, out);
  if (message.type === "vote") onVote(state, from, message, out);
  if (message.type === "append") onAppend(state, from, message, out);
}

// Every message between servers carries the sender's term.
function send(state, to, message, out) {
  out.send(to, { ...message, term: state.disk.term });
}

function isMajority(count, out) {
  return count > (out.peers.length + 1) / 2;
}

// Elections

function resetElectionTimer(out) {
  out.setTimer("election", 150, 300);
}

function becomeFollower(state, out) {
  if (state.role === "leader") {
    out.cancelTimer("heartbeat");
    resetElectionTimer(out);
  }
  state.role = "follower";
}

function startElection(state, out) {
  state.role = "candidate";
  state.disk.term += 1;
  state.votedFor = out.self;
  state.votes = [out.self];
  resetElectionTimer(out);
  const request = { type: "requestVote" };
  for (const peer of out.peers) send(state, peer, request, out);
}

function onRequestVote(state, from, message, out) {
  const isFree = state.votedFor === null || state.votedFor === from;
  const granted = message.term === state.disk.term && isFree;
  if (granted) {
    state.votedFor = from;
    resetElectionTimer(out);
  }
  send(state, from, { type: "vote", granted }, out);
}

function onVote(state, from, message, out) {
  if (state.role !== "candidate" || message.term !== state.disk.term) return;
  if (message.granted && !state.votes.includes(from)) state.votes.push(from);
  if (isMajority(state.votes.length, out)) becomeLeader(state, out);
}

function becomeLeader(state, out) {
  state.role = "leader";
  out.cancelTimer("election");
  sendHeartbeats(state, out);
}

// Heartbeats

function sendHeartbeats(state, out) {
  for (const peer of out.peers) send(state, peer, { type: "append" }, out);
  out.setTimer("heartbeat", HEARTBEAT_MS);
}

function onAppend(state, from, message, out) {
  // The reply's term makes an outdated leader step down.
  if (message.term < state.disk.term) return send(state, from, { type: "outdated" }, out);
  becomeFollower(state, out);
  resetElectionTimer(out);
}
