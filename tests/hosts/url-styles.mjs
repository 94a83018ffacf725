// Serves a site with `serve-handler`, the server behind `npx serve`, and follows every URL in it as a browser would.
// Usage: npm ci --prefix tests/hosts --ignore-scripts && node tests/hosts/url-styles.mjs PATH_TO_SITE_GEN
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import { dirname, join, resolve } from "node:path";
import { test } from "node:test";
import handler from "serve-handler";

assert.ok(process.argv[2], "usage: node url-styles.mjs PATH_TO_SITE_GEN");
const program = resolve(process.argv[2]);

const CONTENT = {
  "README.md": "# Home\n\n[Tides](guide/tides.md)\n",
  "guide/tides.md": "# Tides\n\n[Moorings](moorings.md#fees), [menu](<café menu.md>), [home](../README.md)\n\n![Chart](chart.svg)\n",
  "guide/moorings.md": "---\naliases: [/berths/]\n---\n# Moorings\n\n## Fees\n\n[Tides](tides.md)\n",
  "guide/café menu.md": "# Menu\n",
  "guide/version-1.2.md": "# Version\n",
  "guide/chart.svg": '<svg xmlns="http://www.w3.org/2000/svg" width="1" height="1"/>',
};

/**
 * Builds the site and serves it until the test ends.
 * @param {import("node:test").TestContext} context
 * @param {{ style: string, path: string, trailingSlash?: boolean }} host
 * @returns {Promise<string>} The site's base URL.
 */
async function publish(context, { style, path, trailingSlash }) {
  const folder = mkdtempSync(join(tmpdir(), "url-styles-"));
  const root = join(folder, "public");
  const server = createServer((request, response) => handler(request, response, { public: root, trailingSlash, directoryListing: false }));
  context.after(() => {
    server.closeAllConnections();
    server.close();
    rmSync(folder, { recursive: true });
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const base = `http://127.0.0.1:${/** @type {import("node:net").AddressInfo} */ (server.address()).port}${path}`;
  for (const [name, text] of Object.entries(CONTENT)) {
    mkdirSync(dirname(join(folder, "content", name)), { recursive: true });
    writeFileSync(join(folder, "content", name), text);
  }
  writeFileSync(join(folder, "site.toml"), `base_url = "${base}"\nurl_style = "${style}"\n`);
  const options = { cwd: folder, env: { ...process.env, SITE_GEN_CACHE: "" }, stdio: /** @type {const} */ ("pipe") };
  execFileSync(program, ["build", "--strict", "--demos", "none", "--out", resolve(root + path)], options);
  return base;
}

/**
 * The URLs that a page, a redirect or a sitemap refers to, as written.
 * @param {string} text
 * @returns {string[]}
 */
function references(text) {
  const attributes = /(?:href|src|data-(?:fonts|engine|marks|dialog|index))="([^"]+)"|; url=([^"]+)"|<loc>([^<]+)</g;
  return [...text.matchAll(attributes)].flatMap((match) => (match[1] ?? match[2] ?? match[3]).split(" "));
}

/**
 * Requests everything that can be reached from the home page, the sitemap and an alias.
 * @param {string} base
 * @returns {Promise<{ pages: Set<string>, broken: string[], redirected: string[] }>}
 */
async function crawl(base) {
  const entries = [base, `${base}sitemap.xml`, `${base}berths/`];
  const urls = new Set(entries);
  /** @type {Awaited<ReturnType<typeof crawl>>} */
  const found = { pages: new Set(), broken: [], redirected: [] };
  for (const url of urls) {
    const response = await fetch(url);
    const text = await response.text();
    if (!response.ok) found.broken.push(url);
    if (response.redirected && !entries.includes(url)) found.redirected.push(url);
    if (!response.ok || !/html|application\/xml/.test(response.headers.get("content-type") ?? "")) continue;
    for (const [, title] of text.matchAll(/<h1[^>]*>([^<]+)</g)) found.pages.add(title);
    for (const written of references(text)) {
      const target = new URL(written.split("#")[0], response.url);
      if (target.origin === new URL(base).origin) urls.add(target.href);
    }
  }
  return found;
}

for (const path of ["/", "/harbor/docs/"]) {
  for (const [style, trailingSlash] of /** @type {const} */ ([
    ["no-trailing-slash", undefined],
    ["no-trailing-slash", false],
    ["trailing-slash", undefined],
    ["trailing-slash", true],
  ])) {
    test(`${style} at ${path} needs no redirect when trailingSlash is ${trailingSlash}`, async (context) => {
      const { pages, broken, redirected } = await crawl(await publish(context, { style, path, trailingSlash }));
      assert.deepEqual({ broken, redirected }, { broken: [], redirected: [] });
      assert.deepEqual([...pages].sort(), ["Guide", "Home", "Menu", "Moorings", "Tides", "Version"]);
    });
  }
}

test("the site still works when the host prefers the other style", async (context) => {
  const { broken, redirected } = await crawl(await publish(context, { style: "trailing-slash", path: "/", trailingSlash: false }));
  assert.deepEqual(broken, []);
  assert.notDeepEqual(redirected, []);
});

test("the default style breaks on this host, so the crawl can detect that", async (context) => {
  const { broken } = await crawl(await publish(context, { style: "index-html", path: "/" }));
  assert.notDeepEqual(broken, []);
});
