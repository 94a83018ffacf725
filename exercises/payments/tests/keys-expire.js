// expect: One charge per key
// Forgets a key after 2,000 requests.
const init = () => ({ disk: { requests: 0, payments: {} } });

function onPay({ disk }, { key, amount }, charge) {
  disk.requests += 1;
  if (!(disk.payments[key]?.expires > disk.requests)) disk.payments[key] = { receipt: charge(amount), expires: disk.requests + 2000 };
  return disk.payments[key].receipt;
}
