// expect: although it accepted Ben’s read with token 2. So Ben’s write erases
const init = () => ({ disk: { highest: 0 } });
const allowRead = ({ disk }, token) => token >= disk.highest;

function allowWrite({ disk }, token) {
  disk.highest = Math.max(disk.highest, token);
  return token === disk.highest;
}
