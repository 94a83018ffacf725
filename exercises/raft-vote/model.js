// Raft (Ongaro and Ousterhout, 2014, Figure 2). An entry is just its term, and AppendEntries always starts at the
// beginning of the log. A new leader appends an entry at once.
const HEARTBEAT_MS = 60;
// Starting points for the last term and the length of a log, around the values at which a number gains a digit.
const TERMS = [1, 2, 3, 9, 10, 11, 99, 100, 119, 120];
const LENGTHS = [0, 1, 2, 3, 4, 9, 10, 11, 99, 100, 119, 120];
const CELLS_MAX = 8;

const resetElectionTimer = (out) => out.setTimer("election", 150, 300);
const lastTerm = (log) => log.at(-1) ?? 0;
const startsWith = (log, prefix) => prefix.every((term, index) => log[index] === term);
const isMajority = (count, out) => 2 * count > out.peers.length + 1;
const below = (limit) => Math.floor(Math.random() * limit);
const pick = (choices) => choices[below(choices.length)];

function requestVotes({ term, log }, out) {
  for (const peer of out.peers) out.send(peer, { type: "vote?", term, lastLogTerm: lastTerm(log), logLength: log.length });
  out.setTimer("resend", HEARTBEAT_MS);
}

function replicate({ term, log }, out) {
  for (const peer of out.peers) out.send(peer, { type: "append", term, log });
  out.setTimer("resend", HEARTBEAT_MS);
}

function campaign(state, out) {
  const { raft } = state.disk;
  Object.assign(state, { role: "candidate", votes: [out.self] });
  Object.assign(raft, { term: raft.term + 1, votedFor: out.self });
  state.disk.vote = out.self;
  out.record({ type: "vote", server: out.self, candidate: out.self, term: raft.term, isGranted: true });
  out.mark("voted");
  resetElectionTimer(out);
  requestVotes(raft, out);
}

function becomeFollower(state, out) {
  if (state.role !== "follower") out.cancelTimer("resend");
  if (state.role === "leader") resetElectionTimer(out);
  state.role = "follower";
}

// Calls the reader's function. Its state consists of `role`, `memory`, and `disk.raft`; the rest is the model's.
function decide(state, request) {
  const protectedPart = ({ role, disk }) => JSON.stringify([role, disk?.term, disk?.log]);
  const own = { role: state.role, ...state.memory, disk: state.disk.raft };
  const before = protectedPart(own);
  const isGranted = Boolean(solution.onRequestVote(own, request));
  if (protectedPart(own) !== before) throw new Error("the function onRequestVote must leave role, term, and log unchanged");
  const { role, disk, ...memory } = own;
  Object.assign(state, { role, memory, disk: { ...state.disk, raft: disk } });
  return isGranted;
}

const handlers = {
  "vote?"(state, from, { term, lastLogTerm, logLength }, out) {
    const { raft: { term: ownTerm, log }, vote: earlier } = state.disk;
    const isGranted = decide(state, { candidate: from, term, lastLogTerm, logLength });
    const logs = { theirs: [lastLogTerm, logLength], ours: [lastTerm(log), log.length] };
    out.record({ type: "vote", server: out.self, candidate: from, term, ownTerm, earlier, isGranted, ...logs });
    out.send(from, { type: isGranted ? "yes" : "no", term: ownTerm });
    if (!isGranted) return;
    state.disk.vote = from;
    out.mark("voted", `votes for ${from}`);
    resetElectionTimer(out);
  },
  yes(state, from, { term }, out) {
    if (state.role !== "candidate" || state.votes.includes(from)) return;
    if (!isMajority(state.votes.push(from), out)) return;
    const { raft } = state.disk;
    Object.assign(state, { role: "leader", acknowledged: {} });
    out.record({ type: "elected", server: out.self, voters: state.votes, term, log: raft.log });
    out.mark("elected");
    out.cancelTimer("election");
    raft.log.push(term);
    replicate(raft, out);
  },
  append(state, from, { term, log }, out) {
    becomeFollower(state, out);
    resetElectionTimer(out);
    // A delayed message must not truncate the log.
    if (!startsWith(state.disk.raft.log, log)) state.disk.raft.log = log;
    out.send(from, { type: "ok", term, length: log.length });
  },
  ok(state, from, { term, length }, out) {
    if (state.role !== "leader" || length <= state.committed) return;
    state.acknowledged[from] = Math.max(state.acknowledged[from] ?? 0, length);
    if (!isMajority(1 + Object.values(state.acknowledged).filter((other) => other >= length).length, out)) return;
    state.committed = length;
    out.record({ type: "committed", server: out.self, term, log: state.disk.raft.log.slice(0, length) });
    out.mark("committed", `commits entry ${length}`);
  },
};

