// expect: removes milk and then the laptop adds milk
const init = () => ({ added: {}, removed: {} });
const add = (cart, item) => (cart.added[item] = true);
const remove = (cart, item) => (cart.removed[item] = true);
const items = (cart) => Object.keys(cart.added).filter((item) => !cart.removed[item]);

function merge(cart, other) {
  Object.assign(cart.added, other.added);
  Object.assign(cart.removed, other.removed);
}
