// expect: One vote per term
// A follower that refuses an outdated candidate forgets the vote that it has cast.
function onRequestVote({ role, disk }, { candidate, term, lastLogTerm, logLength }) {
  if (term < disk.term || role !== "follower") return false;
  const isBehind = (lastLogTerm - (disk.log.at(-1) ?? 0) || logLength - disk.log.length) < 0;
  disk.votedFor = isBehind ? null : (disk.votedFor ?? candidate);
  return disk.votedFor === candidate;
}
