// expect: Every order is saved
// Rejects a token that is far ahead.
const init = () => ({ disk: { highest: 0 } });

function allowRead({ disk }, token) {
  const isPlausible = token >= disk.highest && token - disk.highest < 1000;
  if (isPlausible) disk.highest = token;
  return isPlausible;
}

const allowWrite = allowRead;
