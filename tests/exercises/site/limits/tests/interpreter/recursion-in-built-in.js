// expect: nested too deeply
function count(state, out) {
  let list = []; for (let i = 0; i < 15000; i++) list = [list]; list.flat(Infinity);
}
