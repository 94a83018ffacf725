// expect: although it hasn’t voted in term 1
function onRequestVote() {}
