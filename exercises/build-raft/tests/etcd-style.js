// A correct design that differs from the reference wherever it can: one ticking timer, PreVote, CheckQuorum with leader
// stickiness, pipelining, backtracking by one entry, a no-op, a commit index and a store on disk, and reads through the log.
const TICK_MS = 50;

const init = () => ({
  role: "follower",
  leader: null,
  ticksLeft: 0,
  poll: null,
  ballots: {},
  progress: {},
  disk: { term: 0, vote: null, log: [], commitIndex: 0, store: {}, results: {} },
});

const quorum = (out) => Math.floor((out.peers.length + 1) / 2) + 1;
const last = ({ log }) => [log.at(-1)?.term ?? 0, log.length];
const rewind = (state) => void (state.ticksLeft = 4 + Math.floor(Math.random() * 5));

function onStart(state, out) {
  rewind(state);
  out.setTimer("tick", 1, TICK_MS);
}

function onTimer(state, name, out) {
  out.setTimer("tick", TICK_MS);
  if (state.role === "leader") for (const peer of out.peers) replicate(state, peer, out);
  if (--state.ticksLeft > 0) return;
  rewind(state);
  if (state.role !== "leader") return canvass(state, "pre", out);
  const active = Object.values(state.progress).filter((peer) => peer.isActive).length + 1;
  for (const peer of Object.values(state.progress)) peer.isActive = false;
  if (active < quorum(out)) follow(state, null);
}

function follow(state, leader) {
  Object.assign(state, { role: "follower", leader, poll: null });
}

function canvass(state, poll, out) {
  const { disk } = state;
  Object.assign(state, { role: poll === "pre" ? "follower" : "candidate", leader: null, poll, ballots: { [out.self]: true } });
  if (poll === "real") Object.assign(disk, { term: disk.term + 1, vote: out.self });
  for (const peer of out.peers) out.send(peer, { type: "ask", poll, t: disk.term, last: last(disk) });
}

function onMessage(state, from, message, out) {
  const { disk } = state;
  if (message.type === "ask" && state.leader && message.t >= disk.term) return;
  if (message.t > disk.term) {
    Object.assign(disk, { term: message.t, vote: null });
    follow(state, null);
  }
  if (message.t < disk.term) {
    if (message.type === "ask" || message.type === "copy") out.send(from, { type: "stale", t: disk.term });
    return;
  }
  ({ ask: onAsk, grant: onGrant, copy: onCopy, ack: onAck })[message.type]?.(state, from, message, out);
}

function onAsk(state, from, { poll, last: [term, length] }, out) {
  const { disk } = state;
  const [ownTerm, ownLength] = last(disk);
  if (term < ownTerm || (term === ownTerm && length < ownLength)) return;
  if (poll === "real") {
    if ((disk.vote ??= from) !== from) return;
    rewind(state);
  }
  out.send(from, { type: "grant", poll, t: disk.term });
}

function onGrant(state, from, { poll }, out) {
  if (poll !== state.poll) return;
  state.ballots[from] = true;
  if (Object.keys(state.ballots).length < quorum(out)) return;
  if (poll === "pre") return canvass(state, "real", out);
  Object.assign(state, { role: "leader", leader: out.self, poll: null, ticksLeft: 8 });
  for (const peer of out.peers) state.progress[peer] = { sent: state.disk.log.length, match: 0, isActive: false };
  onRequest(state, null, out);
}

function onRequest(state, command, out) {
  if (state.role !== "leader") return;
  const { term, log, commitIndex } = state.disk;
  const isSame = (entry) => entry.term === term && entry.command?.client === command.client && entry.command.seq === command.seq;
  if (command && log.slice(commitIndex).some(isSame)) return;
  log.push({ term, command });
  for (const peer of out.peers) replicate(state, peer, out);
}

function replicate(state, peer, out) {
  const { term, log, commitIndex } = state.disk;
  const progress = state.progress[peer];
  const batch = log.slice(progress.sent, progress.sent + 2);
  out.send(peer, { type: "copy", t: term, after: progress.sent, afterTerm: log[progress.sent - 1]?.term ?? 0, batch, commitIndex });
  progress.sent += batch.length;
}

function onCopy(state, from, { after, afterTerm, batch, commitIndex }, out) {
  const { term, log } = state.disk;
  follow(state, from);
  rewind(state);
  if ((log[after - 1]?.term ?? 0) !== afterTerm) return out.send(from, { type: "ack", t: term, refused: Math.min(after, log.length + 1) });
  const fresh = batch.findIndex((entry, offset) => log[after + offset]?.term !== entry.term);
  if (fresh >= 0) log.splice(after + fresh, log.length, ...batch.slice(fresh));
  commit(state, Math.min(commitIndex, after + batch.length), out);
  out.send(from, { type: "ack", t: term, match: after + batch.length });
}

function onAck(state, from, { refused, match }, out) {
  if (state.role !== "leader") return;
  const { term, log } = state.disk;
  const progress = state.progress[from];
  progress.isActive = true;
  if (refused !== undefined) {
    if (refused <= progress.match || refused > progress.sent) return;
    progress.sent = refused - 1;
    return replicate(state, from, out);
  }
  if (match <= progress.match) return;
  progress.match = match;
  progress.sent = Math.max(progress.sent, match);
  const matches = [log.length, ...Object.values(state.progress).map((peer) => peer.match)].sort((one, other) => other - one);
  const index = matches[quorum(out) - 1];
  if (log[index - 1]?.term === term) commit(state, index, out);
  if (progress.sent < log.length) replicate(state, from, out);
}

function commit(state, index, out) {
  const { disk } = state;
  for (; disk.commitIndex < index; disk.commitIndex++) {
    const { command } = disk.log[disk.commitIndex];
    if (!command) continue;
    const { client, seq, op, key, value, expected } = command;
    if (seq > (disk.results[client]?.seq ?? 0)) {
      const current = disk.store[key] ?? null;
      if (op === "put" || (op === "cas" && current === expected)) disk.store[key] = value;
      disk.results[client] = { seq, value: op === "get" ? current : current === expected };
    }
    if (state.role === "leader") out.send(client, { type: "reply", ...disk.results[client] });
  }
}
