function onRequestVote(state, request) {
  const { term } = state.disk;
  if (request.term < term) return false;

  // A candidate has voted for itself.
  if (state.role !== "follower") {
    return false;
  }

  // Vote only once in each term.
  if (state.votedIn === term) return false;
  state.votedIn = term;
  return true;
}
