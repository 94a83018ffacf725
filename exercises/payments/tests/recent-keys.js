// expect: other payments
// Keeps only the newest 1,000 keys.
const init = () => ({ disk: { recent: [] } });

function onPay({ disk }, { key, amount }, charge) {
  const known = disk.recent.find(([other]) => other === key);
  if (known) return known[1];
  disk.recent = [[key, charge(amount)], ...disk.recent.slice(0, 999)];
  return disk.recent[0][1];
}
