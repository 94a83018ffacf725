// expect: the request is for 1.1 euros, but charge was called with 1.11
const init = () => ({ disk: {} });

function onPay({ disk }, { key, amount }, charge) {
  return (disk[key] ??= charge(Math.ceil(amount * 100) / 100));
}
