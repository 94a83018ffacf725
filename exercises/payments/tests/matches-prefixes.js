// expect: the receipt that it got for
// Confuses the key A10 with A1.
const init = () => ({ disk: { receipts: {} } });

function onPay({ disk: { receipts } }, { key, amount }, charge) {
  const match = Object.keys(receipts).find((other) => other.startsWith(key)) ?? key;
  return (receipts[match] ??= charge(amount));
}
