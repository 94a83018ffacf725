// expect: too much memory
function count(state, out) {
  for (let text = "x"; ; ) text += text;
}
