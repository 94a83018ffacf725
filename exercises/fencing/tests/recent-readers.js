// expect: No update is lost
// Only the latest reader may write, but a read is refused only if its token is in the range of the last 32 that were replaced.
const init = () => ({ disk: { current: 0, replaced: [] } });
const allowWrite = ({ disk }, token) => token === disk.current;

function allowRead({ disk }, token) {
  if (disk.replaced.includes(token) || (token < disk.current && token > Math.min(...disk.replaced))) return false;
  if (token !== disk.current) Object.assign(disk, { current: token, replaced: [...disk.replaced.slice(-31), disk.current] });
  return true;
}
