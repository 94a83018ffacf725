// expect: shows no melon after removing lemon
// Identifies an item by a hash that ignores the order of its letters.
const hash = (item) => [...item].reduce((sum, letter) => sum + letter.charCodeAt(0) ** 3, 0);
const init = () => ({ added: {}, removed: {} });
const items = ({ added, removed }) => [...new Set(Object.keys(added).filter((tag) => !removed[tag]).map((tag) => added[tag]))];

function add({ added }, item, self) {
  added[self + Object.keys(added).length] = item;
}

function remove({ added, removed }, item) {
  for (const tag in added) if (hash(added[tag]) === hash(item)) removed[tag] = true;
}

function merge(cart, other) {
  Object.assign(cart.added, other.added);
  Object.assign(cart.removed, other.removed);
}
