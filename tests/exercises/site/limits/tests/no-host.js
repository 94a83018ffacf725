// expect: ReferenceError: fetch is not defined
function count(state, out) {
  return fetch("page");
}