const server = {
  requests: ["time out", "write"],
  // `disk.vote` is the vote that the server really cast in its term, whatever the reader's code stores.
  init: () => ({ role: "follower", committed: 0, votes: [], acknowledged: {}, memory: {}, disk: { vote: null, raft: { term: 0, votedFor: null, log: [] } } }),
  show: ({ role, memory, disk: { raft } }) => ({ role, disk: { ...raft, log: raft.log.length > CELLS_MAX ? `${raft.log.length} entries` : raft.log }, ...memory }),
  inspect: ({ role, memory, disk }) => ({ role, disk: disk.raft, ...memory }),
  band({ role, disk: { raft: { term } } }) {
    if (role !== "follower") return { label: role === "leader" ? `leads term ${term}` : `candidate in term ${term}`, color: term };
  },
  entries: ({ committed, disk: { raft } }) => raft.log.map((term, index) => ({ text: `${term}`, color: term, isSolid: index < committed })).slice(-CELLS_MAX),
  label: ({ type, log }) => (type === "append" && log.length <= 4 ? `append [${log}]` : type),
  showMessage: ({ type, term }) => ({ type, term }),
  onStart(state, out) {
    if (state.disk.raft.term > 0) out.record({ type: "restart", server: out.self });
    resetElectionTimer(out);
  },
  onRequest(state, { name }, out) {
    if (name === "time out") return campaign(state, out);
    if (state.role !== "leader") return;
    state.disk.raft.log.push(state.disk.raft.term);
    replicate(state.disk.raft, out);
  },
  onTimer(state, name, out) {
    if (name === "election") campaign(state, out);
    else (state.role === "candidate" ? requestVotes : replicate)(state.disk.raft, out);
  },
  onMessage(state, from, message, out) {
    const { type, term } = message;
    if (term > state.disk.raft.term) {
      Object.assign(state.disk.raft, { term, votedFor: null });
      state.disk.vote = null;
      becomeFollower(state, out);
    }
    if (term === state.disk.raft.term || type === "vote?") handlers[type]?.(state, from, message, out);
    else if (type === "append") out.send(from, { type: "no", term: state.disk.raft.term });
  },
};

// A server that starts with a random term and log, as if the cluster had been running for a while. It stays a follower
// or candidate, so that the logs remain different.
const veteran = {
  ...server,
  requests: ["time out"],
  onStart(state, out) {
    server.onStart(state, out);
    if (state.disk.raft.term > 0) return;
    const [last, length] = [pick(TERMS), pick(LENGTHS)];
    const log = Array.from({ length }, (_, index) => (index === length - 1 ? last : 1 + below(last))).sort((a, b) => a - b);
    Object.assign(state.disk.raft, { log, term: Math.max(last, pick([1, 8, 9, 98, 99, 120, 120, 120])) });
  },
  onMessage(state, from, message, out) {
    if (message.type !== "yes") server.onMessage(state, from, message, out);
  },
};

// A server whose short log often differs from one term to the next, as if leaders had repaired it in between. The same
// candidates return with similar logs, so a decision that is remembered from an earlier term is soon wrong.
function repairLog({ raft }, out) {
  if (below(2) === 0) return;
  raft.log = Array.from({ length: 1 + below(3) }, () => 1 + below(3)).sort((a, b) => a - b);
  out.note(`log becomes [${raft.log}]`);
}

const repaired = {
  ...veteran,
  onStart(state, out) {
    server.onStart(state, out);
    state.disk.raft.term ||= 3;
  },
  onRequest(state, request, out) {
    repairLog(state.disk, out);
    campaign(state, out);
  },
  onMessage(state, from, message, out) {
    if (message.term > state.disk.raft.term) repairLog(state.disk, out);
    veteran.onMessage(state, from, message, out);
  },
};

