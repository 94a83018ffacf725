// Compares the cost of a demo's frames in built books. Usage: node tests/bench/frames.mjs BOOK...

import { readFileSync, readdirSync } from "node:fs";
import { resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { chromium } from "../html/node_modules/playwright-core/index.mjs";
import { CHROMIUM } from "../chromium.mjs";

const DEMOS = (process.env.DEMOS ?? "raft-log").split(",");
const ROUNDS = Number(process.env.ROUNDS ?? 3);
/** The number of requests in free play before its frames are measured. */
const ACTIONS = Number(process.env.ACTIONS ?? 1);
const PHONE = { viewport: { width: 390, height: 664 }, deviceScaleFactor: 2, isMobile: true, hasTouch: true };
/** The number of frames that are measured in each mode. */
const FRAMES = 200;
/** The frames after a tap that count toward its cost. */
const FRAMES_PER_TAP = 3;

/** Runs in the page. A demo advances only in `frame`, by 1/60 s, so that a slow book draws the same pictures as a fast one. */
function installClock() {
  const request = requestAnimationFrame.bind(window);
  const due = [];
  let time = 0;
  window.requestAnimationFrame = (callback) => due.push(callback);
  window.frame = (milliseconds = 1000 / 60) =>
    new Promise((done) =>
      request(() => {
        time += milliseconds;
        for (const callback of due.splice(0)) callback(time);
        // A task that is queued now runs after the frame's layout and painting.
        setTimeout(done);
      }),
    );
}

/** Runs in the page. Selects a control, if one is given, and draws some frames. */
async function tap(figure, { selector, frames }) {
  if (selector) figure.querySelector(selector).dispatchEvent(new MouseEvent("click", { bubbles: true }));
  for (let count = 0; count < frames; count++) await window.frame();
}

/** Runs in the page. Draws a frame of the guided run, which continues at each stop. Returns false at its end. */
async function drawGuidedFrame(figure) {
  if (figure.querySelector("[data-phase=answered]")) return false;
  if (!figure.querySelector(".strip > .bar").textContent.includes("Pause")) figure.querySelector(".bar > .main").click();
  await window.frame();
  return true;
}

/** Runs in the page. Presses the request buttons in turn, about a second apart. Some demos have none. */
async function sendRequests(figure, count) {
  for (let sent = 0; sent < count; sent++) {
    for (let frames = 0; sent > 0 && frames < 10; frames++) await window.frame(100);
    const buttons = figure.querySelectorAll('[data-do^="request:"]');
    buttons[sent % buttons.length]?.click();
  }
}

/** Runs in the page. */
async function drawFreeFrame(figure) {
  await window.frame();
  return figure.querySelector("[data-phase=free]") !== null;
}

function percentile(values, share) {
  return values.toSorted((a, b) => a - b)[Math.floor(values.length * share)];
}

/** Returns the main thread's CPU time for each kind of work, in milliseconds. */
async function measure(browser, book, path, demo) {
  const page = await browser.newPage(PHONE);
  await page.addInitScript(installClock);
  await page.goto(pathToFileURL(resolve(book, path, "index.html")).href);
  const id = await page.getAttribute(`figure[data-demo=${demo}]`, "id");
  await page.locator(`#${id} .demo-shell`).evaluate((shell) => shell.scrollIntoView({ behavior: "instant" }));
  const figure = await page.waitForSelector(`#${id}[data-live]`);
  await page.evaluate(() => document.fonts.ready);
  await figure.evaluate(tap, { frames: 30 });

  const session = await page.context().newCDPSession(page);
  await session.send("Performance.enable", { timeDomain: "threadTicks" });
  const elapsed = async () => {
    const { metrics } = await session.send("Performance.getMetrics");
    return metrics.find(({ name }) => name === "TaskDuration").value * 1000;
  };
  const costOfTap = async (selector) => {
    const before = await elapsed();
    await figure.evaluate(tap, { selector, frames: FRAMES_PER_TAP });
    return (await elapsed()) - before;
  };
  const costOfFrames = async (mode, draw) => {
    const costs = [];
    for (let before = await elapsed(); costs.length < FRAMES && (await figure.evaluate(draw)); before += costs.at(-1)) {
      costs.push((await elapsed()) - before);
    }
    if (costs.length === 0) throw new Error(`${demo} did not play in ${book}`);
    return { [`${mode} median`]: percentile(costs, 0.5), [`${mode} p95`]: percentile(costs, 0.95) };
  };

  const firstTap = await costOfTap(".answers button, .choosing .node");
  const guided = await costOfFrames("guided", drawGuidedFrame);
  const enteringFreePlay = await costOfTap(".bar [data-do=free-play]");
  await figure.evaluate(sendRequests, ACTIONS);
  const free = await costOfFrames("free", drawFreeFrame);

  await page.close();
  return { "first tap": firstTap, ...guided, "entering free play": enteringFreePlay, ...free };
}

function medians(samples) {
  const median = (key) =>
    Number(
      percentile(
        samples.map((sample) => sample[key]),
        0.5,
      ).toFixed(1),
    );
  return Object.fromEntries(Object.keys(samples[0]).map((key) => [key, median(key)]));
}

/** The folder of the module that has a demo's first figure. */
function moduleWith(book, demo) {
  const hasFigure = (name) => readFileSync(resolve(book, name, "index.html"), "utf8").includes(` data-demo="${demo}"`);
  const name = readdirSync(book)
    .filter((name) => name.startsWith("module-"))
    .find(hasFigure);
  if (!name) throw new Error(`no module of ${book} has the figure ${demo}`);
  return name;
}

const books = process.argv.slice(2);
if (books.length === 0) throw new Error("name the folders of the books to compare");
const browser = await chromium.launch(CHROMIUM);
try {
  for (const demo of DEMOS) {
    for (const path of [moduleWith(books[0], demo), `playground/${demo}`]) {
      const samples = new Map(books.map((book) => [book, []]));
      // The books take turns, so that a change in the machine's load affects all of them.
      for (let round = 0; round < ROUNDS; round++) {
        for (const [book, list] of samples) list.push(await measure(browser, book, path, demo));
      }
      console.log(`${demo} in ${path}: milliseconds of CPU time`);
      console.table(Object.fromEntries([...samples].map(([book, list]) => [book, medians(list)])));
    }
  }
} finally {
  await browser.close();
}
