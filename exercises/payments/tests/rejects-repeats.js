// expect: responds to A1 with "duplicate", although its charge returned
function init() {
  return { disk: { keys: [] } };
}

function onPay({ disk }, { key, amount }, charge) {
  if (disk.keys.includes(key)) return "duplicate";
  disk.keys.push(key);
  return charge(amount);
}
