// expect: The top-level variable seen was changed
const seen = new Set();
function count(state, out) {
  return seen.add(seen.size).size;
}
