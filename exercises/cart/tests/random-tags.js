// expect: pass
// Tags each addition with a UUID, and uses an array as the cart.
const init = () => [];
const add = (cart, item) => cart.push({ tag: crypto.randomUUID(), item });
const items = (cart) => [...new Set(cart.filter(({ isRemoved }) => !isRemoved).map(({ item }) => item))];

function remove(cart, item) {
  for (const addition of cart) if (addition.item === item) addition.isRemoved = true;
}

function merge(cart, other) {
  for (const theirs of other) {
    const ours = cart.find(({ tag }) => tag === theirs.tag);
    if (ours) ours.isRemoved ||= theirs.isRemoved;
    else cart.push(theirs);
  }
}
