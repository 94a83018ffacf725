// expect: it voted for S1 before it restarted
function onRequestVote(state, request) {
  const { term, votedFor, log } = state.disk;
  if (request.term < term) return false;

  const { candidate } = request;
  if (votedFor || state.votedIn === term) {
    return false;
  }

  const lastTerm = log.at(-1) ?? 0;
  const isUpToDate =
    request.lastLogTerm === lastTerm
      ? request.logLength >= log.length
      : request.lastLogTerm > lastTerm;
  if (!isUpToDate) return false;

  state.votedIn = term;
  return true;
}
