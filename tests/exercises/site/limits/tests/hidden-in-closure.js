// expect: Ann has 1 and 1
const next = ((last) => () => ++last)(0);
function count(state, out) {
  return next();
}
