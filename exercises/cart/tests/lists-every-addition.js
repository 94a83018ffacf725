// expect: twice
const init = () => ({ added: {}, removed: {} });
const liveTags = ({ added, removed }) => Object.keys(added).filter((tag) => !removed[tag]);
const add = (cart, item, self) => (cart.added[self + Object.keys(cart.added).length] = item);
const items = (cart) => liveTags(cart).map((tag) => cart.added[tag]);

function remove(cart, item) {
  for (const tag of liveTags(cart)) if (cart.added[tag] === item) cart.removed[tag] = true;
}

function merge(cart, other) {
  Object.assign(cart.added, other.added);
  Object.assign(cart.removed, other.removed);
}
