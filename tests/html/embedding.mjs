// What the tests of embedded demos and of other browsers share: the manual's instructions, a file server, and checks on a demo's frame.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdir, readFile, writeFile } from "node:fs/promises";
import { createServer } from "node:http";
import { dirname, extname, join, resolve } from "node:path";

/** @typedef {import('playwright-core').Page} Page */
/** @typedef {import('playwright-core').Frame} Frame */

const TYPES = {
  ".html": "text/html",
  ".htm": "text/html",
  ".css": "text/css",
  ".js": "text/javascript",
  ".svg": "image/svg+xml",
  ".wasm": "application/wasm",
};
export const MANUAL = await readFile(new URL("../../docs/embedding.md", import.meta.url), "utf8");

/**
 * Returns the arguments of `site-gen` and the lines of configuration that the manual gives for a generator.
 * @param {string} generator
 */
export function instructions(generator) {
  const section = MANUAL.split(/^#+ /m).find((text) => text.startsWith(`${generator}\n`));
  assert.ok(section, `the manual has no section for ${generator}`);
  return { section, command: /`site-gen (export [^`]+)`/.exec(section)[1].split(" "), lines: /^```\w+\n([^]*?)^```/m.exec(section)[1] };
}

/**
 * Opens the Lab of the only demo in a page or frame. It may be under More.
 * @param {Page | Frame} frame
 */
export async function openLab(frame) {
  await frame.waitForSelector("[data-live] [data-do=lab]", { state: "attached" });
  if (!(await frame.isVisible("[data-live] [data-do=lab]"))) await frame.click("[data-do=more]");
  await frame.click("[data-do=lab]:visible");
}

/**
 * Runs `site-gen` in `folder`, and returns its standard output.
 * @param {string} program
 * @param {string} folder
 * @param {string[]} command
 */
export const run = (program, folder, command) =>
  execFileSync(resolve(program), command, { cwd: folder, env: { ...process.env, SITE_GEN_CACHE: "" }, encoding: "utf8" });

/**
 * @param {string} folder
 * @param {Record<string, string>} files
 */
export async function writeFiles(folder, files) {
  for (const [path, text] of Object.entries(files)) {
    await mkdir(dirname(join(folder, path)), { recursive: true });
    await writeFile(join(folder, path), text);
  }
}

/**
 * Serves a folder on a free port.
 * @param {string} folder
 * @returns {Promise<number>} The port.
 */
export async function serve(folder) {
  const server = createServer(async (request, response) => {
    const path = decodeURIComponent(new URL(request.url, "http://localhost").pathname).replace(/\/$/, "/index.html");
    const body = await readFile(join(folder, path)).catch(() => undefined);
    response.writeHead(body ? 200 : 404, { "Content-Type": body ? (TYPES[extname(path)] ?? "application/octet-stream") : "text/plain" });
    response.end(body ?? "Not found");
  });
  await new Promise((listening) => server.listen(0, "127.0.0.1", listening));
  server.unref();
  return server.address().port;
}

/**
 * Returns the frame of the page's first demo.
 * @param {Page} page
 */
export const frameOf = async (page) => (await page.waitForSelector("site-gen-demo iframe")).contentFrame();

/**
 * Waits until the page's first demo is running, and returns its frame.
 * @param {Page} page
 */
export async function liveFrame(page) {
  const frame = await frameOf(page);
  await frame.waitForSelector(".in-element figure[data-live]");
  return frame;
}

/**
 * Waits until the element is as tall as the frame's content and the frame has nothing to scroll. Returns that height.
 * @param {Frame} frame
 */
export async function fitted(frame) {
  const deadline = Date.now() + 30_000;
  for (;;) {
    const content = await frame.evaluate(async () => {
      await new Promise((painted) => requestAnimationFrame(() => requestAnimationFrame(painted)));
      const { scrollWidth, scrollHeight } = document.documentElement;
      return { width: innerWidth, height: document.body.offsetHeight, scrolls: scrollWidth > innerWidth || scrollHeight > innerHeight };
    });
    const { width, height } = await frame.page().locator("site-gen-demo").first().boundingBox();
    if (!content.scrolls && Math.abs(width - content.width) <= 1 && Math.abs(height - content.height) <= 1) return height;
    assert.ok(Date.now() < deadline, `an element of ${width}×${height} contains ${JSON.stringify(content)}`);
  }
}

/**
 * Waits until the demo is drawn in a theme.
 * @param {Frame} frame
 * @param {string} theme
 */
export const themed = (frame, theme) =>
  frame.waitForFunction((isDark) => {
    const red = Number(/\d+/.exec(getComputedStyle(document.querySelector(".demo-stage")).backgroundColor)[0]);
    return red < 128 === isDark;
  }, theme === "dark");

/**
 * Starts the demo with its main button, and waits until the run advances.
 * @param {Frame} frame
 */
export async function play(frame) {
  const before = await frame.getAttribute("figure", "data-position");
  await frame.click(".bar [data-do=play]");
  await frame.waitForFunction((position) => document.querySelector("figure").dataset.position !== position, before);
}

/**
 * Waits until each of these parts of a frame is entirely inside the page's window.
 * @param {Frame} frame
 * @param {string[]} selectors
 */
export async function inWindow(frame, ...selectors) {
  const deadline = Date.now() + 30_000;
  for (;;) {
    const boxes = await Promise.all(selectors.map((selector) => frame.locator(selector).boundingBox()));
    if (boxes.every(({ y, height }) => y >= -1 && y + height <= frame.page().viewportSize().height + 1)) return;
    assert.ok(Date.now() < deadline, `${selectors} are at ${JSON.stringify(boxes)}`);
  }
}
