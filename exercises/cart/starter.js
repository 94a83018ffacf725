function init() {
  return { list: [], version: 0 };
}

function add(cart, item, self) {
  if (!cart.list.includes(item)) {
    cart.list.push(item);
  }
  cart.version += 1;
}

function remove(cart, item, self) {
  cart.list = cart.list.filter(
    (other) => other !== item,
  );
  cart.version += 1;
}

// The newer cart wins.
function merge(cart, other) {
  if (other.version > cart.version) {
    cart.list = other.list;
    cart.version = other.version;
  }
}

function items(cart) {
  return cart.list;
}
