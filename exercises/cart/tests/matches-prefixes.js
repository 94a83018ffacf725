// expect: shows no pear after removing pea
// Removing "pea" also removes "pear".
const init = () => ({ added: {}, removed: {} });

function add({ added }, item, self) {
  added[`${item} ${self}`] = (added[`${item} ${self}`] ?? 0) + 1;
}

function remove({ added, removed }, item) {
  for (const key in added) if (key.startsWith(item)) removed[key] = added[key];
}

function merge(cart, other) {
  for (const part in other) {
    for (const key in other[part]) cart[part][key] = Math.max(cart[part][key] ?? 0, other[part][key]);
  }
}

function items({ added, removed }) {
  const live = Object.keys(added).filter((key) => added[key] > (removed[key] ?? 0));
  return [...new Set(live.map((key) => key.split(" ")[0]))];
}
