function count({ disk }) {
  return (disk.last = (disk.last ?? 0) + 1);
}
