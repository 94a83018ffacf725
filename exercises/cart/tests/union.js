// expect: Removed items stay removed
const init = () => ({ list: [] });
const add = (cart, item) => merge(cart, { list: [item] });
const items = (cart) => cart.list;

function remove(cart, item) {
  cart.list = cart.list.filter((other) => other !== item);
}

function merge(cart, other) {
  cart.list = [...new Set([...cart.list, ...other.list])];
}
