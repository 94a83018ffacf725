// Compares how soon built books show text and a live demo on a slow network. Usage: node tests/bench/slow-network.mjs BOOK...

import { once } from "node:events";
import { readFile } from "node:fs/promises";
import { createServer } from "node:http";
import { extname, join } from "node:path";
import { gzipSync } from "node:zlib";
import { chromium } from "../html/node_modules/playwright-core/index.mjs";
import { CHROMIUM } from "../chromium.mjs";

const ROUNDS = Number(process.env.ROUNDS ?? 3);
const PHONE = { viewport: { width: 390, height: 664 }, deviceScaleFactor: 2, isMobile: true, hasTouch: true };
/** Chromium's preset "Slow 4G", in milliseconds and bytes per second. */
const SLOW_4G = { offline: false, latency: 562.5, downloadThroughput: 180_000, uploadThroughput: 84_375 };
const PAGES = ["index.html", "module-5.2-consensus-and-coordination/index.html"];
const TYPES = { ".html": "text/html", ".css": "text/css", ".js": "text/javascript", ".svg": "image/svg+xml", ".wasm": "application/wasm" };

/** Serves a book with gzip, as GitHub Pages does. */
async function serve(book) {
  const compressed = new Map();
  const server = createServer(async (request, response) => {
    const path = join(book, decodeURIComponent(new URL(request.url, "http://localhost").pathname));
    if (!compressed.has(path)) compressed.set(path, await readFile(path).then(gzipSync, () => null));
    const headers = { "content-type": TYPES[extname(path)] ?? "application/octet-stream", "content-encoding": "gzip" };
    if (compressed.get(path)) response.writeHead(200, headers).end(compressed.get(path));
    else response.writeHead(404).end();
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  return server;
}

/** Runs in the page. The reader goes to the first demo as soon as the page has arrived. */
function watchFirstDemo() {
  window.liveAt = new Promise((done) => {
    new MutationObserver(() => done(performance.now())).observe(document, { subtree: true, attributeFilter: ["data-live"] });
  });
  addEventListener("DOMContentLoaded", () =>
    document.querySelector("figure[data-demo]").scrollIntoView({ block: "nearest", behavior: "instant" }),
  );
}

/** Returns the milliseconds of a first visit until its text is painted, and until its first demo is live. */
async function visit(browser, url, conditions) {
  const page = await browser.newPage(PHONE);
  const session = await page.context().newCDPSession(page);
  await session.send("Network.enable");
  if (conditions) await session.send("Network.emulateNetworkConditions", conditions);
  await page.addInitScript(watchFirstDemo);
  await page.goto(url, { waitUntil: "domcontentloaded" });
  const times = await page.evaluate(async () => {
    const demo = await window.liveAt;
    return { text: performance.getEntriesByName("first-contentful-paint")[0]?.startTime, demo };
  });
  await page.close();
  return times;
}

function medians(samples) {
  const median = (key) => samples.map((sample) => sample[key]).toSorted((a, b) => a - b)[samples.length >> 1];
  return { text: Math.round(median("text")), demo: Math.round(median("demo")) };
}

const books = process.argv.slice(2);
if (books.length === 0) throw new Error("name the folders of the books to compare");
await using resources = new AsyncDisposableStack();
const servers = (await Promise.all(books.map(serve))).map((server) => resources.use(server));
const browser = resources.use(await chromium.launch(CHROMIUM));
for (const path of PAGES) {
  const urls = servers.map((server) => `http://127.0.0.1:${server.address().port}/${path}`);
  // This visit compresses the files.
  for (const url of urls) await visit(browser, url);

  const samples = books.map(() => []);
  for (let round = 0; round < ROUNDS; round++) {
    for (const [index, url] of urls.entries()) samples[index].push(await visit(browser, url, SLOW_4G));
  }
  console.log(`${path}: milliseconds until the text is painted, and until the first demo is live`);
  console.table(Object.fromEntries(books.map((book, index) => [book, medians(samples[index])])));
}
