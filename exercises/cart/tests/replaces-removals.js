// expect: Removed items stay removed
// Each removal overwrites the earlier tombstones.
const init = () => ({ added: {}, removed: {} });
const tagsOf = (cart) => Object.keys(cart.added);
const add = (cart, item, self) => (cart.added[self + tagsOf(cart).length] = item);
const remove = (cart, item) => (cart.removed = Object.fromEntries(Object.entries(cart.added).filter(([, other]) => other === item)));
const items = (cart) => [...new Set(tagsOf(cart).filter((tag) => !cart.removed[tag]).map((tag) => cart.added[tag]))];

function merge(cart, other) {
  Object.assign(cart.added, other.added);
  Object.assign(cart.removed, other.removed);
}
