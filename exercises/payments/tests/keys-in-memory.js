// expect: the restarted service no longer knows the key
function init() {
  return { receipts: {} };
}

function onPay(state, { key, amount }, charge) {
  return (state.receipts[key] ??= charge(amount));
}
