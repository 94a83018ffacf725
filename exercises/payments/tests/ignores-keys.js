// expect: charges A1 again, although it charged that key already
function init() {
  return {};
}

function onPay(state, { amount }, charge) {
  return charge(amount);
}
