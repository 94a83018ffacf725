// expect: the receipt that it got for
function init() {
  return { disk: { receipts: {} } };
}

function onPay({ disk }, { customer, amount }, charge) {
  return (disk.receipts[customer + amount] ??= charge(amount));
}
