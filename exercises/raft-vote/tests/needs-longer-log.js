// expect: although it hasn’t voted in term 1
function onRequestVote(state, request) {
  const { term, votedFor, log } = state.disk;
  if (request.term < term) return false;

  const { candidate } = request;
  if (votedFor && votedFor !== candidate) {
    return false;
  }

  const lastTerm = log.at(-1) ?? 0;
  const isUpToDate =
    request.lastLogTerm === lastTerm
      ? request.logLength > log.length
      : request.lastLogTerm > lastTerm;
  if (!isUpToDate) return false;

  state.disk.votedFor = candidate;
  return true;
}
