// Bugs to plant in the reference solutions, for tests/exercises/raft-bugs.mjs.
//
// `stage` is the first stage in which a bug can do harm. `edits` are pairs of a text that occurs once in that stage's
// solution, and its replacement. `expect` matches the failure's message. `source` is a report of the same mistake in a real
// implementation or specification. The landing tier runs the bugs that have `isSample`.

const TWO_LEADERS = /One leader per term/;
const NO_LEADER = /A leader is elected/;
const BAD_LOG = /Log matching|Logs follow the leader/;
const STUCK = /Followers catch up|Every request is answered/;
const LOST_ENTRY = /Entries on a majority survive/;
const BAD_COMMIT = /Commits are final|Committed entries are never lost/;
const NOT_LINEARIZABLE = /Linearizability/;

const inMemory = (name, value) => [
  ["function onStart(state, out) {", `function onStart(state, out) {\n  state.disk.${name} = ${value};`],
];
const VOTE_GUARD = 'if (state.role !== "candidate" || message.term !== state.disk.term) return;';
const REPLY_GUARD = 'if (state.role !== "leader" || message.term !== state.disk.term) return;';
const UP_TO_DATE = "lastTerm > ownTerm || (lastTerm === ownTerm && lastIndex >= log.length)";
const CHECK = "if (termAt(log, prevIndex) !== prevTerm) return";
const STORE = "if (termAt(log, index) !== entry.term) log.splice(index - 1, Infinity, entry);";
const BACK_OFF = "Math.min(previous, message.index + 1)";
const FOLLOW_COMMIT = "commitUpTo(state, Math.min(message.commitIndex, index), out);";
const DUPLICATE = "if (session && seq <= session.seq) return session.result;";
const FIRST_COMMIT = "  if (termAt(state.disk.log, state.commitIndex) !== state.disk.term) return;\n";
const NO_OP = "  state.disk.log.push({ term: state.disk.term, command: null });\n";

const ADD_NO_OP = ["  sendHeartbeats(state, out);\n}\n\n// Replication", `${NO_OP}  sendHeartbeats(state, out);\n}\n\n// Replication`];
const SKIP_NO_OP = ["state.disk.log[state.commitIndex - 1];", "state.disk.log[state.commitIndex - 1];\n    if (!command) continue;"];

/** Changes that keep a stage's solution correct. That stage's bugs are also planted on top of each. */
export const designs = [
  { stage: 2, name: "with a no-op", edits: [ADD_NO_OP] },
  { stage: 3, name: "with a no-op", edits: [ADD_NO_OP] },
  { stage: 4, name: "with a no-op", edits: [ADD_NO_OP, SKIP_NO_OP] },
  { stage: 5, name: "with a no-op", edits: [ADD_NO_OP, SKIP_NO_OP] },
];