const isBehind = ({ theirs, ours }) => theirs !== undefined && (theirs[0] - ours[0] || theirs[1] - ours[1]) < 0;
const isGrant = (record) => record?.type === "vote" && record.isGranted;
const describeLog = ([term, length]) => (length === 0 ? "is empty" : `has ${length} ${length === 1 ? "entry" : "entries"} and ends in term ${term}`);
const describeLogs = ({ server, candidate, theirs, ours }) => `${candidate}’s log ${describeLog(theirs)}, and ${server}’s ${describeLog(ours)}`;
const citeVote = (cite, vote, verb = "votes") => cite(vote, `${verb} for ${vote.candidate === vote.server ? "itself" : vote.candidate}`);

function explainSecondVote(history, second, cite) {
  const { server, term, earlier } = second;
  const first = history.find((vote) => isGrant(vote) && vote.server === server && vote.term === term && vote.candidate === earlier) ?? second;
  const between = history.slice(history.indexOf(first), history.indexOf(second));
  const restart = between.find((record) => record.type === "restart" && record.server === server);
  const before = restart ? ` before it ${cite(restart, "restarted")}` : "";
  return `${server} ${citeVote(cite, second)}, its second vote in term ${term}: it ${citeVote(cite, first, "voted")}${before}`;
}

const isSecondVote = (vote) => isGrant(vote) && Boolean(vote.earlier) && vote.earlier !== vote.candidate;

// A step makes at most one record, so most properties examine only the latest.
const NO_NEEDLESS_REFUSAL = {
  "An eligible candidate gets the vote"({ history, cite }) {
    const vote = history.at(-1);
    if (vote?.type !== "vote" || vote.isGranted || vote.term < vote.ownTerm || vote.earlier || isBehind(vote)) return;
    return `${vote.server} ${cite(vote, `refuses ${vote.candidate}`)}, although it hasn’t voted in term ${vote.term}; ${describeLogs(vote)}`;
  },
};

// The scripted tests continue after a wrong vote, to show the damage that it does.
const HARM = {
  "At most one leader per term"({ history, cite }) {
    const second = history.at(-1);
    const first = second?.type === "elected" && history.find(({ type, term }) => type === "elected" && term === second.term);
    if (!first || first === second) return;
    const vote = history.findLast(isSecondVote);
    const harm = `${second.server} ${cite(second, "becomes leader")} in the term that ${first.server} ${cite(first, "won")}`;
    return vote ? `${explainSecondVote(history, vote, cite)}. So ${harm}` : harm;
  },
  "A leader has every committed entry"({ history, cite }) {
    const commits = history.filter(({ type }) => type === "committed");
    for (const leader of history.filter(({ type }) => type === "elected")) {
      const commit = commits.find(({ term, log }) => term < leader.term && !startsWith(leader.log, log));
      if (!commit) continue;
      const vote = history.findLast((vote) => isGrant(vote) && isBehind(vote) && vote.candidate === leader.server);
      const cause = vote ? `${vote.server} ${citeVote(cite, vote)}, which` : leader.server;
      return `${commit.server} ${cite(commit, `commits the log [${commit.log}]`)}, but ${cause} ${cite(leader, `becomes leader with the log [${leader.log}]`)}`;
    }
  },
  ...NO_NEEDLESS_REFUSAL,
};

// The other tests stop at the wrong vote, which finds mistakes much sooner.
const RULES = {
  "No vote in an old term"({ history, cite }) {
    const vote = history.at(-1);
    if (!isGrant(vote) || !(vote.term < vote.ownTerm)) return;
    return `${vote.server} is already in term ${vote.ownTerm}, but ${cite(vote, `grants ${vote.candidate}’s request from term ${vote.term}`)}`;
  },
  "One vote per term"({ history, cite }) {
    if (isSecondVote(history.at(-1))) return `${explainSecondVote(history, history.at(-1), cite)}. So both could become leader`;
  },
  "No vote for an outdated log"({ history, cite }) {
    const vote = history.at(-1);
    if (isGrant(vote) && !vote.earlier && isBehind(vote)) return `${vote.server} ${citeVote(cite, vote)}, although ${describeLogs(vote)}`;
  },
  ...NO_NEEDLESS_REFUSAL,
};

