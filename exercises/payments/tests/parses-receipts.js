// expect: although its charge returned
// Stores a receipt as a number if it looks like one.
const init = () => ({ disk: {} });

function onPay({ disk }, { key, amount }, charge) {
  if (!(key in disk)) {
    const receipt = charge(amount);
    disk[key] = Number.isFinite(Number(receipt)) ? Number(receipt) : receipt;
  }
  return String(disk[key]);
}
