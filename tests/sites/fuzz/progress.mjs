// Loads damaged files of progress with the page's own script, in a document that has the parts for that and nothing else.
//
// node progress.mjs static FROM TO

import { readFileSync } from 'node:fs';
import { Script } from 'node:vm';

const parts = ['store', 'matching', 'edits', 'file'].map((name) => readFileSync(`${process.argv[2]}/progress/${name}.js`, 'utf8'));
const [script, from, to] = [new Script(`${parts.join('\n')}\nbookProgress`), Number(process.argv[3]), Number(process.argv[4])];

const KEPT = {
  pages: {
    'a/index.html': { done: true, marks: { 'quiz-1': 'right', 'ask-2': 'wrong' }, tasks: { '_task-1': true } },
    'b/index.html': { done: false, marks: { 'quiz-1': 'wrong' }, tasks: { '_task-2': false } },
  },
  missions: { 'raft-log': 'lost-write two-leaders' },
  last: { page: 'a/index.html', id: 'part-1', text: 'Part 1' },
};
const ADDED = { answers: { charged: 'right' }, exercises: { gossip: { code: 'theirs', passed: true, earlier: ['older'] } } };
ADDED.fingerprints = { 'a/index.html': { slots: { 'a qb c why': 'quiz-1', 'd te f do': '_task-1' }, copied: ['quiz-1=right'], renamedTo: 'b/index.html' } };
const FILE = { format: 'book-progress', version: 1, book: 'Book', ...KEPT, missions: { crdt: 'one', 'raft-log': 'another' } };

const VALUES = [null, true, false, 0, -1, 1e999, '', 'right', 'x', 'x'.repeat(600), 'm'.repeat(480), '<b>', [], [1], {}, { toString: 1, valueOf: 1 }, { length: 3 }];
const NAMES = ['__proto__', 'constructor', 'toString', 'pages', 'missions', 'last', 'page', 'c/index.html', '../x.html', 'quiz-1', 'é', '', 'x'.repeat(90)];

// A page as far as this script looks at it; resolves with what is stored once the file is loaded.
async function load(stored, file) {
  const storage = { 'progress:Book': stored, 'answers:Book': '{"own":"wrong"}', 'exercises:Book': '{"gossip":{"code":"own"}}' };
  const page = {
    bookSay: (text, values) => `${text} ${JSON.stringify(values ?? '')}`,
    URL,
    localStorage: { getItem: (key) => storage[key] ?? null, setItem: (key, value) => (storage[key] = value) },
    document: { documentElement: { dataset: { book: 'Book' } }, querySelectorAll: () => [] },
  };
  await script.runInNewContext(page).actions.import({ dataset: {} }, 'file:///', { name: 'file.json', size: file.length, text: async () => file });
  const exercises = JSON.parse(storage['exercises:Book']);
  if (exercises.gossip.code !== 'own' || JSON.parse(storage['answers:Book']).own !== 'wrong') throw new Error('code or an answer is gone');
  if (Object.values(exercises).some(({ code, earlier = [] }) => [code, ...earlier].some((text) => typeof text !== 'string'))) throw new Error('exercises');
  return storage['progress:Book'];
}

function wrong(stored) {
  const { pages, missions, last, ...more } = JSON.parse(stored);
  const all = (values, is) => Object.entries(values).every(([name, value]) => /^[\w-]{1,80}$/.test(name) && is(value));
  for (const [address, { done, marks, tasks }] of Object.entries(pages)) {
    if (!address.endsWith('.html') || typeof done !== 'boolean') return `a page: ${address}`;
    if (!all(marks, (mark) => ['right', 'wrong'].includes(mark)) || !all(tasks, (task) => typeof task === 'boolean')) return `marks of ${address}`;
  }
  if (!Object.values(missions).every((ids) => typeof ids === 'string' && /^[\w -]+$/.test(ids))) return 'missions';
  if (last && !Object.values(last).every((value) => typeof value === 'string')) return 'the last place';
  if (Object.keys(more).length) return 'something unknown';
  for (const [address, page] of Object.entries(KEPT.pages)) {
    for (const part of ['marks', 'tasks']) {
      if (Object.keys(page[part]).some((name) => !(name in (pages[address]?.[part] ?? {})))) return `${part} of ${address} are gone`;
      const best = Object.entries(page[part]).filter(([, value]) => value === 'right' || value === true);
      if (best.some(([name, value]) => pages[address][part][name] !== value)) return `${part} of ${address} are worse`;
    }
    if (page.done && !pages[address].done) return `${address} isn't done any more`;
  }
  const solved = KEPT.missions['raft-log'].split(' ');
  return solved.every((id) => missions['raft-log']?.split(' ').includes(id)) ? '' : 'missions are gone';
}

function damaged(seed) {
  let state = seed + 1;
  const below = (end) => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((state / 2 ** 32) * end);
  };
  const pick = (values) => values[below(values.length)];
  const file = structuredClone(seed % 2 ? { ...FILE, ...ADDED, version: 2 } : FILE);
  for (let times = 1 + below(4); times > 0; times--) {
    let place = file;
    for (let depth = below(4); depth > 0; depth--) {
      const next = pick(Object.values(place).filter((value) => value && typeof value === 'object'));
      place = next ?? place;
    }
    const name = below(2) ? pick(NAMES) : (pick(Object.keys(place)) ?? 'x');
    // As JSON has it: an own property, whatever its name.
    Object.defineProperty(place, name, { value: structuredClone(pick(VALUES)), enumerable: true, configurable: true, writable: true });
  }
  const text = JSON.stringify(file);
  const at = below(text.length);
  return below(5) ? text : text.slice(0, at) + pick(['', '"', '}', '\0', '1']) + text.slice(at + below(3));
}

for (let number = from; number < to; number++) {
  const file = damaged(number);
  try {
    const stored = await load(JSON.stringify(KEPT), file);
    const again = await load(stored, '');
    const fault = wrong(stored) || (again === stored ? '' : 'what is stored changes when it is read');
    if (fault) throw new Error(fault);
  } catch (problem) {
    console.error(`case ${number}: ${problem.stack}\n${file}`);
    process.exit(1);
  }
}
