// A correct design: slow timers, nested messages, log backtracking by a whole term, and
// ReadIndex with a no-op.
const PULSE_MS = 100;
const init = (self, peers) => ({
  role: "follower", ballots: {},
  disk: { term: 0, backed: null, log: [] },
  track: {},
  commitIndex: 0,
  data: {}, seen: {}, applied: 0,
  round: 0, reads: [],
});
const quorum = (out) => Math.floor((out.peers.length + 1) / 2) + 1;
const tell = (s, out, to, type, body = {}) => out.send(to, { type, epoch: s.disk.term, body });
const snooze = (out) => out.setTimer("patience", 400, 600);
const termOf = (s, i) => (i === 0 ? 0 : s.disk.log[i - 1]?.term);
const tip = (s) => [s.disk.log.at(-1)?.term ?? 0, s.disk.log.length];
const onStart = (s, out) => snooze(out);
function ship(s, out, p) {
  const after = s.track[p].next - 1;
  const batch = s.disk.log.slice(after, after + 2);
  tell(s, out, p, "SYNC", { anchor: [after, termOf(s, after)], batch, safe: s.commitIndex, round: s.round });
}
function pulse(s, out) {
  for (const p of out.peers) ship(s, out, p);
  out.setTimer("pulse", PULSE_MS);
}
function onTimer(s, name, out) {
  if (s.role === "leader") return name === "pulse" && pulse(s, out);
  if (name !== "patience") return;
  s.disk.term++;
  s.disk.backed = out.self;
  Object.assign(s, { role: "candidate", ballots: { [out.self]: true } });
  snooze(out);
  for (const p of out.peers) tell(s, out, p, "CANVASS", { tip: tip(s) });
}
const handlers = {
  CANVASS(s, from, m, out) {
    const [[t, i], [myT, myI]] = [m.tip, tip(s)];
    const fresh = (t - myT || i - myI) >= 0;
    const yes = !m.stale && fresh && (s.disk.backed ??= from) === from;
    if (yes) snooze(out);
    tell(s, out, from, "BALLOT", { yes });
  },
  BALLOT(s, from, { stale, yes }, out) {
    if (stale || s.role !== "candidate" || !yes) return;
    s.ballots[from] = true;
    if (Object.keys(s.ballots).length < quorum(out)) return;
    s.role = "leader";
    for (const p of out.peers) s.track[p] = { next: s.disk.log.length + 1, match: 0, heard: 0 };
    s.disk.log.push({ term: s.disk.term, command: null });
    pulse(s, out);
  },
  SYNC(s, from, m, out) {
    if (m.stale) return tell(s, out, from, "DEPOSED");
    s.role = "follower";
    snooze(out);
    const { log } = s.disk, [after, anchorTerm] = m.anchor;
    if (termOf(s, after) !== anchorTerm) {
      const clash = termOf(s, after) ?? null;
      const first = clash === null ? log.length + 1 : log.findIndex((e) => e.term === clash) + 1;
      return tell(s, out, from, "REWIND", { clash, first, round: m.round });
    }
    for (const [k, e] of m.batch.entries()) {
      if (termOf(s, after + k + 1) !== e.term) log.splice(after + k, Infinity, e);
    }
    const upTo = after + m.batch.length;
    commit(s, Math.min(m.safe, upTo), out);
    tell(s, out, from, "SYNCED", { upTo, round: m.round });
  },
  SYNCED(s, from, m, out) {
    if (m.stale || s.role !== "leader") return;
    const t = s.track[from], moved = m.upTo > t.match;
    t.match = Math.max(t.match, m.upTo);
    t.next = Math.max(t.next, t.match + 1);
    const n = [s.disk.log.length, ...out.peers.map((p) => s.track[p].match)].toSorted((a, b) => b - a)[quorum(out) - 1];
    if (termOf(s, n) === s.disk.term) commit(s, n, out);
    t.heard = Math.max(t.heard, m.round);
    serve(s, out);
    if (moved && t.next <= s.disk.log.length) ship(s, out, from);
  },
  REWIND(s, from, { stale, clash, first }, out) {
    if (stale || s.role !== "leader") return;
    const t = s.track[from], mine = s.disk.log.findLastIndex((e) => e.term === clash);
    const next = Math.max(t.match + 1, mine >= 0 ? mine + 2 : first);
    if (next >= t.next) return;
    t.next = next;
    ship(s, out, from);
  },
};
function onMessage(s, from, { type, epoch, body }, out) {
  if (epoch > s.disk.term) {
    if (s.role === "leader") snooze(out);
    Object.assign(s.disk, { term: epoch, backed: null });
    s.role = "follower";
    s.reads = [];
  }
  handlers[type]?.(s, from, { ...body, stale: epoch < s.disk.term }, out);
}
const answer = (out, { client, seq }, value) => out.send(client, { type: "reply", seq, value });
function onRequest(s, command, out) {
  if (s.role !== "leader") return;
  if (command.op === "get") s.reads.push({ command, round: ++s.round });
  else s.disk.log.push({ term: s.disk.term, command });
  pulse(s, out);
}
function commit(s, n, out) {
  s.commitIndex = Math.max(s.commitIndex, n);
  while (s.applied < s.commitIndex) {
    const { command } = s.disk.log[s.applied++];
    if (!command) continue;
    const { client, seq } = command;
    if (seq > (s.seen[client]?.seq ?? 0)) s.seen[client] = { seq, result: execute(s, command) };
    if (s.role === "leader") answer(out, command, s.seen[client]?.result);
  }
}
function execute({ data }, { op, key, value, expected }) {
  if (op === "cas" && (data[key] ?? null) !== expected) return false;
  data[key] = value;
  return true;
}
function serve(s, out) {
  if (termOf(s, s.commitIndex) !== s.disk.term) return;
  s.reads = s.reads.filter(({ command, round }) => {
    const acks = 1 + out.peers.filter((p) => s.track[p].heard >= round).length;
    if (acks < quorum(out)) return true;
    answer(out, command, s.data[command.key] ?? null);
    return false;
  });
}

