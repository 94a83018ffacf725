// expect: Removed items stay removed
// Forgets a removal once all five devices have seen it, although an old cart can still be on its way.
const init = () => ({ self: null, count: 0, added: {}, seenBy: {} });

function add(cart, item, self) {
  cart.self = self;
  cart.added[`${self} ${++cart.count}`] = item;
}

function remove(cart, item, self) {
  cart.self = self;
  for (const tag in cart.added) if (cart.added[tag] === item) cart.seenBy[tag] ??= [self];
}

function merge(cart, other) {
  Object.assign(cart.added, other.added);
  for (const tag in other.seenBy) {
    cart.seenBy[tag] = [...new Set([...(cart.seenBy[tag] ?? []), ...other.seenBy[tag], cart.self])].filter(Boolean);
  }
  for (const tag in cart.seenBy) {
    if (cart.seenBy[tag].length < 5) continue;
    delete cart.added[tag];
    delete cart.seenBy[tag];
  }
}

const items = ({ added, seenBy }) => [...new Set(Object.keys(added).filter((tag) => !seenBy[tag]).map((tag) => added[tag]))];
