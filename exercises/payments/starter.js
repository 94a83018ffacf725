function init() {
  return { lastKey: null, receipt: null };
}

function onPay(state, request, charge) {
  // Don't charge for a retry.
  if (request.key !== state.lastKey) {
    state.lastKey = request.key;
    state.receipt = charge(request.amount);
  }
  return state.receipt;
}
