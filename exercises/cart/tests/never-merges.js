// expect: shows no milk after merging
const init = () => ({});
const add = (cart, item) => (cart[item] = true);
const remove = (cart, item) => delete cart[item];
const items = (cart) => Object.keys(cart);
function merge() {}
