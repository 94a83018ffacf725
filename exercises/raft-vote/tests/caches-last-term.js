// expect: No vote for an outdated log
// Assumes that a log of the same length has the same last term.
function onRequestVote(state, { candidate, term, lastLogTerm, logLength }) {
  const { disk } = state;
  if (state.last?.length !== disk.log.length) state.last = { length: disk.log.length, term: disk.log.at(-1) ?? 0 };
  if (term < disk.term || disk.votedFor !== null) return false;
  if ((lastLogTerm - state.last.term || logLength - state.last.length) < 0) return false;
  disk.votedFor = candidate;
  return true;
}
