// expect: S3 refuses S2, although it hasn’t voted
// Remembers a refusal by the length of the candidate's log, which a leader can repair without changing its length.
function onRequestVote({ disk }, { candidate, term, lastLogTerm, logLength }) {
  if (term < disk.term || (disk.votedFor ?? candidate) !== candidate) return false;
  const isBehind = (lastLogTerm - (disk.log.at(-1) ?? 0) || logLength - disk.log.length) < 0;
  disk.refused ??= {};
  if (isBehind) disk.refused[candidate] = logLength;
  if (disk.refused[candidate] === logLength) return false;
  disk.votedFor = candidate;
  return true;
}
