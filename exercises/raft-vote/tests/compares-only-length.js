// expect: A leader has every committed entry
function onRequestVote(state, request) {
  const { term, votedFor, log } = state.disk;
  if (request.term < term) return false;

  const { candidate } = request;
  if (votedFor && votedFor !== candidate) {
    return false;
  }

  const isUpToDate =
    request.logLength >= log.length;
  if (!isUpToDate) return false;

  state.disk.votedFor = candidate;
  return true;
}
