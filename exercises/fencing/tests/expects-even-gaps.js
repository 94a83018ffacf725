// expect: although it has seen no higher token
// Takes a token to be corrupt if it is much further ahead than the previous one was.
const init = () => ({ disk: { highest: 0, gap: 0 } });

function allowRead({ disk }, token) {
  const gap = token - disk.highest;
  if (gap < 0 || (disk.gap > 0 && gap > 10000 * disk.gap)) return false;
  if (gap > 0 && disk.highest > 0) disk.gap = gap;
  disk.highest = token;
  return true;
}

const allowWrite = allowRead;
