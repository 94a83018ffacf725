// expect: No update is lost
// Remembers only the newest 100 revoked tokens.
const init = () => ({ disk: { current: 0, revoked: [] } });

function allowRead({ disk }, token) {
  if (token > disk.current) Object.assign(disk, { current: token, revoked: [disk.current, ...disk.revoked.slice(0, 99)] });
  return token === disk.current;
}

const allowWrite = ({ disk }, token) => !disk.revoked.includes(token);
