// expect: no candidate gets a vote
function onRequestVote() {}
