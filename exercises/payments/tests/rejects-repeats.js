// expect: instead of its original receipt
function init() {
  return { disk: { keys: [] } };
}

function onPay({ disk }, { key, amount }, charge) {
  if (disk.keys.includes(key)) return "duplicate";
  disk.keys.push(key);
  return charge(amount);
}