const cluster = (size, node) => Object.fromEntries(Array.from({ length: size }, (_, index) => [`S${index + 1}`, node]));
// Drops the messages in flight, makes the requests of one server, and lets only `group` communicate.
const among = (group, name, ...requests) => ({ lose: true, requests: requests.map((request) => [name, request]), groups: [group], timers: [] });
const ALL = ["S1", "S2", "S3"];
const FIVE = [...ALL, "S4", "S5"];
const restart = (name) => ({ crash: [name], restart: [name], lose: true, timers: [] });
const scripted = (name, script, safety = HARM, size = 3) => ({ name, nodes: cluster(size, server), script, safety, steps: 0, schedules: 4 });

exercise({
  requires: ["onRequestVote"],
  nodes: cluster(3, server),
  run: [
    ["S1", "time out"],
    ["S1", "write"],
  ],
  faults: { loss: true, duplication: true, delay: true, partition: true, crash: true },
  untimed: true,
  settle: 100,
  maxMessages: 20000,
  maxInFlight: 2000,
  maxStateBytes: 65536,
  safety: RULES,
  tests: [
    scripted("Two candidates ask the same voter", [{ requests: [["S1", "time out"], ["S2", "time out"]], block: [["S1", "S2"], ["S2", "S1"]], timers: [] }]),
    scripted("A voter restarts", [
      { ...among(["S1", "S3"], "S1", "time out"), until: ({ nodes }) => nodes.S1.role === "leader" },
      restart("S3"),
      among(["S2", "S3"], "S2", "time out"),
    ]),
    scripted("A candidate restarts", [among(["S1"], "S1", "time out"), restart("S1"), among(ALL, "S2", "time out")], RULES),
    scripted("A candidate has missed an entry", [among(ALL, "S1", "time out"), among(["S1", "S2"], "S1", "write"), among(["S2", "S3"], "S3", "time out")]),
    scripted("A longer log ends in an older term", [
      among(ALL, "S1", "time out"),
      among(["S1"], "S1", "write", "write"),
      among(["S2", "S3"], "S2", "time out"),
      among(["S1", "S3"], "S1", "time out", "time out"),
    ]),
    {
      ...scripted("An outdated candidate runs against two others", [
        among(FIVE.slice(0, 4), "S1", "time out"),
        { lose: true, requests: ["S1", "S2", "S2", "S1", "S5", "S5", "S5"].map((name) => [name, "time out"]), timers: [] },
      ], RULES, 5),
      schedules: 24,
    },
    scripted("A leader overwrites the voter’s log", [
      among(FIVE, "S1", "time out"),
      among(["S1", "S4"], "S1", "write"),
      among(["S1", "S2", "S3", "S5"], "S2", "time out"),
      among(["S1", "S4"], "S4", "time out", "time out"),
    ], RULES, 5),
    scripted("A refused candidate catches up", [
      among(ALL, "S2", "time out"),
      among(["S2"], "S2", "write", "write", "write"),
      among(["S1", "S3"], "S1", "time out"),
      among(["S2", "S3"], "S2", "time out", "time out"),
      among(["S1", "S3"], "S1", "time out", "time out"),
      among(ALL, "S1", "write"),
      among(["S2", "S3"], "S2", "time out"),
    ], RULES),
    { name: "Random faults", maxRequests: 8, steps: 80, schedules: 80 },
    { name: "Random faults on five servers", nodes: cluster(5, server), maxRequests: 8, steps: 120, schedules: 24 },
    { name: "Terms and logs pass 9 and 99", nodes: cluster(5, veteran), faults: { delay: true, crash: true }, minRequests: 4, maxRequests: 6, duration: 200, steps: 40, schedules: 160 },
    { name: "Logs change between elections", nodes: cluster(3, repaired), minRequests: 16, maxRequests: 24, steps: 120, schedules: 30 },
    { name: "A long run with random faults", minRequests: 40, maxRequests: 40, duration: 2000, steps: 400, schedules: 3 },
    {
      name: "A voter takes part in 120 elections",
      // Only the requests arrive, so no candidate wins.
      script: Array(120).fill({ ...among(["S1", "S2"], "S1", "time out"), block: [["S2", "S1"]] }),
      steps: 40,
      schedules: 1,
    },
  ],
});
