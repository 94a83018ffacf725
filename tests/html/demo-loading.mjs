// Makes the downloads of demos and widgets fail, and checks that the reader can recover.
//
//   node tests/html/demo-loading.mjs DIST

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { join, resolve } from "node:path";
import { after, test } from "node:test";
import { chromium } from "playwright-core";
import { CHROMIUM } from "../chromium.mjs";

/** @typedef {import('playwright-core').Route} Route */
/** @typedef {import('playwright-core').Locator} Locator */

const LESSON = "module-5.2-consensus-and-coordination/index.html";
const EMBED = "embed/raft-election/index.html";
const FILES = { module: /\.wasm$/, script: /\/consensus-\w+\.js$/, player: /\/player-\w+\.js$/ };

const dist = resolve(process.argv[2]);
const browser = await chromium.launch(CHROMIUM);
after(() => browser.close());

/** @param {Route} route */
const disconnect = (route) => route.abort();
/** @param {Locator} figure */
const untilLive = (figure) => figure.and(figure.page().locator("[data-live]")).waitFor();

/**
 * Opens a page on a phone, and waits for its first consensus demo to fail.
 * @param {import('node:test').TestContext} context
 * @param {string} path
 * @param {RegExp} files The requests that fail until `restore` is called.
 * @param {(route: Route) => Promise<void>} fault
 */
async function openFailing(context, path, files, fault) {
  const page = await browser.newPage({ viewport: { width: 390, height: 664 }, reducedMotion: "reduce" });
  context.after(() => page.close());
  await page.route("**/*", (route) => route.fulfill({ path: join(dist, new URL(route.request().url()).pathname) }));
  await page.route(files, fault);
  await page.goto(`http://localhost/${path}`);

  const figures = page.locator('figure[data-family="consensus"]:visible');
  const figure = figures.first();
  await figure.scrollIntoViewIfNeeded();
  await figure.locator(".demo-failed").waitFor();
  return { page, figures, figure, restore: () => page.unroute(files) };
}

for (const [kind, files] of Object.entries(FILES)) {
  test(`a failed download of the ${kind} can be retried repeatedly with the keyboard`, async (context) => {
    const { page, figure, restore } = await openFailing(context, EMBED, files, disconnect);
    await figure.getByRole("button", { name: "Try again" }).press("Enter");
    await figure.locator(".demo-failed > :focus").waitFor();

    await restore();
    await page.keyboard.press("Enter");
    await untilLive(figure);
    assert.equal(await figure.locator(".demo-failed, .demo-loading").count(), 0);
    assert.equal(await figure.locator(":focus").count(), 1);
  });

  // The module's script names the player's, so a deployment removes them together.
  if (kind === "player") continue;
  test(`the reader is asked to reload if a deployment has removed the ${kind}`, async (context) => {
    const { figure } = await openFailing(context, EMBED, files, (route) => route.fulfill({ status: 404 }));
    assert.match(await figure.locator(".demo-failed").innerText(), /Reload the page/);
    assert.equal(await figure.locator("button:enabled").count(), 0);
  });
}

test("a failed demo looks inactive, and its message stays in view", async (context) => {
  const { figure } = await openFailing(context, LESSON, FILES.module, disconnect);
  const play = figure.locator("button.main");
  assert(await play.isDisabled());
  assert((await play.evaluate((button) => Number(getComputedStyle(button).opacity))) < 0.5);

  await play.evaluate((button) => button.scrollIntoView({ block: "center", behavior: "instant" }));
  const { y, height } = await figure.locator(".demo-failed").boundingBox();
  assert(y >= 0 && y + height <= 664, `the message is at ${y} px`);
});

test("a later demo starts after a download of its module has failed", async (context) => {
  const { figures, restore } = await openFailing(context, LESSON, FILES.module, disconnect);
  await restore();
  await figures.last().scrollIntoViewIfNeeded();
  await untilLive(figures.last());
});

test("a link scrolls to its figure while the module is still downloading", async (context) => {
  const page = await browser.newPage();
  context.after(() => page.close());
  await page.route("**/*", (route) => route.fulfill({ path: join(dist, new URL(route.request().url()).pathname) }));
  await page.route(FILES.module, () => {});
  await page.goto(`http://localhost/${LESSON}#demo:raft-log:free`);

  const { y } = await page.locator("figure#raft-log").boundingBox();
  assert(y >= 0 && y < 150, `the figure is at ${y} px`);
});

