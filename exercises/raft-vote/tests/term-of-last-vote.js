// expect: pass
function onRequestVote({ disk }, { term, lastLogTerm, logLength }) {
  if (term !== disk.term || disk.votedFor !== null || disk.votedIn === term) return false;
  if ((lastLogTerm - (disk.log.at(-1) ?? 0) || logLength - disk.log.length) < 0) return false;
  disk.votedIn = term;
  return true;
}
