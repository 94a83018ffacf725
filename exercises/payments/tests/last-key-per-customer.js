// expect: although it charged that key before the payment
function init() {
  return { disk: {} };
}

function onPay({ disk }, { key, customer, amount }, charge) {
  if (disk[customer]?.key !== key) disk[customer] = { key, receipt: charge(amount) };
  return disk[customer].receipt;
}
