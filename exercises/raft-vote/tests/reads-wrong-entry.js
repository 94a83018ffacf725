// expect: A leader has every committed entry
// Takes the term of the second entry from the end.
function onRequestVote({ disk }, { candidate, term, lastLogTerm, logLength }) {
  if (term < disk.term || disk.votedFor !== null) return false;
  if ((lastLogTerm - (disk.log.slice(-2)[0] ?? 0) || logLength - disk.log.length) < 0) return false;
  disk.votedFor = candidate;
  return true;
}
