// A correct design: commands wait for the next heartbeat, each rejection moves the next index back by
// one entry, and reads use ReadIndex with a no-op.
function init(self, peers) {
  return { role: "follower", votes: [], next: {}, match: {}, commitIndex: 0,
    reads: [], round: 0, acked: {}, data: {}, sessions: {}, disk: { term: 0, votedFor: null, log: [] } };
}

function resetElection(out) {
  out.setTimer("election", 200, 400);
}

function onStart(state, out) {
  resetElection(out);
}

function isMajority(n, out) {
  return n > (out.peers.length + 1) / 2;
}

function termAt(state, i) {
  const e = state.disk.log[i - 1];
  return e ? e.term : 0;
}

function sendAppend(state, p, out) {
  const prevIndex = state.next[p] - 1;
  out.send(p, {
    type: "append", term: state.disk.term, round: state.round,
    commit: state.commitIndex, prevIndex, prevTerm: termAt(state, prevIndex),
    entries: state.disk.log.slice(prevIndex, prevIndex + 2),
  });
}

function onRequest(state, command, out) {
  if (state.role !== "leader") return;
  if (command.op === "get") {
    state.round++;
    state.reads.push({ command, round: state.round });
    return heartbeat(state, out);
  }
  state.disk.log.push({ term: state.disk.term, command });
}

function answerReads(state, out) {
  if (termAt(state, state.commitIndex) !== state.disk.term) return;
  state.reads = state.reads.filter(r => {
    const n = 1 + out.peers.filter(p => state.acked[p] >= r.round).length;
    if (!isMajority(n, out)) return true;
    const c = r.command;
    out.send(c.client, { type: "reply", seq: c.seq, value: state.data[c.key] ?? null });
    return false;
  });
}

function commitUpTo(state, n, out) {
  while (state.commitIndex < n) {
    const c = state.disk.log[state.commitIndex++].command;
    if (!c) continue;
    const value = apply(state, c);
    if (state.role === "leader") out.send(c.client, { type: "reply", seq: c.seq, value });
  }
}

function apply(state, c) {
  const s = state.sessions[c.client];
  if (s && c.seq <= s.seq) return s.result;
  let result = true;
  if (c.op === "cas") result = (state.data[c.key] ?? null) === c.expected;
  if (result) state.data[c.key] = c.value;
  state.sessions[c.client] = { seq: c.seq, result };
  return result;
}

function tryCommit(state, out) {
  for (let i = state.disk.log.length; i > state.commitIndex; i--) {
    const copies = 1 + out.peers.filter(p => state.match[p] >= i).length;
    if (isMajority(copies, out) && termAt(state, i) === state.disk.term) commitUpTo(state, i, out);
  }
}

function heartbeat(state, out) {
  for (const p of out.peers) sendAppend(state, p, out);
  out.setTimer("heartbeat", 75);
}

function onTimer(state, name, out) {
  if (name === "election" && state.role !== "leader") {
    state.disk.term++;
    state.role = "candidate";
    state.disk.votedFor = out.self;
    state.votes = [out.self];
    resetElection(out);
    for (const p of out.peers) out.send(p, { type: "askVote", term: state.disk.term,
      lastIndex: state.disk.log.length, lastTerm: termAt(state, state.disk.log.length) });
  }
  if (name === "heartbeat" && state.role === "leader") heartbeat(state, out);
}

function onMessage(state, from, m, out) {
  const d = state.disk;
  if (m.term > d.term) {
    d.term = m.term;
    d.votedFor = null;
    state.reads = [];
    if (state.role === "leader") resetElection(out);
    state.role = "follower";
  }
  if (m.type === "askVote") {
    const myTerm = termAt(state, d.log.length);
    const fresh = m.lastTerm > myTerm || (m.lastTerm === myTerm && m.lastIndex >= d.log.length);
    const ok = fresh && m.term === d.term && (d.votedFor === null || d.votedFor === from);
    if (ok) {
      d.votedFor = from;
      resetElection(out);
    }
    out.send(from, { type: "vote", term: d.term, ok });
  }
  if (m.type === "vote" && m.term === d.term && m.ok && state.role === "candidate") {
    if (!state.votes.includes(from)) state.votes.push(from);
    if (isMajority(state.votes.length, out)) {
      state.role = "leader";
      for (const p of out.peers) {
        state.next[p] = d.log.length + 1;
        state.match[p] = 0;
        state.acked[p] = 0;
      }
      d.log.push({ term: d.term, command: null });
      heartbeat(state, out);
    }
  }
  if (m.type === "append") {
    if (m.term < d.term) return out.send(from, { type: "appended", term: d.term, ok: false });
    state.role = "follower";
    resetElection(out);
    if (m.prevIndex > 0 && termAt(state, m.prevIndex) !== m.prevTerm) {
      return out.send(from, { type: "appended", term: d.term, ok: false });
    }
    m.entries.forEach((e, k) => {
      const i = m.prevIndex + k + 1;
      if (i <= d.log.length && termAt(state, i) !== e.term) d.log.length = i - 1;
      if (i > d.log.length) d.log.push(e);
    });
    commitUpTo(state, Math.min(m.commit, m.prevIndex + m.entries.length), out);
    out.send(from, { type: "appended", term: d.term, ok: true, round: m.round, upTo: m.prevIndex + m.entries.length });
  }
  if (m.type === "appended" && m.term === d.term && state.role === "leader") {
    if (m.ok) {
      state.match[from] = Math.max(state.match[from], m.upTo);
      state.next[from] = state.match[from] + 1;
      state.acked[from] = Math.max(state.acked[from], m.round);
      tryCommit(state, out);
      answerReads(state, out);
    } else state.next[from] = Math.max(1, state.next[from] - 1);
    if (state.next[from] <= d.log.length) sendAppend(state, from, out);
  }
}
