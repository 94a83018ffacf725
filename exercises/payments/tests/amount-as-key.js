// expect: that payment was never charged
function init() {
  return { disk: { receipts: {} } };
}

function onPay({ disk }, { customer, amount }, charge) {
  return (disk.receipts[customer + amount] ??= charge(amount));
}
