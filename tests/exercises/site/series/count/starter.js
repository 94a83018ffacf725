function count(state) {
  return 1;
}
