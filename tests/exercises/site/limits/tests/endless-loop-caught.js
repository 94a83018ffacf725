// expect: runs for too long
function count(state, out) {
  for (;;) try { for (;;); } catch {}
}
