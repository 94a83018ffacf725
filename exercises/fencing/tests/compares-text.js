// expect: fail
// As text, 10 is less than 9.
const init = () => ({ disk: { tokens: [] } });

function allowRead({ disk }, token) {
  disk.tokens = [...new Set([...disk.tokens, token])].sort();
  return token === disk.tokens.at(-1);
}

const allowWrite = allowRead;
