function count({ disk }) {
  disk.last = (disk.last ?? 0) + 1;
  return disk.last;
}
