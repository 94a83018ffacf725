function onRequestVote(state, request) {
  const { term, votedFor, log } = state.disk;
  if (request.term < term) return false;

  // One vote per term. The same candidate
  // may ask again if the reply was lost.
  const { candidate } = request;
  if (votedFor && votedFor !== candidate) {
    return false;
  }

  // The election restriction.
  const lastTerm = log.at(-1) ?? 0;
  const isUpToDate =
    request.lastLogTerm === lastTerm
      ? request.logLength >= log.length
      : request.lastLogTerm > lastTerm;
  if (!isUpToDate) return false;

  state.disk.votedFor = candidate;
  return true;
}
