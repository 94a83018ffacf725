// A correct design: PreVote, CheckQuorum, one entry per message with pipelining, log backtracking
// to the follower's commitIndex, a store on disk, and ReadIndex with a no-op only when a read needs one.
const WINDOW = 4;
function init(self, peers) {
  return {
    disk: { term: 0, vote: null, log: [], applied: 0, data: {}, sessions: {} },
    role: "follower", commitIndex: 0, pre: null, votes: [], prog: {}, round: 0, reads: [],
  };
}
function termAt(s, i) { return i > 0 && i <= s.disk.log.length ? s.disk.log[i - 1].term : 0; }
function quorum(out) { return Math.floor((out.peers.length + 1) / 2) + 1; }
function arm(out) { out.setTimer("election", 250, 500); }
function tell(s, out, to, m) { m.term = s.disk.term; out.send(to, m); }
function session(s, c) { return s.disk.sessions[c] || { seq: 0, value: null }; }
function onStart(s, out) { s.commitIndex = s.disk.applied; arm(out); }
function follow(s, out) {
  if (s.role === "leader") { out.cancelTimer("beat"); out.cancelTimer("quorum"); arm(out); }
  s.role = "follower"; s.pre = null; s.votes = []; s.reads = [];
}
function canvass(s, out, type) {
  const n = s.disk.log.length;
  for (const p of out.peers) tell(s, out, p, { type, lastIndex: n, lastTerm: termAt(s, n) });
  arm(out);
}
function upToDate(s, m) {
  const n = s.disk.log.length, t = termAt(s, n);
  return m.lastTerm > t || (m.lastTerm === t && m.lastIndex >= n);
}
function countVote(s, out, from) {
  if (!s.votes.includes(from)) s.votes.push(from);
  if (s.votes.length < quorum(out)) return;
  s.role = "leader"; s.pre = null; s.round = 0; s.reads = [];
  const n = s.disk.log.length;
  for (const p of out.peers) s.prog[p] = { match: 0, sent: n, base: n, epoch: 0, round: 0, heard: false };
  out.cancelTimer("election"); out.setTimer("quorum", 600); out.setTimer("beat", 70);
  for (const p of out.peers) beat(s, out, p);
}
function append(s, out, p, entries) {
  const g = s.prog[p];
  tell(s, out, p, { type: "append", prev: g.sent, prevTerm: termAt(s, g.sent), entries, commit: s.commitIndex, epoch: g.epoch, round: s.round });
  g.sent += entries.length;
}
function pump(s, out, p) {
  const g = s.prog[p];
  let any = false;
  while (g.sent < s.disk.log.length && g.sent - Math.max(g.base, g.match) < WINDOW) {
    append(s, out, p, [s.disk.log[g.sent]]); any = true;
  }
  return any;
}
function beat(s, out, p) { if (!pump(s, out, p)) append(s, out, p, []); }
function onTimer(s, name, out) {
  if (name === "election" && s.role !== "leader") {
    s.pre = [out.self];
    canvass(s, out, "prevote");
  } else if (name === "beat" && s.role === "leader") {
    for (const p of out.peers) beat(s, out, p);
    out.setTimer("beat", 70);
  } else if (name === "quorum" && s.role === "leader") {
    if (1 + out.peers.filter(p => s.prog[p].heard).length < quorum(out)) { follow(s, out); return; }
    for (const p of out.peers) s.prog[p].heard = false;
    out.setTimer("quorum", 600);
  }
}
function commitTo(s, out, n) {
  const d = s.disk;
  if (n > s.commitIndex) s.commitIndex = n;
  while (d.applied < s.commitIndex) {
    const c = d.log[d.applied++].command;
    if (!c) continue;
    if (c.seq > session(s, c.client).seq) {
      const value = c.op === "put" || valueOf(s, c.key) === c.expected;
      if (value) d.data["k:" + c.key] = c.value;
      s.disk.sessions[c.client] = { seq: c.seq, value };
    }
    const done = session(s, c.client);
    if (s.role === "leader" && done.seq === c.seq) out.send(c.client, { type: "reply", seq: c.seq, value: done.value });
  }
}
function valueOf(s, key) { const v = s.disk.data["k:" + key]; return v === undefined ? null : v; }
function agreed(s, out, field, own) {
  return [own, ...out.peers.map(p => s.prog[p][field])].sort((a, b) => b - a)[quorum(out) - 1];
}
function advance(s, out) {
  const n = Math.min(agreed(s, out, "match", s.disk.log.length), s.disk.log.length);
  if (termAt(s, n) === s.disk.term) commitTo(s, out, n);
  if (termAt(s, s.commitIndex) !== s.disk.term) return;
  const round = agreed(s, out, "round", s.round);
  for (const r of s.reads) if (r.round <= round) out.send(r.client, { type: "reply", seq: r.seq, value: valueOf(s, r.key) });
  s.reads = s.reads.filter(r => r.round > round);
}
function onRequest(s, c, out) {
  if (s.role !== "leader") return;
  const d = s.disk;
  if (c.op === "get") {
    if (s.reads.some(r => r.client === c.client && r.seq === c.seq)) return;
    if (termAt(s, d.log.length) !== d.term) d.log.push({ term: d.term, command: null });
    s.reads.push({ client: c.client, seq: c.seq, key: c.key, round: ++s.round });
    for (const p of out.peers) beat(s, out, p);
    return;
  }
  const done = session(s, c.client);
  if (c.seq <= done.seq) {
    if (c.seq === done.seq) out.send(c.client, { type: "reply", seq: c.seq, value: done.value });
    return;
  }
  if (d.log.slice(d.applied).some(e => e.term === d.term && e.command && e.command.client === c.client && e.command.seq === c.seq)) return;
  d.log.push({ term: d.term, command: c });
  for (const p of out.peers) pump(s, out, p);
}
function onMessage(s, from, m, out) {
  const d = s.disk;
  if (m.term > d.term) { d.term = m.term; s.disk.vote = null; follow(s, out); }
  if (m.term < d.term) {
    if (m.type === "append" || m.type === "vote" || m.type === "prevote") tell(s, out, from, { type: "stale" });
    return;
  }
  if (m.type === "prevote") {
    if (upToDate(s, m)) tell(s, out, from, { type: "prevoted" });
  } else if (m.type === "prevoted") {
    if (!s.pre) return;
    if (!s.pre.includes(from)) s.pre.push(from);
    if (s.pre.length < quorum(out)) return;
    d.term++; s.disk.vote = out.self; s.role = "candidate"; s.pre = null; s.votes = [out.self];
    canvass(s, out, "vote");
  } else if (m.type === "vote") {
    if ((s.disk.vote === null || s.disk.vote === from) && upToDate(s, m)) {
      s.disk.vote = from; s.pre = null; arm(out);
      tell(s, out, from, { type: "voted" });
    }
  } else if (m.type === "voted") {
    if (s.role === "candidate") countVote(s, out, from);
  } else if (m.type === "append") {
    follow(s, out); arm(out);
    if (m.prev > d.log.length || termAt(s, m.prev) !== m.prevTerm) {
      const hint = m.prev > d.log.length ? d.log.length : s.commitIndex;
      tell(s, out, from, { type: "ack", ok: false, hint, epoch: m.epoch, round: m.round });
      return;
    }
    const e = m.entries[0], end = m.prev + m.entries.length;
    if (e && termAt(s, end) !== e.term) { d.log.length = m.prev; d.log.push(e); }
    commitTo(s, out, Math.min(m.commit, end));
    tell(s, out, from, { type: "ack", ok: true, match: end, round: m.round });
  } else if (m.type === "ack" && s.role === "leader") {
    const g = s.prog[from];
    g.heard = true; g.round = Math.max(g.round, m.round);
    if (m.ok) {
      g.match = Math.max(g.match, m.match); g.sent = Math.max(g.sent, g.match);
      advance(s, out); pump(s, out, from);
    } else {
      advance(s, out);
      if (m.epoch === g.epoch) {
        g.epoch++; g.sent = g.base = Math.max(g.match, Math.min(m.hint, d.log.length));
        beat(s, out, from);
      }
    }
  }
}
