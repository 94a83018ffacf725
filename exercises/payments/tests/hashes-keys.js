// expect: the receipt that it got for
// Two keys of one customer can have the same hash.
const init = () => ({ disk: {} });
const hashOf = (text) => [...text].reduce((hash, letter) => (31 * hash + letter.charCodeAt(0)) | 0, 0);
const onPay = ({ disk }, { key, customer, amount }, charge) => (disk[`${customer} ${hashOf(key)}`] ??= charge(amount));
