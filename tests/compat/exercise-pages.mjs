// Opens released exercise links and progress in a browser, as readers do.
//
// Usage: node exercise-pages.mjs BOOK SITE    (the current book, and the build of `fixtures/bbd4cd05/site.toml`)

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join, resolve } from "node:path";
import { after, test } from "node:test";
import { pathToFileURL } from "node:url";
import { deflateSync, inflateSync } from "node:zlib";
import { CHROMIUM } from "../chromium.mjs";

/** @typedef {{ url: string, status: string }} Link `url` is relative to the site, and `status` is the released verdict. */

const { chromium } = createRequire(new URL("../html/", import.meta.url))("playwright-core");
const [book, site] = process.argv.slice(2);
const fixture = (/** @type {string} */ name) => join(import.meta.dirname, "fixtures", name);
const read = (/** @type {string} */ name) => JSON.parse(readFileSync(fixture(name), "utf8"));

const browser = await chromium.launch(CHROMIUM);
after(() => browser.close());

/**
 * Opens a page with empty storage, until the end of the test.
 * @param {import("node:test").TestContext} context
 * @param {string} root
 * @param {string} url
 */
async function open(context, root, url) {
  const tab = await browser.newPage({ reducedMotion: "reduce" });
  context.after(() => tab.close());
  await tab.goto(`${pathToFileURL(resolve(root))}/${url}`);
  return tab;
}

/**
 * Checks that a link opens its code, plays its run, and returns the verdict.
 * @param {import("node:test").TestContext} context
 * @param {string} root
 * @param {string} url
 */
async function play(context, root, url) {
  const { code } = JSON.parse(inflateSync(Buffer.from(url.slice(url.lastIndexOf(":") + 1, -1), "base64url")).toString());
  const tab = await open(context, root, url);
  await tab.click('[data-action="replay"]');
  const verdict = tab.locator('.exercise-verdict[data-status]:not([data-status="busy"])');
  const message = await verdict.locator(".exercise-message").textContent();
  assert.equal(await tab.locator(".exercise textarea").first().inputValue(), code);
  return { status: await verdict.getAttribute("data-status"), message, hasTimeline: await tab.isVisible(".exercise-run") };
}

for (const release of ["bbd4cd05", "66a2af1e", "d96ee0fc", "567dd30d"]) {
  /** @type {{ book: Link[], site?: Link[] }} */
  const links = read(`${release}/exercise-links.json`);
  for (const [root, { url, status }] of [...links.book.map((link) => [book, link]), ...(links.site ?? []).map((link) => [site, link])]) {
    test(`a link from ${release} to ${url.split("#")[0]} plays its run`, async (context) => {
      const verdict = await play(context, root, url);
      assert.deepEqual([verdict.status, verdict.hasTimeline], [status, true], verdict.message);
      assert.doesNotMatch(verdict.message, /different result/);
    });
  }
}

test("a link for another model says if its result differs, and is refused only if its schedule is impossible", async (context) => {
  const [{ url }] = read("567dd30d/exercise-links.json").book;
  const start = url.lastIndexOf(":") + 1;
  const { code, run } = JSON.parse(inflateSync(Buffer.from(url.slice(start, -1), "base64url")).toString());
  const playEdited = (/** @type {string} */ edited) => {
    const data = deflateSync(JSON.stringify({ code, run: edited.replace(/^\w+/, "other") })).toString("base64url");
    return play(context, book, `${url.slice(0, start)}${data}z`);
  };

  const different = await playEdited(run.replace(/sum-\w+/, "sum-00000000"));
  assert.deepEqual([different.status, different.hasTimeline], ["failed", true]);
  assert.match(different.message, /has a different result\. \S/);
  assert.match((await playEdited(run.replace(/\.g\d+/, ".g900"))).message, /no longer possible/);
});

test("each stage of Build Raft opens with the reader's code, and offers only code that has changed", async (context) => {
  const { exercises } = read("bbd4cd05/progress.json");
  const tab = await open(context, book, "index.html");
  const home = tab.url();
  await tab.setInputFiles('#_progress input[type="file"]', fixture("bbd4cd05/progress.json"));
  await tab.waitForSelector('#_progress [role="status"]:not(:empty)', { state: "attached" });
  for (const stage of ["elect", "replicate", "recover", "commit", "apply", "read"]) {
    await tab.goto(new URL(`build-raft/${stage}/index.html`, home).href);
    assert.equal(await tab.locator(".exercise textarea").first().inputValue(), exercises[`raft-${stage}`].code, stage);
    // The reader edited the fifth stage after starting the sixth.
    assert.equal(await tab.isVisible('[data-action="carry"]'), stage === "read", stage);
  }
});
