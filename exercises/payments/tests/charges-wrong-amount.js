// expect: but charge was called with "A1"
function init() {
  return { disk: { receipts: {} } };
}

function onPay(state, request, charge) {
  const { receipts } = state.disk;
  const { key, amount } = request;
  if (!(key in receipts)) {
    receipts[key] = charge(key);
  }
  return receipts[key];
}
