// expect: it voted for itself before it restarted
function onRequestVote(state, request) {
  const { term, log } = state.disk;
  if (request.term < term) return false;

  if (state.role !== "follower" || state.disk.votedIn === term) {
    return false;
  }

  const lastTerm = log.at(-1) ?? 0;
  const isUpToDate =
    request.lastLogTerm === lastTerm
      ? request.logLength >= log.length
      : request.lastLogTerm > lastTerm;
  if (!isUpToDate) return false;

  state.disk.votedIn = term;
  return true;
}
