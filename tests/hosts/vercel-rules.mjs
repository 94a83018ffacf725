// Compares the access rules that `site-gen` reports with the routes that Vercel's own compiler makes of them.
// Usage: npm ci --prefix tests/hosts --ignore-scripts && node tests/hosts/vercel-rules.mjs PATH_TO_SITE_GEN
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempDisposableSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, resolve } from "node:path";
import { test } from "node:test";
import { getTransformedRoutes } from "@vercel/routing-utils";

assert.ok(process.argv[2], "usage: node vercel-rules.mjs PATH_TO_SITE_GEN");
const program = resolve(process.argv[2]);

const PAGES = ["README.md", "login.md", "staff/README.md", "staff/pay.md", "staff/rota/README.md", "staff/rota/june.md"];
const STAFF_URLS = ["/staff", "/staff/pay", "/staff/rota", "/staff/rota/june"].flatMap((page) =>
  ["", "/", "/index.html", "/index.md"].map((end) => page + end),
);

const GATE = { destination: "/login/", permanent: false, missing: [{ type: "cookie", key: "team" }] };
const SOURCES = [
  ["/staff(.*)"],
  ["/staff/(.*)"],
  ["/staff/*"],
  ["/staff/:path*"],
  ["/staff/:path+"],
  ["/staff/:path(.*)"],
  ["/staff/:path*/"],
  ["/staff/:path*{/}?"],
  ["/staff{/:path}*"],
  ["/staff/:page"],
  ["/(staff|board)(.*)"],
  ["/:folder(staff)/:path*"],
  ["/staff", "/staff/(.*)"],
  ["/staff/:path*", "/staff/:path*/"],
];
const RULES = [
  ...SOURCES.map((sources) => ({ redirects: sources.map((source) => ({ source, ...GATE })) })),
  ...["/staff.*", "/staff/.*", "^/staff(/.*)?$", "/staff/.+"].map((src) => ({ routes: [{ src, status: 403 }] })),
];
const SETTINGS = [{}, { trailingSlash: true }, { trailingSlash: false }, { cleanUrls: true }, { cleanUrls: true, trailingSlash: true }];

/**
 * Returns the URLs of the staff's pages that no route intercepts for a visitor without the cookie.
 * @param {object} config The contents of `vercel.json`.
 * @returns {string[]}
 */
function openUrls(config) {
  const { routes, error } = getTransformedRoutes(config);
  return STAFF_URLS.filter((url) => error || !routes.some(({ src, status }) => status && new RegExp(src).test(url)));
}

/**
 * Checks a site, and returns its warnings and errors about access rules.
 * @param {object} config The contents of `vercel.json`.
 * @returns {{ severity: string, message: string, hint: string }[]}
 */
function reported(config) {
  using scratch = mkdtempDisposableSync(join(tmpdir(), "vercel-rules-"));
  const folder = scratch.path;
  for (const page of PAGES) {
    mkdirSync(dirname(join(folder, "content", page)), { recursive: true });
    writeFileSync(join(folder, "content", page), "# Page\n");
  }
  writeFileSync(join(folder, "site.toml"), "");
  writeFileSync(join(folder, "vercel.json"), JSON.stringify(config));
  const { stdout } = spawnSync(program, ["check", "--format", "json"], { cwd: folder, encoding: "utf8" });
  const records = stdout
    .trim()
    .split("\n")
    .map((line) => JSON.parse(line));
  return records.filter(({ rule, severity }) => rule === "access-rule" && severity !== "note");
}

for (const rules of RULES) {
  const sources = (rules.redirects ?? rules.routes).map(({ source, src }) => source ?? src);
  test(`${sources.join(" and ")} is reported exactly if Vercel leaves a URL open`, () => {
    for (const settings of SETTINGS) {
      const config = { ...settings, ...rules };
      const [open, problems] = [openUrls(config), reported(config)];
      const details = JSON.stringify({ settings, open, problems }, null, 2);
      assert.equal(problems.length > 0, open.length > 0, details);
      for (const { hint } of problems.filter(({ severity }) => severity === "warning")) {
        const [, source, url] = hint.match(/write `(.+?)`.*`(.+?)`/);
        assert.ok(open.includes(url), details);
        assert.deepEqual(openUrls({ ...settings, redirects: [{ source, ...GATE }] }), [], details);
      }
    }
  });
}
