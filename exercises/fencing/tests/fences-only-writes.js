// expect: storage accepts Ben’s read with token 2, and then accepts Ann’s write with token 1
const init = () => ({ disk: { highest: 0 } });
const allowRead = ({ disk }, token) => token >= disk.highest;

function allowWrite({ disk }, token) {
  disk.highest = Math.max(disk.highest, token);
  return token === disk.highest;
}
