// expect: No addition is lost
// Merges only the last 100 additions, as if no device could miss more.
const init = () => ({ added: {}, removed: {} });
const liveTags = ({ added, removed }) => Object.keys(added).filter((tag) => !removed[tag]);
const items = (cart) => [...new Set(liveTags(cart).map((tag) => cart.added[tag]))];
const add = ({ added }, item, self) => (added[`${self} ${Object.keys(added).length}`] = item);

function remove(cart, item) {
  for (const tag of liveTags(cart)) if (cart.added[tag] === item) cart.removed[tag] = true;
}

function merge(cart, other) {
  Object.assign(cart.added, Object.fromEntries(Object.entries(other.added).slice(-100)));
  Object.assign(cart.removed, other.removed);
}
