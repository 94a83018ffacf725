// expect: runs for too long
while (true);
function count(state, out) {
  return 1;
}
