// expect: fail
// A log that is 100 entries longer outweighs a newer term.
function onRequestVote({ disk }, { candidate, term, lastLogTerm, logLength }) {
  if (term < disk.term || disk.votedFor !== null) return false;
  if (100 * (lastLogTerm - (disk.log.at(-1) ?? 0)) + logLength < disk.log.length) return false;
  disk.votedFor = candidate;
  return true;
}
