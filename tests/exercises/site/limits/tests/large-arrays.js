// expect: counter fails in count. The code runs for too long
function count() {
  const arrays = [];
  for (let index = 0; index < 8; index++) arrays.push(new Array(300000).fill(0));
}
