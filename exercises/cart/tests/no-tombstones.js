// expect: pass
// Keeps only the live additions. A version vector distinguishes a removed addition from one that hasn't arrived.
const init = () => ({ live: [], seen: {} });

function add(cart, item, self) {
  remove(cart, item);
  cart.seen[self] = (cart.seen[self] ?? 0) + 1;
  cart.live.push({ item, device: self, number: cart.seen[self] });
}

function remove(cart, item) {
  cart.live = cart.live.filter((addition) => addition.item !== item);
}

function merge(cart, other) {
  const isNewTo = ({ seen }, { device, number }) => number > (seen[device] ?? 0);
  const isInOther = (a) => other.live.some((b) => a.device === b.device && a.number === b.number);
  const kept = cart.live.filter((addition) => isNewTo(other, addition) || isInOther(addition));
  cart.live = [...kept, ...other.live.filter((addition) => isNewTo(cart, addition))];
  for (const device in other.seen) cart.seen[device] = Math.max(cart.seen[device] ?? 0, other.seen[device]);
}

const items = ({ live }) => [...new Set(live.map(({ item }) => item))];
