// expect: Each key gets its own receipt
// Stores only the number in a receipt.
const init = () => ({ disk: {} });

function onPay({ disk }, { key, amount }, charge) {
  if (key in disk) return `R${disk[key]}`;
  const receipt = charge(amount);
  disk[key] = parseInt(receipt.slice(1)) || 0;
  return receipt;
}
