// expect: No update is lost
const init = () => ({ disk: { latest: 0 } });

function allowRead({ disk }, token) {
  disk.latest = token;
  return true;
}

const allowWrite = ({ disk }, token) => token >= disk.latest;
