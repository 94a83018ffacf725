// expect: the request is for 19.99 euros, but charge was called with 19.98
const init = () => ({ disk: {} });
const onPay = ({ disk }, { key, amount }, charge) => (disk[key] ??= charge(Math.floor(amount * 100) / 100));
