// Records the README's animation: a reader steps through the `demo` block that the README prints.
//
//   node tests/screenshots/record.mjs PROGRAM docs/free-play.webp
//
// PROGRAM is `site-gen`, which builds a page from the block. The script advances the page's clock itself, so a busy machine gives the same run.
// Chromium is $CHROMIUM or /usr/bin/chromium. Before the first run: npm ci --ignore-scripts --prefix tests/screenshots

import { execFileSync } from "node:child_process";
import { mkdtempDisposableSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { chromium } from "playwright-core";
import sharp from "sharp";
import { CHROMIUM } from "../chromium.mjs";

/** @typedef {import('playwright-core').Page} Page */
/** @typedef {{ png: Buffer, ms: number }} Frame */

/** In this window, the demo is about as wide as a README on GitHub, so its text keeps its size there. */
const VIEWPORT = { width: 880, height: 900 };
/** How long a frame of motion is shown, in milliseconds. */
const FRAME_MS = 60;
/** How long the pointer rests on a button, in milliseconds. */
const POINTING_MS = 600;
/** How long a note is shown, in milliseconds. */
const READING_MS = 3700;
/** The number of frames after which the script stops waiting for a note. */
const FRAMES_MAX = 300;

/**
 * Builds a site whose only page has the README's `demo` block.
 * @param {string} program
 * @param {string} folder An empty folder.
 * @returns {string} The page's URL.
 */
function buildExample(program, folder) {
  const readme = readFileSync(new URL("../../README.md", import.meta.url), "utf8");
  const block = readme.match(/^```demo$.*?^```$/ms);
  if (!block) throw new Error("README.md has no `demo` block");

  writeFileSync(join(folder, "index.md"), `# Example\n\n${block[0]}\n`);
  execFileSync(program, ["build", folder, "--strict"], { stdio: "inherit" });
  return pathToFileURL(join(folder, "dist/index.html")).href;
}

/** Runs in the page. Replaces animation frames with `advance`, which runs the pending callbacks. */
function installClock() {
  /** @type {FrameRequestCallback[]} */
  const pending = [];
  let now = 0;
  window.requestAnimationFrame = (callback) => pending.push(callback);
  /** @param {number} ms */
  const advance = (ms) => {
    now += ms;
    for (const callback of pending.splice(0)) callback(now);
    for (const animation of document.getAnimations()) {
      animation.pause();
      animation.currentTime = Number(animation.currentTime) + ms;
      if (animation.currentTime >= Number(animation.effect?.getComputedTiming().endTime)) animation.finish();
    }
  };
  Object.assign(window, { advance });
}

/**
 * Runs in the page. Draws a ring around a point, because screenshots don't include the pointer.
 * @param {{ x: number, y: number }} point
 */
function drawRing({ x, y }) {
  const ring = Object.assign(document.createElement("div"), { id: "pointer-ring" });
  ring.style.cssText = `position: fixed; z-index: 1000; top: ${y - 26}px; left: ${x - 26}px; width: 52px; height: 52px;
    border: 4px solid #f5b935; border-radius: 50%; pointer-events: none`;
  document.body.append(ring);
}

class Recorder {
  /** @type {Frame[]} */
  frames = [];

  /** @param {Page} page */
  constructor(page) {
    this.page = page;
  }

  /**
   * Advances the page by one frame, and records it.
   * @param {number} [ms] How long the frame is shown.
   */
  async capture(ms = FRAME_MS) {
    const clip = await this.page.locator(".demo-stage").boundingBox();
    if (!clip) throw new Error("the demo is not visible");

    // Advance in small steps, as a display would.
    await this.page.evaluate(`for (let step = 0; step < 2; step += 1) advance(${FRAME_MS / 2})`);
    this.frames.push({ png: await this.page.screenshot({ clip }), ms });
  }

  /** Plays until a note appears, and leaves time to read it. */
  async playToNote() {
    const note = this.page.locator(".told .note");
    for (let frame = 0; !(await note.isVisible()); frame += 1) {
      if (frame === FRAMES_MAX) throw new Error("the next note never appeared");
      await this.capture();
    }

    await this.capture(READING_MS);
  }

  /** @param {import('playwright-core').Locator} button The button to point at and then click. */
  async click(button) {
    const box = await button.boundingBox();
    if (!box) throw new Error("the button is not visible");
    const point = { x: box.x + box.width / 2, y: box.y + box.height / 2 };
    await this.page.evaluate(drawRing, point);
    await this.capture(POINTING_MS);

    await this.page.mouse.click(point.x, point.y);
    await this.page.mouse.move(0, 0);
    await this.page.locator("#pointer-ring").evaluate((ring) => ring.remove());
    await this.capture();
  }
}

/**
 * @param {Page} page
 * @param {string} url The page with the example.
 * @returns {Promise<Frame[]>}
 */
async function record(page, url) {
  await page.addInitScript(installClock);
  await page.goto(url);
  await page.locator(".demo[data-live=true]").waitFor({ state: "attached" });
  await page.evaluate(() => document.fonts.ready);

  const recorder = new Recorder(page);
  const next = page.locator(".bar > [data-do=next-note]");
  await recorder.playToNote();
  while (await next.isVisible()) {
    await recorder.click(next);
    await recorder.playToNote();
  }
  return recorder.frames;
}

const [program, out, ...extra] = process.argv.slice(2);
if (!out?.endsWith(".webp") || extra.length > 0) {
  console.error("usage: node record.mjs PROGRAM OUT.webp");
  process.exit(2);
}

await using browser = await chromium.launch({ ...CHROMIUM, args: [...CHROMIUM.args, "--hide-scrollbars"] });
using scratch = mkdtempDisposableSync(join(tmpdir(), "site-gen-record-"));
const folder = scratch.path;
const url = buildExample(program, folder);
const page = await browser.newPage({ viewport: VIEWPORT, colorScheme: "light" });
page.setDefaultTimeout(120_000);
const frames = await record(page, url);

const images = frames.map((frame) => frame.png);
const delay = frames.map((frame) => frame.ms);
const { size } = await sharp(images, { join: { animated: true } })
  .webp({ delay, quality: 50, minSize: true })
  .toFile(out);
console.log(`${out}: ${delay.reduce((sum, ms) => sum + ms) / 1000} s, ${Math.round(size / 1000)} KB`);
