// expect: the service charges A1, restarts, and charges A1 again
function init() {
  return { receipts: {} };
}

function onPay(state, { key, amount }, charge) {
  return (state.receipts[key] ??= charge(amount));
}
