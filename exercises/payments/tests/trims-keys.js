// expect: the receipt that it got for
// Ignores hyphens at the ends of a key.
const init = () => ({ disk: {} });

function onPay({ disk }, { key, amount }, charge) {
  return (disk[key.replace(/^-+|-+$/g, "")] ??= charge(amount));
}
