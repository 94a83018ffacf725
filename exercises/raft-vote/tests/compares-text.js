// expect: fail
// Arrays are compared as text, so term 9 beats term 10.
function onRequestVote({ disk }, { candidate, term, lastLogTerm, logLength }) {
  if (term < disk.term || disk.votedFor !== null) return false;
  if ([lastLogTerm, logLength] < [disk.log.at(-1) ?? 0, disk.log.length]) return false;
  disk.votedFor = candidate;
  return true;
}
