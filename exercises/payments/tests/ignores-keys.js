// expect: as a new payment
function init() {
  return {};
}

function onPay(state, { amount }, charge) {
  return charge(amount);
}
