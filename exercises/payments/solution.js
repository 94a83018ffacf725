// Every key is stored with its receipt,
// as durably as the charge itself.
function init() {
  return { disk: { receipts: {} } };
}

function onPay(state, request, charge) {
  const { receipts } = state.disk;
  const { key, amount } = request;
  if (!(key in receipts)) {
    receipts[key] = charge(amount);
  }
  return receipts[key];
}
