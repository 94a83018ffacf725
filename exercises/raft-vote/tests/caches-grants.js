// expect: No vote for an outdated log
// Compares the logs again only if one of their lengths has changed.
function onRequestVote({ disk }, { candidate, term, lastLogTerm, logLength }) {
  if (term < disk.term || (disk.votedFor ?? candidate) !== candidate) return false;
  const isBehind = (lastLogTerm - (disk.log.at(-1) ?? 0) || logLength - disk.log.length) < 0;
  const key = `${candidate} ${logLength} ${disk.log.length}`;
  if (isBehind && disk.approved !== key) return false;
  disk.approved = key;
  disk.votedFor = candidate;
  return true;
}
