// Makes the README's still images from the built book: one of its pages, and three of its demos side by side.
//
//   node tests/screenshots/readme.mjs BOOK docs
//
// BOOK is the book's output folder, with compiled demos.
// Chromium is $CHROMIUM or /usr/bin/chromium. Before the first run: npm ci --ignore-scripts --prefix tests/screenshots

import { join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { chromium } from "playwright-core";
import sharp from "sharp";
import { CHROMIUM } from "../chromium.mjs";

/** @typedef {{ page: string, figure: string, step: number }} Shot A figure of the book, at a step of its guided run. */

const MODULE_1 = "module-5.1-what-makes-systems-distributed";
const MODULE_2 = "module-5.2-consensus-and-coordination";
const MODULE_3 = "module-5.3-eventual-consistency";

/** @type {Shot} */
const PAGE = { page: MODULE_2, figure: "raft-log", step: 2 };
/** @type {Shot[]} */
const DEMOS = [
  { page: MODULE_2, figure: "raft-election", step: 2 },
  { page: MODULE_1, figure: "vector-clocks", step: 4 },
  { page: MODULE_3, figure: "crdt-2", step: 2 },
];

const LAPTOP = { width: 1280, height: 1090 };
const PHONE = { width: 390, height: 664 };
/** Device pixels per CSS pixel. */
const SCALE = 1.5;
/** The space around and between the demos, in device pixels. */
const GAP = 24;

/**
 * Opens a figure, plays it to its step, and scrolls it to the bottom of the window.
 * @param {import('playwright-core').Browser} browser
 * @param {string} book
 * @param {Shot} shot
 * @param {{ width: number, height: number }} viewport
 */
async function open(browser, book, shot, viewport) {
  const page = await browser.newPage({ viewport, deviceScaleFactor: SCALE, colorScheme: "light", reducedMotion: "reduce" });
  await page.goto(`${pathToFileURL(join(book, shot.page, "index.html"))}#${shot.figure}`);
  const figure = page.locator(`#${shot.figure}[data-live=true]`);
  const main = figure.locator(".bar > .main");

  // The main button starts each step, and then becomes Skip.
  for (let step = 0; step < shot.step; step += 1) {
    await main.click();
    await main.filter({ hasText: "Skip" }).click();
    await main.filter({ hasNotText: "Skip" }).waitFor();
  }

  await main.blur();
  await page.mouse.move(0, 0);
  const stage = figure.locator(".demo-stage");
  await stage.evaluate((element) => element.scrollIntoView({ block: "end", behavior: "instant" }));
  return { page, stage };
}

/**
 * @param {Buffer[]} images
 * @returns {Promise<import('sharp').Sharp>} The images in a row, aligned at the top.
 */
async function sideBySide(images) {
  const background = "#ffffff";
  const row = await sharp(images, { join: { across: images.length, shim: GAP, background } })
    .png()
    .toBuffer();
  return sharp(row).extend({ top: GAP, right: GAP, bottom: GAP, left: GAP, background });
}

const [book, out, ...extra] = process.argv.slice(2);
if (!out || extra.length > 0) {
  console.error("usage: node readme.mjs BOOK OUT_FOLDER");
  process.exit(2);
}

const browser = await chromium.launch({ ...CHROMIUM, args: [...CHROMIUM.args, "--hide-scrollbars"] });
try {
  const { page } = await open(browser, resolve(book), PAGE, LAPTOP);
  await sharp(await page.screenshot())
    .webp({ quality: 75 })
    .toFile(join(out, "book.webp"));

  const demos = [];
  for (const shot of DEMOS) {
    const { stage } = await open(browser, resolve(book), shot, PHONE);
    demos.push(await stage.screenshot());
  }
  await (await sideBySide(demos)).webp({ quality: 75 }).toFile(join(out, "demos.webp"));
} finally {
  await browser.close();
}
