// Reports how often the right page comes first, and the download including excerpts, for each kind of query in a table.
//
//   node tests/relevance/first-page.mjs DIST TABLE [--misses]

import { parseArgs } from "node:util";
import { openBook } from "./book.mjs";
import { answerBytes } from "./bytes.mjs";
import { ours } from "./ours.mjs";
import { pageRank, readPairs } from "./pairs.mjs";

const { values, positionals } = parseArgs({ options: { misses: { type: "boolean" } }, allowPositionals: true });
const [dist, table] = positionals;
const { book } = await openBook(dist);
const pairs = await readPairs(table);

for (const kind of new Set(pairs.map((pair) => pair.kind))) {
  const sizes = [];
  let right = 0;
  for (const { query, answers } of pairs.filter((pair) => pair.kind === kind)) {
    const places = await ours(book, query, 3);
    if (pageRank(answers, places) === 1) right += 1;
    else if (values.misses) console.log([query, ...places].join("\n    "));

    const { answer, excerpts } = await answerBytes(dist, query, false);
    sizes.push(answer + excerpts);
  }

  sizes.sort((one, other) => one - other);
  console.log(`${kind}: ${right} of ${sizes.length}; bytes: median ${sizes[sizes.length >> 1]}, maximum ${sizes.at(-1)}`);
}
