// expect: Removed items stay removed
function init() {
  return { added: {}, removed: [] };
}

function add(cart, item, self) {
  const n = Object.keys(cart.added).length;
  cart.added[self + (n + 1)] = item;
}

function remove(cart, item, self) {
  const tags = liveTags(cart).filter(
    (tag) => cart.added[tag] === item,
  );
  cart.removed.push(tags[0]);
}

function merge(cart, other) {
  Object.assign(cart.added, other.added);
  cart.removed = unique(
    cart.removed.concat(other.removed),
  );
}

function items(cart) {
  const tags = liveTags(cart);
  return unique(tags.map((t) => cart.added[t]));
}

function liveTags(cart) {
  return Object.keys(cart.added).filter(
    (tag) => !cart.removed.includes(tag),
  );
}

function unique(list) {
  return [...new Set(list)];
}
