// A key-value store on Raft (Ongaro and Ousterhout, 2014, Figure 2 and Section 8).
// Log indexes start at 1, so entry n is log[n - 1].
const HEARTBEAT_MS = 75;
const ENTRIES_PER_MESSAGE = 2;

function init(self, peers) {
  return {
    role: "follower",
    votes: [], // The servers that voted for this candidate.
    nextIndex: {}, // For each follower, the next entry to send.
    matchIndex: {}, // For each follower, the last entry that it is known to have.
    commitIndex: 0,
    data: {},
    sessions: {}, // For each client, the seq and result of its last write.
    disk: { term: 0, votedFor: null, log: [] },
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
    state.disk.votedFor = null;
    becomeFollower(state, out);
  }
  if (message.type === "requestVote") onRequestVote(state, from, message, out);
  if (message.type === "vote") onVote(state, from, message, out);
  if (message.type === "append") onAppend(state, from, message, out);
  if (message.type === "appended") onAppended(state, from, message, out);
}

// Every message between servers carries the sender's term.
function send(state, to, message, out) {
  out.send(to, { ...message, term: state.disk.term });
}

function isMajority(count, out) {
  return count > (out.peers.length + 1) / 2;
}

// The term of an entry, or 0 if there is none.
function termAt(log, index) {
  return log[index - 1]?.term ?? 0;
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
  state.disk.votedFor = out.self;
  state.votes = [out.self];
  resetElectionTimer(out);
  const { log } = state.disk;
  const request = { type: "requestVote", lastIndex: log.length, lastTerm: termAt(log, log.length) };
  for (const peer of out.peers) send(state, peer, request, out);
}

// A later last term wins. Only between equal last terms does the length count.
function isUpToDate({ lastIndex, lastTerm }, log) {
  const ownTerm = termAt(log, log.length);
  return lastTerm > ownTerm || (lastTerm === ownTerm && lastIndex >= log.length);
}

function onRequestVote(state, from, message, out) {
  const isFree = state.disk.votedFor === null || state.disk.votedFor === from;
  const granted = message.term === state.disk.term && isFree && isUpToDate(message, state.disk.log);
  if (granted) {
    state.disk.votedFor = from;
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
  for (const peer of out.peers) {
    state.nextIndex[peer] = state.disk.log.length + 1;
    state.matchIndex[peer] = 0;
  }
  sendHeartbeats(state, out);
}

// Replication

function sendHeartbeats(state, out) {
  for (const peer of out.peers) sendEntries(state, peer, out);
  out.setTimer("heartbeat", HEARTBEAT_MS);
}

function sendEntries(state, peer, out) {
  const { log } = state.disk;
  const prevIndex = state.nextIndex[peer] - 1;
  const prevTerm = termAt(log, prevIndex);
  const entries = log.slice(prevIndex, prevIndex + ENTRIES_PER_MESSAGE);
  const { commitIndex } = state;
  send(state, peer, { type: "append", prevIndex, prevTerm, entries, commitIndex }, out);
}

function onAppend(state, from, message, out) {
  // The reply's term makes an outdated leader step down.
  if (message.term < state.disk.term) return send(state, from, { type: "outdated" }, out);
  becomeFollower(state, out);
  resetElectionTimer(out);

  const { log } = state.disk;
  const { prevIndex, prevTerm, entries } = message;
  const reply = (success, index) => send(state, from, { type: "appended", success, index }, out);
  if (termAt(log, prevIndex) !== prevTerm) return reply(false, retryAfter(log, prevIndex));

  let index = prevIndex;
  for (const entry of entries) {
    index += 1;
    // Only a conflict deletes entries, because this message may be older than the log.
    if (termAt(log, index) !== entry.term) log.splice(index - 1, Infinity, entry);
  }
  // Entries after `index` may be left over from another leader.
  commitUpTo(state, Math.min(message.commitIndex, index), out);
  reply(true, index);
}

// The prevIndex that the leader should try next: the end of a short log, or before the conflicting term.
function retryAfter(log, prevIndex) {
  if (prevIndex > log.length) return log.length;
  return log.findIndex((entry) => entry.term === termAt(log, prevIndex));
}

function onAppended(state, from, message, out) {
  if (state.role !== "leader" || message.term !== state.disk.term) return;
  // Replies can arrive late or twice, so a success only moves forward, and a failure only back.
  const previous = state.nextIndex[from];
  if (message.success) {
    state.nextIndex[from] = Math.max(previous, message.index + 1);
    state.matchIndex[from] = Math.max(state.matchIndex[from], message.index);
    advanceCommitIndex(state, out);
  } else {
    state.nextIndex[from] = Math.min(previous, message.index + 1);
  }
  const next = state.nextIndex[from];
  if (next !== previous && next <= state.disk.log.length) sendEntries(state, from, out);
}

// Commits

function advanceCommitIndex(state, out) {
  const { term, log } = state.disk;
  for (let index = log.length; index > state.commitIndex; index--) {
    const copies = 1 + out.peers.filter((peer) => state.matchIndex[peer] >= index).length;
    // An entry of an earlier term can be overwritten even on a majority (Figure 8).
    if (isMajority(copies, out) && termAt(log, index) === term) commitUpTo(state, index, out);
  }
}

function commitUpTo(state, index, out) {
  while (state.commitIndex < index) {
    state.commitIndex += 1;
    const { term, command } = state.disk.log[state.commitIndex - 1];
    const value = apply(state, command);
    if (state.role === "leader" && term === state.disk.term) {
      out.send(command.client, { type: "reply", seq: command.seq, value });
    }
  }
}

// Clients

function onRequest(state, command, out) {
  if (state.role !== "leader") return;
  state.disk.log.push({ term: state.disk.term, command });
  sendHeartbeats(state, out);
}

// Every server applies the same commands in the same order, so all have the same data and sessions.
function apply(state, { client, seq, op, key, value, expected }) {
  const session = state.sessions[client];
  // The client ignores replies to its earlier requests, so only the last result is needed.
  if (session && seq <= session.seq) return session.result;
  const result = op === "put" || (state.data[key] ?? null) === expected;
  if (result) state.data[key] = value;
  state.sessions[client] = { seq, result };
  return result;
}
