// expect: although it charged that key before it restarted
function init() {
  return { receipts: {} };
}

function onPay(state, { key, amount }, charge) {
  return (state.receipts[key] ??= charge(amount));
}
