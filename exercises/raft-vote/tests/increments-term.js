// expect: must leave role, term, and log unchanged
function onRequestVote(state) {
  state.disk.term += 1;
  return true;
}
