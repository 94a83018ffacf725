// expect: Removed items stay removed
// Merges concurrent versions of an item into one, so removing each original version no longer removes the item.
const init = () => ({});
const covers = (a, b) => Object.keys(b.version).every((name) => a.version[name] >= b.version[name]);
const items = (cart) => Object.keys(cart).filter((item) => cart[item].isPresent);

const edit = (isPresent) => (cart, item, self) => {
  const version = cart[item]?.version ?? {};
  cart[item] = { isPresent, version: { ...version, [self]: (version[self] ?? 0) + 1 } };
};
const add = edit(true);
const remove = edit(false);

function merge(cart, other) {
  for (const [item, theirs] of Object.entries(other)) {
    const ours = (cart[item] ??= theirs);
    if (covers(ours, theirs)) continue;
    ours.isPresent = theirs.isPresent || (ours.isPresent && !covers(theirs, ours));
    for (const name in theirs.version) ours.version[name] = Math.max(ours.version[name] ?? 0, theirs.version[name]);
  }
}
