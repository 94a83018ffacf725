// expect: a bracket is not closed. (line 3)
function count() {
  return 1;
