// Compares the cost of a frame of free play in built books. Usage: node tests/bench/frames.mjs BOOK...

import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { chromium } from '../html/node_modules/playwright-core/index.mjs';
import { CHROMIUM } from '../chromium.mjs';

const DEMO = process.env.DEMO ?? 'raft-log';
const ROUNDS = Number(process.env.ROUNDS ?? 3);
const PAGES = { module: 'module-5.2-consensus-and-coordination', playground: `playground/${DEMO}` };
const PHONE = { viewport: { width: 390, height: 664 }, deviceScaleFactor: 2, isMobile: true, hasTouch: true };
const FRAMES = 300;

/** Runs in the page. Every frame advances the demo by 1/60 s, so that a slow book draws the same pictures as a fast one. */
function installClock() {
  const request = requestAnimationFrame.bind(window);
  let [time, previous] = [0, 0];
  window.requestAnimationFrame = (callback) => request((now) => {
    if (now !== previous) time += 1000 / 60;
    previous = now;
    callback(time);
  });
}

/** Runs in the page. Makes a request, waits for some frames, and returns the frame rate. */
async function play(figure, frames) {
  figure.querySelector('[data-do^="request:"]')?.click();
  const start = performance.now();
  let time;
  for (let frame = 0; frame < frames; frame++) {
    time = figure.dataset.time;
    await new Promise(requestAnimationFrame);
  }
  if (figure.dataset.time === time) throw new Error('the demo is not playing');
  return (frames * 1000) / (performance.now() - start);
}

/** Returns the main thread's CPU time per frame in milliseconds, and the frame rate with 4× throttling. */
async function measure(browser, book, path) {
  const page = await browser.newPage(PHONE);
  await page.addInitScript(installClock);
  await page.goto(`${pathToFileURL(resolve(book, path, 'index.html'))}#demo:${DEMO}:free`);
  const figure = await page.waitForSelector(`#${DEMO}[data-live]`);
  const session = await page.context().newCDPSession(page);
  await session.send('Performance.enable', { timeDomain: 'threadTicks' });
  const read = async () => {
    const { metrics } = await session.send('Performance.getMetrics');
    return Object.fromEntries(metrics.map(({ name, value }) => [name, (value * 1000) / FRAMES]));
  };
  // Lets the browser compile the hot code.
  await figure.evaluate(play, FRAMES / 2);
  const before = await read();
  await figure.evaluate(play, FRAMES);
  const after = await read();
  await session.send('Emulation.setCPUThrottlingRate', { rate: 4 });
  const rate = await figure.evaluate(play, FRAMES / 5);
  await page.close();
  const [total, script, style, layout] = ['Task', 'Script', 'RecalcStyle', 'Layout']
    .map((name) => after[`${name}Duration`] - before[`${name}Duration`]);
  return { total, script, style, layout, 'paint and other': total - script - style - layout, 'fps at 4×': rate };
}

function medians(samples) {
  const median = (values) => Number(values.sort((a, b) => a - b)[values.length >> 1].toFixed(2));
  return Object.fromEntries(Object.keys(samples[0]).map((key) => [key, median(samples.map((sample) => sample[key]))]));
}

const books = process.argv.slice(2);
if (books.length === 0) throw new Error('name the folders of the books to compare');
const browser = await chromium.launch(CHROMIUM);
try {
  for (const [name, path] of Object.entries(PAGES)) {
    const samples = new Map(books.map((book) => [book, []]));
    // The books take turns, so that a change in the machine's load affects all of them.
    for (let round = 0; round < ROUNDS; round++) {
      for (const [book, list] of samples) list.push(await measure(browser, book, path));
    }
    console.log(`${DEMO} in the ${name}: milliseconds of CPU time per frame`);
    console.table(Object.fromEntries([...samples].map(([book, list]) => [book, medians(list)])));
  }
} finally {
  await browser.close();
}