// The book has no widget, so this page has a stub.
const WIDGET_SITE = {
  "/": `<!doctype html><figure data-widget data-script="clock.js" data-wasm="clock.wasm"><div class="widget-stage"></div></figure>
    <script src="loader.js"></script>`,
  "/loader.js": await readFile(new URL("../../static/widget-loader.js", import.meta.url)),
  "/clock.js": 'document.currentScript.widget = Object.assign(() => {}, { mount: (element) => element.append("Tick") })',
  "/clock.wasm": "\0asm\x01\0\0\0",
};

for (const file of ["**/clock.js", "**/clock.wasm"]) {
  test(`a widget offers a retry if ${file} fails, and a reload if it has been removed`, async (context) => {
    const page = await browser.newPage();
    context.after(() => page.close());
    await page.route("**/*", (route) => route.fulfill({ body: WIDGET_SITE[new URL(route.request().url()).pathname] }));
    await page.route(file, (route) => route.fulfill({ status: 404 }));
    await page.goto("http://localhost/");
    assert.match(await page.innerText(".widget-failed"), /Reload the page/);

    await page.route(file, disconnect);
    await page.reload();
    await page.waitForSelector(".widget-failed");
    await page.unroute(file);
    await page.getByRole("button", { name: "Try again" }).click();
    await page.getByText("Tick").waitFor();
    assert.equal(await page.locator(".widget-failed").count(), 0);
  });
}

test("a share link carries its figure's label, and opens its run there after the figure's ID has changed", async (context) => {
  const page = await browser.newPage({ reducedMotion: "reduce" });
  context.after(() => page.close());
  await page.addInitScript(() => (navigator.clipboard.writeText = async (text) => (window.copied = text)));
  await page.route("**/*", (route) => route.fulfill({ path: join(dist, new URL(route.request().url()).pathname) }));
  const html = await readFile(join(dist, LESSON), "utf8");
  const openWithLabelOn = async (/** @type {string} */ id, /** @type {string} */ hash) => {
    const body = html.replace(` id="${id}" data-demo`, ' data-labels="fig-vote"$&');
    await page.route(`**/${LESSON}`, (route) => route.fulfill({ body, contentType: "text/html" }));
    await page.goto("about:blank");
    await page.goto(`http://localhost/${LESSON}${hash}`);
    await untilLive(page.locator(`#${id}`));
    await page.locator(`#${id} .player`).evaluate((player) => player.dispatchEvent(new CustomEvent("command", { detail: "share" })));
    return new URL(await page.waitForFunction(() => window.copied).then((copied) => copied.jsonValue())).hash;
  };

  const link = await openWithLabelOn("raft-election-7", "#demo:raft-election-7:seed=41;at=5");
  assert.match(link, /^#demo:raft-election-7@fig-vote:seed=41;/);
  const moved = link.replace("-7@", "-8@");
  assert.equal(await openWithLabelOn("raft-election-8", link), moved);
  await page.waitForURL(({ hash }) => hash === moved);

  const notice = page.getByText("figure was not found");
  assert.equal(await notice.count(), 0);
  await page.goto("about:blank");
  await page.goto(`http://localhost/${LESSON}${link.replace("fig-vote", "fig-gone")}`);
  await notice.waitFor();
});

for (const [id, settings, page, figure, words] of [
  ["raft-election-2", "seed=21;scenario=partition", LESSON, "raft-election", "Which write survives?"],
  ["raft-log", "seed=26;scenario=majority", LESSON, "raft-log", "When does the leader acknowledge it?"],
  ["raft-log-2", "seed=1;scenario=figure-7", "deeper/raft-edge-cases/index.html", "raft-log-2", "What happens to those entries?"],
]) {
  test(`a link to the former figure ${id} still plays its run`, async (context) => {
    const tab = await browser.newPage();
    context.after(() => tab.close());
    await tab.route("**/*", (route) => route.fulfill({ path: join(dist, new URL(route.request().url()).pathname) }));
    await tab.goto(`http://localhost/${LESSON}#demo:${id}:${settings}`);

    await tab.waitForURL(({ pathname }) => pathname === `/${page}`);
    await tab.locator(`#${figure}[data-live] .question`, { hasText: words }).first().waitFor({ state: "attached" });
  });
}
