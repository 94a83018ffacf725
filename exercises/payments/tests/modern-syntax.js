// expect: pass
// Uses exports, a class, structuredClone, console, and an array as the disk.
class Journal {
  #entries;
  constructor(entries) {
    this.#entries = entries;
  }
  receipt(key, pay) {
    if (!this.#entries.some((entry) => entry.key === key)) this.#entries.push({ key, receipt: pay() });
    return this.#entries.find((entry) => entry.key === key).receipt;
  }
}

export const init = () => ({ disk: [] });

export function onPay(state, request, charge) {
  const { key, amount } = structuredClone(request);
  console.assert(amount > 0);
  console.table([request]);
  return new Journal(state.disk).receipt(key, () => charge(amount));
}
