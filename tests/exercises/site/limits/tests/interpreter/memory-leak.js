// expect: too much memory
function count() {
  const text = "x".repeat(1e4);
  const copies = [];
  for (;;) copies.push(text + copies.length);
}
