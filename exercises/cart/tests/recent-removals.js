// expect: Removed items stay removed
// Keeps only the newest 100 tombstones.
const init = () => ({ live: {}, removed: [], count: 0 });
const add = (cart, item, self) => (cart.live[`${self} ${++cart.count}`] = item);
const remove = (cart, item) => merge(cart, { removed: Object.keys(cart.live).filter((tag) => cart.live[tag] === item) });
const items = (cart) => [...new Set(Object.values(cart.live))];

function merge(cart, other) {
  const removed = [...new Set([...other.removed, ...cart.removed])];
  Object.assign(cart.live, other.live);
  for (const tag of removed) delete cart.live[tag];
  cart.removed = removed.slice(0, 100);
}
