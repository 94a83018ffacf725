// expect: pass
// Optimistic concurrency control: any token may write if the file is unchanged since its first read.
const init = () => ({ disk: { version: 0, reads: {} } });

function allowRead({ disk }, token) {
  disk.reads[token] ??= disk.version;
  return true;
}

function allowWrite({ disk }, token) {
  if (disk.reads[token] !== disk.version) return false;
  disk.version += 1;
  return true;
}
