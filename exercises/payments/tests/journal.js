// expect: pass
function init() {
  return {};
}

function onPay(state, { key, amount }, charge) {
  const journal = state.disk.journal ?? [];
  const entry = journal.find((entry) => entry.key === key) ?? { key, receipt: charge(amount) };
  state.disk = { journal: journal.includes(entry) ? journal : [...journal, entry] };
  return entry.receipt;
}
