// expect: pass
const init = () => ({ disk: { readers: [] } });

function allowRead({ disk }, token) {
  if (!disk.readers.includes(token)) disk.readers.push(token);
  return true;
}

const allowWrite = ({ disk }, token) => token === Math.max(...disk.readers);
