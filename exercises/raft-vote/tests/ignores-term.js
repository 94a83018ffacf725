// expect: is already in term
function onRequestVote(state, request) {
  const { votedFor, log } = state.disk;

  const { candidate } = request;
  if (votedFor && votedFor !== candidate) {
    return false;
  }

  const lastTerm = log.at(-1) ?? 0;
  const isUpToDate =
    request.lastLogTerm === lastTerm
      ? request.logLength >= log.length
      : request.lastLogTerm > lastTerm;
  if (!isUpToDate) return false;

  state.disk.votedFor = candidate;
  return true;
}