export const bugs = [
  // Stage 1
  {
    stage: 1, name: "The vote is cleared on stepping down in the same term", expect: TWO_LEADERS, isSample: true,
    edits: [['  state.role = "follower";\n', '  state.role = "follower";\n  ("votedFor" in state ? state : state.disk).votedFor = null;\n']],
    source: "https://github.com/camunda/camunda/pull/5368",
  },
  {
    stage: 1, name: "A duplicate vote is counted", expect: TWO_LEADERS,
    edits: [[" && !state.votes.includes(from)", ""]],
  },
  {
    stage: 1, name: "A vote from an old term is counted", expect: TWO_LEADERS,
    edits: [[VOTE_GUARD, 'if (state.role !== "candidate") return;']],
  },
  {
    stage: 1, name: "A higher term in a reply is ignored", expect: /A replaced leader steps down/,
    edits: [["if (message.term > state.disk.term) {", 'if (message.term > state.disk.term && ["requestVote", "append"].includes(message.type)) {']],
  },
  {
    stage: 1, name: "A higher term in a reply is adopted without stepping down", expect: TWO_LEADERS,
    edits: [["null;\n    becomeFollower(state, out);", 'null;\n    if (["requestVote", "append"].includes(message.type)) becomeFollower(state, out);']],
  },
  {
    stage: 1, name: "A candidate doesn't record its own vote", expect: TWO_LEADERS,
    edits: [["votedFor = out.self;", "votedFor = null;"]],
    source: "https://github.com/vesoft-inc/nebula/pull/3415",
  },
  {
    stage: 1, name: "A vote is never cleared", expect: NO_LEADER,
    edits: [[".votedFor = null;\n    becomeFollower", ".votedFor ??= null;\n    becomeFollower"]],
    source: "https://github.com/butaneprotocol/oracles/pull/18",
  },
  {
    stage: 1, name: "Votes carry over to the next election", expect: TWO_LEADERS,
    edits: [["state.votes = [out.self];", "if (state.votes.length === 0) state.votes = [out.self];"]],
  },
  {
    stage: 1, name: "A request from an old term gets a vote", expect: TWO_LEADERS,
    edits: [["message.term === state.disk.term && isFree", "isFree"], ["out.send(to, { ...message, term: state.disk.term });", "out.send(to, { term: state.disk.term, ...message });"],
      ["    resetElectionTimer(out);\n  }\n  send(state, from, { type: \"vote\", granted }", "    resetElectionTimer(out);\n  }\n  send(state, from, { type: \"vote\", granted, term: granted ? message.term : state.disk.term }"]],
  },
  {
    stage: 1, name: "Two votes always win", expect: TWO_LEADERS,
    edits: [["isMajority(state.votes.length, out)", "state.votes.length >= 2"]],
  },
  {
    stage: 1, name: "A failed election isn't repeated", expect: NO_LEADER,
    edits: [["[out.self];\n  resetElectionTimer(out);", "[out.self];"]],
  },
  {
    stage: 1, name: "A candidate ignores the winner's heartbeats", expect: /A working leader stays in office/,
    edits: [["  becomeFollower(state, out);\n  resetElectionTimer(out);", '  if (state.role === "candidate") return;\n  resetElectionTimer(out);']],
  },
  {
    stage: 1, name: "A leader keeps its election timer", expect: /A working leader stays in office/,
    edits: [['  out.cancelTimer("election");\n', ""], ['if (name === "heartbeat")', 'if (name === "heartbeat" && state.role === "leader")']],
  },

  // Stage 2
  {
    stage: 2, name: "A reordered append truncates the log", expect: BAD_LOG, isSample: true,
    edits: [["let index = prevIndex;", "let index = prevIndex;\n  log.length = prevIndex;"]],
    source: "https://github.com/lerna-stack/akka-entity-replication/pull/151",
  },
  {
    stage: 2, name: "Each stale refusal lowers nextIndex", expect: /Followers catch up|Every request is answered|Log matching|Logs follow the leader|log\[/,
    edits: [[BACK_OFF, "previous - 1"], [CHECK, "if (prevIndex < 0 || termAt(log, prevIndex) !== prevTerm) return"]],
    source: "https://github.com/andreev-io/little-raft/pull/18",
  },
  {
    stage: 2, name: "A follower doesn't report progress for entries that it already has", expect: STUCK,
    edits: [["let index = prevIndex;", "let index = prevIndex;\n  const hadAll = entries.every((entry, offset) => termAt(log, prevIndex + offset + 1) === entry.term);"],
      ["reply(true, index);", "reply(true, hadAll ? prevIndex : index);"]],
    source: "https://github.com/yugabyte/yugabyte-db/issues/8879",
  },
  {
    stage: 2, name: "The first entry after a conflict is dropped", expect: /Log matching|Logs follow the leader|Followers catch up/,
    edits: [[STORE, "if (index > log.length) log.push(entry);\n    else if (termAt(log, index) !== entry.term) log.length = index - 1;"]],
    source: "https://github.com/amino-os/Amino.Run/pull/143",
  },
  {
    stage: 2, name: "A follower accepts entries from an old term", expect: BAD_LOG,
    edits: [['if (message.term < state.disk.term) return send(state, from, { type: "outdated" }, out);', 'if (message.term < state.disk.term) send(state, from, { type: "outdated" }, out);\n  if (message.term < state.disk.term && state.role !== "follower") return;']],
    source: "https://github.com/jasonrogena/lightraft/pull/11",
  },
  {
    stage: 2, name: "A conflicting entry is replaced, but those after it stay", expect: /Log matching|Logs follow the leader/,
    edits: [["log.splice(index - 1, Infinity, entry)", "log.splice(index - 1, 1, entry)"]],
  },
  {
    stage: 2, name: "The consistency check compares only lengths", expect: /Log matching|Followers catch up/,
    edits: [[CHECK, "if (prevIndex > log.length) return"]],
  },
  {
    stage: 2, name: "A repeated append is stored twice", expect: BAD_LOG,
    edits: [[STORE, "if (index <= log.length && termAt(log, index) !== entry.term) log.length = index - 1;\n    log.push(entry);"]],
  },
  {
    stage: 2, name: "A heartbeat skips the consistency check", expect: /Followers catch up|Commits are final/,
    edits: [[CHECK, "if (entries.length > 0 && termAt(log, prevIndex) !== prevTerm) return"]],
  },
  {
    stage: 2, name: "A message carries every missing entry", expect: /at most 2/,
    edits: [["prevIndex + ENTRIES_PER_MESSAGE", "log.length"]],
  },

  // Stage 3
  { stage: 3, name: "The vote isn't persisted", expect: TWO_LEADERS, edits: inMemory("votedFor", "null"), isSample: true },
  {
    stage: 3, name: "The log isn't persisted", expect: LOST_ENTRY,
    edits: [["votedFor: null, log: [] },", "votedFor: null },\n    log: [],"], [/state\.disk\.log/g, "state.log"], [/const \{ log \} = state\.disk;/g, "const { log } = state;"]],
  },
  {
    stage: 3, name: "The term isn't persisted", expect: /One leader per term|Logs follow the leader|Entries on a majority survive/,
    edits: [["disk: { term: 0, ", "term: 0,\n    disk: { "], [/state\.disk\.term/g, "state.term"]],
  },
  {
    stage: 3, name: "Logs are compared by length", expect: LOST_ENTRY,
    edits: [[UP_TO_DATE, "lastIndex >= log.length"]],
    source: "https://github.com/sile/noraft/pull/22",
  },
  {
    stage: 3, name: "A candidate needs both the later term and the longer log", expect: NO_LEADER,
    edits: [[UP_TO_DATE, "lastTerm >= ownTerm && lastIndex >= log.length"]],
    source: "https://github.com/hashicorp/raft/issues/94",
  },
  {
    stage: 3, name: "A candidate is refused only if both its term and its index are lower", expect: LOST_ENTRY,
    edits: [[UP_TO_DATE, "!(ownTerm > lastTerm && log.length > lastIndex)"]],
    source: "https://github.com/markwylde/liferaft/pull/6",
  },
  {
    stage: 3, name: "A leader that steps down doesn't set its election timer", expect: NO_LEADER,
    edits: [['out.cancelTimer("heartbeat");\n    resetElectionTimer(out);', 'out.cancelTimer("heartbeat");']],
  },
  {
    stage: 3, name: "A candidate reports its current term as its last entry's", expect: LOST_ENTRY,
    edits: [["lastTerm: termAt(log, log.length)", "lastTerm: state.disk.term"]],
  },

  // Stage 4
  {
    stage: 4, name: "A follower commits past the last new entry", expect: BAD_COMMIT,
    edits: [["Math.min(message.commitIndex, index)", "Math.min(message.commitIndex, log.length)"]],
    source: "https://github.com/atomix/copycat/issues/265",
  },
  {
    stage: 4, name: "A follower commits before the consistency check", expect: BAD_COMMIT,
    edits: [[CHECK, `commitUpTo(state, Math.min(message.commitIndex, prevIndex, log.length), out);\n  ${CHECK}`]],
    source: "https://github.com/rabbitmq/ra/pull/508",
  },
  {
    stage: 4, name: "A follower's commitIndex decreases", expect: /lowered its commitIndex/,
    edits: [[FOLLOW_COMMIT, `${FOLLOW_COMMIT}\n  state.commitIndex = Math.min(message.commitIndex, index);`]],
    source: "https://github.com/ongardie/raft.tla/issues/19",
  },
  {
    stage: 4, name: "A follower commits only when it gets entries", expect: /Followers catch up/,
    edits: [[FOLLOW_COMMIT, `if (entries.length > 0) ${FOLLOW_COMMIT}`]],
    source: "https://github.com/amino-os/Amino.Run/pull/143",
  },
  {
    stage: 4, name: "A follower reports the end of its log as its match", expect: /Commits are final|Committed entries are never lost|Followers catch up/,
    edits: [["reply(true, index);", "reply(true, log.length);"], ["Math.max(previous, message.index + 1)", "Math.min(Math.max(previous, message.index + 1), state.disk.log.length + 1)"]],
    source: "https://github.com/ravendb/ravendb/pull/9330",
  },
  {
    stage: 4, name: "matchIndex is set from the leader's log", expect: BAD_COMMIT,
    edits: [["Math.max(state.matchIndex[from], message.index)", "state.disk.log.length"]],
  },
  {
    stage: 4, name: "matchIndex isn't reset after an election", expect: BAD_COMMIT,
    edits: [["state.matchIndex[peer] = 0;", "state.matchIndex[peer] ??= 0;"]],
  },
  {
    stage: 4, name: "An append reply from an old term is used", expect: BAD_COMMIT, isSample: true,
    edits: [[REPLY_GUARD, 'if (state.role !== "leader") return;'], ["Math.max(previous, message.index + 1)", "Math.min(Math.max(previous, message.index + 1), state.disk.log.length + 1)"]],
  },
  {
    stage: 4, name: "An earlier term's entry is committed by counting (Figure 8)", expect: /Committed entries are never lost/, isSample: true, stepsMax: 40,
    edits: [[" && termAt(log, index) === term", ""]],
  },
  {
    stage: 4, name: "Two copies always commit", expect: BAD_COMMIT,
    edits: [["isMajority(copies, out)", "copies >= 2"]],
  },
  {
    stage: 4, name: "A client is answered by log index alone", expect: /Acknowledged writes are committed/,
    edits: [["commitIndex: 0,", "commitIndex: 0,\n    waiting: {},"],
      ["state.disk.log.push({ term: state.disk.term, command });", "state.waiting[state.disk.log.push({ term: state.disk.term, command })] = command;"],
      ["state.commitIndex += 1;", 'state.commitIndex += 1;\n    const waiting = state.waiting[state.commitIndex];\n    if (waiting && state.role !== "leader") out.send(waiting.client, { type: "reply", seq: waiting.seq });']],
  },

  // Stage 5
  { stage: 5, name: "A retried write is applied twice", expect: NOT_LINEARIZABLE, edits: [[DUPLICATE, ""]], isSample: true },
  {
    stage: 5, name: "Only a repeat of the last command is skipped", expect: NOT_LINEARIZABLE,
    edits: [["seq <= session.seq", "seq === session.seq"]],
  },
  {
    stage: 5, name: "A repeated cas is answered from the current value", expect: NOT_LINEARIZABLE,
    edits: [["return session.result;", 'return op === "put" || state.data[key] === value;']],
  },
  {
    stage: 5, name: "Only the leader keeps sessions", expect: NOT_LINEARIZABLE,
    edits: [["state.sessions[client] = { seq, result };", 'if (state.role === "leader") state.sessions[client] = { seq, result };']],
  },
  {
    stage: 5, name: "Duplicates are detected only when a request arrives", expect: NOT_LINEARIZABLE,
    edits: [[DUPLICATE, ""], ['  if (state.role !== "leader") return;\n', `  if (state.role !== "leader") return;
  const known = state.sessions[command.client];
  if (known && command.seq <= known.seq) return out.send(command.client, { type: "reply", seq: command.seq, value: known.result });\n`]],
  },
  {
    stage: 5, name: "Sessions are on disk, but the store isn't", expect: NOT_LINEARIZABLE,
    edits: [["log: [] },", "log: [], sessions: {} },"], [/state\.sessions/g, "state.disk.sessions"]],
  },
  {
    stage: 5, name: "Sequence numbers are compared as text", expect: NOT_LINEARIZABLE,
    edits: [["seq <= session.seq", "String(seq) <= String(session.seq)"]],
  },
  {
    stage: 5, name: "A retry of an uncommitted command is never answered by a new leader", expect: /Every request is answered/,
    edits: [['  if (state.role !== "leader") return;\n', `  if (state.role !== "leader") return;
  const isQueued = ({ command: other }) => other?.client === command.client && other.seq === command.seq;
  if (state.disk.log.slice(state.commitIndex).some(isQueued)) state.queued = { ...state.queued, [command.client]: command.seq };
  if (state.queued?.[command.client] === command.seq) return;\n`]],
    source: "https://github.com/atomix/atomix/pull/466",
  },

  // Stage 6
  {
    stage: 6, name: "The leader reads locally", expect: NOT_LINEARIZABLE,
    edits: [["if (!isMajority(confirmations, out)) return;", ""], ["round: state.round });", "round: state.round });\n    answerReads(state, out);"]],
    source: "https://github.com/deventlab/d-engine/issues/381",
  },
  {
    stage: 6, name: "The leader reads before its first commit", expect: NOT_LINEARIZABLE, isSample: true,
    edits: [[FIRST_COMMIT, ""]],
    source: "https://github.com/etcd-io/etcd/issues/7331",
  },
  {
    stage: 6, name: "A delayed heartbeat reply confirms a later read", expect: NOT_LINEARIZABLE,
    edits: [["Math.max(state.echoed[from] ?? 0, message.round)", "state.round"]],
    source: "https://github.com/antflydb/antfly/pull/599",
  },
  {
    stage: 6, name: "A read reuses the previous read's confirmation", expect: NOT_LINEARIZABLE,
    edits: [["state.round += 1;", "state.round = 1;"], ["round: state.round });", "round: state.round });\n    answerReads(state, out);"]],
  },
  {
    stage: 6, name: "One follower always confirms a read", expect: NOT_LINEARIZABLE,
    edits: [["!isMajority(confirmations, out)", "confirmations < 2"]],
  },
  {
    stage: 6, name: "Reads wait for a commit, but there is no no-op", expect: /Every request is answered/,
    edits: [[NO_OP, ""]],
  },
  {
    stage: 6, name: "A rejection of an outdated heartbeat confirms a read", expect: NOT_LINEARIZABLE,
    edits: [['{ type: "outdated" }', '{ type: "appended", success: false, index: message.prevIndex, round: message.round }']],
  },
];
