// expect: had not seen that addition
const init = () => ({});
const add = (cart, item) => (cart[item] = { version: (cart[item]?.version ?? 0) + 1, isPresent: true });
const remove = (cart, item) => (cart[item] = { version: cart[item].version + 1, isPresent: false });
const items = (cart) => Object.keys(cart).filter((item) => cart[item].isPresent);
const rank = (entry) => (entry ? 2 * entry.version + Number(entry.isPresent) : 0);

function merge(cart, other) {
  for (const item in other) if (rank(other[item]) > rank(cart[item])) cart[item] = other[item];
}
