// expect: must leave role, committed, term, and log unchanged
function onRequestVote(state) {
  state.disk.term += 1;
  return true;
}
