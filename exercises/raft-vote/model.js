// Raft for three servers (Ongaro and Ousterhout, 2014, Figure 2). An entry is just its term, and AppendEntries always
// starts at the beginning of the log. One other server makes a majority. A leader that hears from no follower for an
// election timeout steps down and campaigns again.
const HEARTBEAT_MS = 60;
// A leader appends an entry per heartbeat until its log has this many and ends in its own term.
const ENTRIES = 3;

const resetElectionTimer = (out) => out.setTimer("election", 120, 200);
const lastTerm = (log) => log.at(-1) ?? 0;
const startsWith = (log, prefix) => prefix.every((term, index) => log[index] === term);

function requestVotes({ disk: { term, log } }, out) {
  for (const peer of out.peers) out.send(peer, { type: "vote?", term, lastLogTerm: lastTerm(log), logLength: log.length });
  out.setTimer("resend", HEARTBEAT_MS);
}

function replicate({ disk: { term, log } }, out) {
  for (const peer of out.peers) out.send(peer, { type: "append", term, log });
  out.setTimer("resend", HEARTBEAT_MS);
}

function becomeFollower(state, out) {
  if (state.role !== "follower") out.cancelTimer("resend");
  state.role = "follower";
}

const handlers = {
  "vote?"(state, from, { term, lastLogTerm, logLength }, out) {
    const { role, committed, disk } = state;
    const [ownTerm, log] = [disk.term, disk.log.join()];
    const isGranted = solution.onRequestVote(state, { candidate: from, term, lastLogTerm, logLength });
    if (state.role !== role || state.committed !== committed || state.disk.term !== ownTerm || state.disk.log.join() !== log) {
      throw new Error("the function onRequestVote must leave role, committed, term, and log unchanged");
    }
    out.send(from, { type: isGranted ? "yes" : "no", term: ownTerm });
    if (!isGranted) return;
    out.record({ type: "vote", server: out.self, candidate: from, term, ownTerm });
    resetElectionTimer(out);
  },
  yes(state, from, { term }, out) {
    if (state.role !== "candidate") return;
    state.role = "leader";
    out.record({ type: "elected", server: out.self, voter: from, term, log: state.disk.log });
    resetElectionTimer(out);
    replicate(state, out);
  },
  append(state, from, { term, log }, out) {
    becomeFollower(state, out);
    resetElectionTimer(out);
    // A delayed message must not truncate the log.
    if (!startsWith(state.disk.log, log)) state.disk.log = log;
    out.send(from, { type: "ok", term, length: log.length });
  },
  ok(state, from, { term, length }, out) {
    const { log } = state.disk;
    if (state.role !== "leader") return;
    resetElectionTimer(out);
    if (length <= state.committed || log[length - 1] !== term) return;
    state.committed = length;
    out.record({ type: "committed", term, log: log.slice(0, length) });
  },
};

const server = {
  init: () => ({ role: "follower", committed: 0, disk: { term: 0, log: [], votedFor: null } }),
  // The role and the term share a row, which leaves one for a field of the reader's.
  show({ role, committed, disk, ...own }) {
    const { term, ...stored } = disk;
    return { role: `${role}, term ${term}`, disk: stored, ...own };
  },
  showMessage({ type, term, log, length }) {
    if (type === "append") return { type, log: `log [${log}]` };
    return type === "ok" ? { type, length } : { type, term };
  },
  onStart({ disk: { term } }, out) {
    if (term > 0) out.record({ type: "restart", server: out.self, term });
    // S1 and S2 compete in the first election, so that S3's vote decides it.
    if (term === 0 && out.self !== "S3") out.setTimer("election", 60);
    else resetElectionTimer(out);
  },
  onTimer(state, name, out) {
    const { disk } = state;
    if (name === "election") {
      state.role = "candidate";
      Object.assign(disk, { term: disk.term + 1, votedFor: out.self });
      out.record({ type: "vote", server: out.self, candidate: out.self, term: disk.term });
      resetElectionTimer(out);
    }
    if (state.role === "candidate") return requestVotes(state, out);
    if (disk.log.length < ENTRIES || lastTerm(disk.log) < disk.term) disk.log.push(disk.term);
    replicate(state, out);
  },
  onMessage(state, from, message, out) {
    const { type, term } = message;
    if (term > state.disk.term) {
      Object.assign(state.disk, { term, votedFor: null });
      becomeFollower(state, out);
    }
    if (term === state.disk.term || type === "vote?") handlers[type]?.(state, from, message, out);
    else if (type === "append") out.send(from, { type: "no", term: state.disk.term });
  },
};

const ofType = (history, type) => history.filter((event) => event.type === type);

exercise({
  requires: ["onRequestVote"],
  nodes: { S1: server, S2: server, S3: server },
  faults: { loss: true, delay: true, partition: true, crash: true },
  duration: 600,
  settle: 1000,
  safety: {
    "At most one leader per term"({ history }) {
      const leaders = ofType(history, "elected");
      for (const second of leaders) {
        const first = leaders.find(({ term }) => term === second.term);
        if (first === second) continue;
        const voter = [second.voter, second.server].find((name) => name === first.voter || name === first.server);
        const choices = [first, second].map(({ server }) => (server === voter ? "itself" : server));
        return `${voter} votes for both ${choices.join(" and ")} in term ${first.term}, so ${first.server} and ${second.server} both become leader`;
      }
    },
    // Without this, a forgotten vote is noticed only in the rare schedules where both candidates go on to win.
    "A vote survives a restart"({ history }) {
      for (const restart of ofType(history, "restart")) {
        const { server, term } = restart;
        const isVote = (event) => event.type === "vote" && event.server === server && event.term === term;
        const index = history.indexOf(restart);
        const first = history.slice(0, index).find(isVote);
        const second = first && history.slice(index).find((event) => isVote(event) && event.candidate !== first.candidate);
        if (!second) continue;
        const choice = first.candidate === server ? "itself" : first.candidate;
        return `${server} forgets that it voted for ${choice} in term ${term} and also votes for ${second.candidate}, so both could become leader`;
      }
    },
    "A leader has every committed entry"({ history }) {
      const commits = ofType(history, "committed");
      for (const { server, voter, term, log } of ofType(history, "elected")) {
        const missed = commits.find((commit) => commit.term < term && !startsWith(log, commit.log));
        if (!missed) continue;
        const reason = log.length > 0 && lastTerm(log) < missed.term ? "ends in an older term than" : "is shorter than";
        return `${voter} elects ${server}, whose log [${log.join(", ")}] ${reason} the committed log [${missed.log.join(", ")}]`;
      }
    },
    "No vote in an old term"({ history }) {
      const vote = history.find(({ term, ownTerm }) => term < ownTerm);
      if (vote) return `${vote.server} is already in term ${vote.ownTerm}, but grants ${vote.candidate}’s request from term ${vote.term}`;
    },
  },
  liveness: {
    "A leader is elected"({ nodes }) {
      if (Object.values(nodes).some(({ role }) => role === "leader")) return;
      return "no candidate gets a vote, even with a log that is as up to date as the voter’s";
    },
  },
});
