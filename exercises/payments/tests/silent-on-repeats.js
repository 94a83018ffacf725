// expect: retries never get the receipt
function init() {
  return { disk: { keys: [] } };
}

function onPay({ disk }, { key, amount }, charge) {
  if (disk.keys.includes(key)) return;
  disk.keys.push(key);
  return charge(amount);
}
