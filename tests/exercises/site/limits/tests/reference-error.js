// expect: counter fails in count. ReferenceError: missing is not defined. (line 4)
function count(state, out) {
  const first = 1;
  return first + missing;
}
