// Works on exercises in the browser, from disk, with the real runtime.
//
//   node tests/html/exercise.mjs DIST [REGEX]    (the build of tests/exercises/site; REGEX selects tests by name)

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join, resolve } from "node:path";
import { after, test } from "node:test";
import { pathToFileURL } from "node:url";
import { chromium } from "playwright-core";
import { CHROMIUM } from "../chromium.mjs";

const [dist, only = ""] = process.argv.slice(2);
const urlOf = (page) => pathToFileURL(join(resolve(dist), page, "index.html")).href;
const source = (name) => readFileSync(new URL(`../exercises/site/${name}.js`, import.meta.url), "utf8");
const AXE = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");
const STAGE = ".exercise-stage figure[data-live]";
const DESKTOP = { viewport: { width: 1440, height: 900 } };
const PHONE = { viewport: { width: 390, height: 664 }, hasTouch: true, colorScheme: "dark" };
/** Passes the first stage of the series, and fails the second. Line 3 never runs. */
const FORGETFUL =
  'function count(state) {\n  if (!state) {\n    return 0;\n  }\n  state.last = (state.last ?? 0) + 1;\n  console.log("now", state.last);\n  return state.last;\n}\n';

const browser = await chromium.launch(CHROMIUM);
after(() => browser.close());

/** Declares a test that gets a page of the site with empty storage, and fails on any script error or policy violation. */
function onPage(name, page, act, device = DESKTOP) {
  test(name, { skip: !new RegExp(only).test(name) }, async (context) => {
    const tab = await browser.newPage({ reducedMotion: "reduce", ...device });
    context.after(() => tab.close());
    const errors = [];
    tab.on("pageerror", (error) => errors.push(error.message));
    tab.on("console", (message) => message.type() === "error" && /Error|Policy/.test(message.text()) && errors.push(message.text()));
    await tab.goto(urlOf(page));
    await act(tab);
    assert.deepEqual(errors, []);
  });
}

const click = (tab, action) => tab.click(`[data-action="${action}"]`);
const texts = (tab, selector) => tab.locator(selector).allTextContents();
const editor = (tab) => tab.locator(".exercise textarea").first();
const verdict = (tab, status) => tab.locator(`.exercise-verdict[data-status="${status}"] .exercise-message`).textContent();
const stepNumber = async (tab) => Number(/\d+/.exec(await tab.textContent(".exercise-sentence"))[0]);
const markedLines = (tab, mark) =>
  tab
    .locator(".exercise-lines > div")
    .evaluateAll((rows, name) => rows.flatMap((row, index) => (row.classList.contains(name) ? [index + 1] : [])), mark);

/** Presses a button of the editor, and returns the verdict once it has this status. */
async function press(tab, action, status, code) {
  if (code) await editor(tab).fill(code);
  await click(tab, action);
  return verdict(tab, status);
}

/** Types into an empty editor, and returns its code. */
async function type(tab, keys) {
  await editor(tab).fill("");
  await tab.keyboard.type(keys);
  return editor(tab).inputValue();
}

/** Replaces the clipboard with one that, like Safari's, accepts a write only while a click is being handled. */
function useStrictClipboard() {
  const writeText = () => Promise.reject(new Error("too late"));
  const write = async ([item]) => {
    if (window.event?.type !== "click") throw new Error("too late");
    window.copied = await (await item.getType("text/plain")).text();
  };
  Object.assign(navigator.clipboard, { write, writeText });
}

async function barriers(tab) {
  await tab.evaluate(AXE);
  const { violations } = await tab.evaluate(() => globalThis.axe.run({ resultTypes: ["violations"] }));
  return violations.flatMap(({ id, nodes }) => nodes.map((node) => `${id} at ${node.target}: ${node.failureSummary}`));
}

onPage("an exercise runs, fails, shows its cluster, and replays from a link", "", async (tab) => {
  await tab.evaluate(useStrictClipboard);
  assert.equal(await tab.evaluate(() => "exerciseRuntime" in window), false);
  await press(tab, "run", "ran");
  await tab.waitForSelector(".exercise-timeline .is-selected");
  const failure = await press(tab, "check", "failed");
  assert.match(failure, /Ann has 1 and 1.*Numbers are unique/);
  // Ann's step reveals the failure, but runs none of the reader's code.
  assert.notDeepEqual(await markedLines(tab, "has-run"), []);
  await click(tab, "share");
  const link = await (await tab.waitForFunction(() => window.copied)).jsonValue();

  await click(tab, "cluster");
  assert.match(await tab.locator(`${STAGE} .violation`).textContent(), /Ann has 1 and 1/);
  await tab.click(`${STAGE} [data-do="back"]`);
  await tab.waitForSelector(`${STAGE} .violation`, { state: "detached" });
  await tab.click(`${STAGE} [data-do="free-play"]`);
  await tab.click(`${STAGE} [data-do="guided-run"]`);
  await tab.waitForSelector(`${STAGE} .violation`);
  await click(tab, "cluster");
  await tab.waitForSelector(".exercise-timeline .is-selected");
  assert.match(await press(tab, "check", "passed", source("limits/solution")), /\d+ schedules/);

  await tab.goto("about:blank");
  await tab.goto(link);
  assert.equal(await press(tab, "replay", "failed"), failure);
  await tab.waitForSelector(".exercise-timeline .is-selected");
});

onPage("a failure's link has its run after a reload, and edits of shared code are never lost", "", async (tab) => {
  const failure = await press(tab, "check", "failed");
  await tab.reload();
  await tab.evaluate(useStrictClipboard);
  await click(tab, "share");
  const link = await (await tab.waitForFunction(() => window.copied)).jsonValue();
  await tab.goto("about:blank");
  await tab.goto(link);
  await tab.waitForSelector(".exercise-banner:not([hidden])");

  await editor(tab).fill("// Edited.");
  assert.equal(await press(tab, "replay", "failed"), failure);
  assert.equal(await editor(tab).inputValue(), "// Edited.");
  await click(tab, "leave");
  assert.equal(await editor(tab).inputValue(), source("limits/starter"));
  await click(tab, "restore");
  assert.equal(await editor(tab).inputValue(), "// Edited.");
});

onPage("the Enter that confirms an input method's text in Safari accepts no completion", "", async (tab) => {
  const code = await type(tab, "const counter = 1; coun");
  await tab.getByRole("option").first().waitFor();
  await editor(tab).dispatchEvent("keydown", { key: "Enter", keyCode: 229 });
  assert.equal(await editor(tab).inputValue(), code);
});

onPage(
  "the bar of search matches never covers Run and Check",
  "",
  async (tab) => {
    await tab.keyboard.press("/");
    await tab.getByRole("combobox").fill(await tab.textContent("h1"));
    await tab.getByRole("option").first().click();
    await tab.waitForSelector(".search-bar");
    await tab.keyboard.press("Shift");
    const isCovered = await tab.locator('[data-action="check"]').evaluate(async (button) => {
      scrollBy({ top: button.getBoundingClientRect().top - document.querySelector(".search-bar").offsetTop, behavior: "instant" });
      await new Promise(requestAnimationFrame);
      const { right, top, height } = button.getBoundingClientRect();
      return document.elementFromPoint(right - 8, top + height / 2) !== button;
    });
    assert.equal(isCovered, false);
  },
  PHONE,
);

onPage("the divider moves by dragging, with the keyboard, and by clicking", "", async (tab) => {
  const divider = tab.getByRole("separator", { name: "Width of the code" });
  const share = async () => Number(await divider.getAttribute("aria-valuenow"));
  await divider.hover();
  const initial = await share();

  for (const expected of [70, 30, initial]) {
    await divider.click();
    assert.equal(await share(), expected);
  }

  await divider.press("ArrowRight");
  assert.equal(await share(), initial + 2);

  await divider.hover();
  const { x, y } = await divider.boundingBox();
  await tab.mouse.down();
  await tab.mouse.move(x - 100, y + 50);
  await tab.mouse.up();
  assert.ok((await share()) < initial - 2 && (await share()) > 30);
});

onPage("a check shows no further progress until the browser has drawn a frame", "", async (tab) => {
  // This runtime never finishes a check, and lets the test report its progress.
  await tab.evaluate(() => {
    const check = (code, { onProgress }) =>
      new Promise(() => {
        window.report = (tried) => {
          onProgress({ phase: "searching", tried, total: 9 });
          return document.querySelector(".exercise-progress progress").value;
        };
      });
    Object.defineProperty(window, "exerciseRuntime", { value: { syntaxError() {}, open: async () => ({ check }) } });
  });
  await click(tab, "check");
  await tab.waitForFunction(() => "report" in window);

  assert.deepEqual(await tab.evaluate(() => [1, 2, 3].map(window.report)), [1, 1, 1]);
  await tab.waitForFunction(() => window.report(4) === 4);
});

onPage("errors are text and lead to their line, and a check can be stopped", "", async (tab) => {
  assert.match(await press(tab, "run", "error", source("limits/tests/syntax-error")), /SyntaxError/);
  const markup = "<img src=x class=injected>";
  const code = `function count(state) {\n  console.log("${markup}");\n  throw new Error("${markup}");\n}`;
  assert.ok((await press(tab, "run", "failed", code)).includes(markup));
  assert.ok((await tab.textContent(".exercise-logs")).includes(markup));
  assert.deepEqual(await markedLines(tab, "is-wrong"), [3]);
  assert.equal(await tab.locator(".injected").count(), 0);

  await editor(tab).fill(source("limits/solution"));
  await tab.locator('[data-action="check"]').evaluate((button) => {
    button.click();
    queueMicrotask(() => button.click());
  });
  await verdict(tab, "stopped");
  assert.equal(await tab.isVisible(".exercise-timeline"), false);
});

onPage("a failure links to its steps, and each step explains itself", "series/restart", async (tab) => {
  await press(tab, "check", "failed", FORGETFUL);
  const rows = await tab
    .locator(".exercise-tests li")
    .evaluateAll((all) => all.map((row) => `${row.firstChild.textContent}: ${row.dataset.status}`));
  assert.deepEqual(rows.slice(-3), ["Stage 1: passed", "Restarts: failed", "Pauses: waiting"]);
  const cited = tab.locator(".exercise-message a", { hasText: "in step" });
  const [first, last] = (await cited.allTextContents()).map((text) => Number(/step (\d+)/.exec(text)[1]));
  assert.equal(await stepNumber(tab), last);
  assert.deepEqual(await texts(tab, ".timeline-name"), ["Ann", "counter"]);

  await cited.first().click();
  assert.deepEqual(await texts(tab, ".exercise-sentence span strong"), ["count"]);
  assert.equal(await tab.getAttribute(".timeline-step.is-selected", "data-step"), String(first - 1));
  assert.match(await tab.textContent(".exercise-facts"), /Calledcount\(.*\) → 1Changed.*last: .* → 1.*Sent.*Lines that ran/);
  assert.deepEqual(await texts(tab, ".exercise-logs dd"), ["now 1"]);
  assert.deepEqual(await texts(tab, ".exercise-nodes mark"), ["0 → 1", "issued: 0 → 1"]);
  assert.match(await tab.textContent(".exercise-entry.is-changed"), /^#1 1 /);
  assert.deepEqual(
    (await markedLines(tab, "has-run")).filter((line) => line > 1),
    [2, 5, 6, 7],
  );
  assert.match(await tab.getAttribute(".exercise-lines > :nth-child(5)", "data-note"), /→ 1/);

  await tab.keyboard.press("ArrowRight");
  assert.equal(await stepNumber(tab), first + 1);
  await click(tab, "back");
  const sentence = await tab.textContent(".exercise-sentence span");
  await tab.check(".exercise-routine input");
  await tab.getByRole("link", { name: `issued 1 in step ${first}`, exact: true }).waitFor({ state: "detached" });
  assert.equal(await tab.textContent(".exercise-sentence span"), sentence);
  assert.ok((await cited.first().textContent()).endsWith(` ${await stepNumber(tab)}`));

  await tab.keyboard.press("End");
  await click(tab, "back");
  await click(tab, "back");
  await click(tab, "play");
  await tab.waitForSelector('[data-action="forward"][aria-disabled="true"] + [data-action="play"]');
  await editor(tab).fill(`// Moved.\n${FORGETFUL}`);
  await cited.first().click();
  assert.deepEqual(await markedLines(tab, "has-run"), []);
});

for (const [name, device] of Object.entries({ desktop: DESKTOP, phone: PHONE })) {
  onPage(
    `on a ${name}, conflicting operations are drawn on demand, as intervals that lead to their steps`,
    "register",
    async (tab) => {
      await press(tab, "check", "unknown", "function read(state) { state.isOdd = true; return state.values.at(-1) ?? null; }");
      assert.equal(await tab.textContent(".exercise-state"), "Saved");
      assert.equal(await tab.locator('[src*="conflict"], [href*="conflict"]').count(), 0);
      await press(tab, "check", "failed", source("register/starter"));
      await tab.waitForSelector(".exercise-conflict");
      assert.deepEqual(await texts(tab, ".exercise-interval"), ["A put x=1", "B put x=2", "C get x → 1"]);
      const [first, second, read] = await Promise.all((await tab.locator(".exercise-interval").all()).map((it) => it.boundingBox()));
      assert.ok(first.y === second.y && read.y > second.y && first.x + first.width < second.x && second.x + second.width < read.x);
      assert.deepEqual(await barriers(tab), []);
      const timeline = await tab
        .locator(".exercise-timeline")
        .evaluate((it) => [
          it.scrollHeight - it.clientHeight,
          it.firstElementChild.clientHeight / it.firstElementChild.viewBox.baseVal.height,
        ]);
      if (device === DESKTOP) assert.ok(timeline[0] === 0 && timeline[1] >= 0.8, `the timeline is cut off or shrunk: ${timeline}`);
      await tab.click(".exercise-interval");
      assert.match(await tab.textContent(".exercise-sentence"), /Ann receives reply \{seq: 1/);
      await press(tab, "check", "passed", source("register/solution"));
      assert.equal(await tab.locator(".exercise-conflict").count(), 0);
    },
    device,
  );
}

onPage(
  "on a laptop, the conflicting operations leave room for the acting node’s row until they are opened",
  "register",
  async (tab) => {
    await tab.locator(".exercise-verdict").evaluate((it) => (it.style.minHeight = "8rem"));
    await press(tab, "check", "failed", source("register/starter"));
    await tab.waitForSelector(".exercise-conflict");
    for (const part of [".is-acting", ".exercise-conflict > summary"]) assert.ok(await tab.locator(part).evaluate(isInView), part);

    await tab.click(".exercise-conflict > summary");
    assert.ok(await tab.locator(".exercise-interval").first().evaluate(isInView));
  },
  { viewport: { width: 1366, height: 650 } },
);

onPage("a verdict survives a reload until the code changes", "series/restart", async (tab) => {
  const failure = await press(tab, "check", "failed", FORGETFUL);
  await tab.reload();
  assert.match(await verdict(tab, "failed"), /Numbers are unique/);
  assert.equal(await tab.evaluate(() => "exerciseRuntime" in window), false);
  await click(tab, "timeline");
  await tab.waitForSelector(".exercise-timeline .is-selected");
  assert.equal(await verdict(tab, "failed"), failure);
  assert.equal(await tab.locator('.exercise-tests [data-status="failed"]').count(), 1);
  await editor(tab).fill(`// Changed.\n${FORGETFUL}`);
  await tab.reload();
  assert.equal(await tab.locator(".exercise-verdict[data-status]").count(), 0);
});

onPage("on a laptop, the editor shows 80 columns, and a note covers no code", "series/restart", async (tab) => {
  const scroller = tab.locator(".exercise-scroller");
  await click(tab, "wrap");
  await editor(tab).fill("x".repeat(80));
  assert.equal(await scroller.evaluate((it) => it.scrollWidth - it.clientWidth), 0);
  await press(tab, "check", "failed", FORGETFUL.replace("+ 1;", `+ 1; // ${"x".repeat(39)}`));
  const line = tab.locator(".exercise-lines > [data-note]");
  assert.equal(await line.evaluate((row) => getComputedStyle(row, "::after").position), "static");

  await click(tab, "wrap");
  const gap = await line.evaluate((row) => {
    const code = new Range();
    code.selectNodeContents(row);
    return row.getBoundingClientRect().left + parseFloat(getComputedStyle(row, "::after").left) - [...code.getClientRects()].at(-1).right;
  });
  assert.ok(Math.abs(gap) < 1, `the note begins ${gap} px after the code`);
  assert.equal(await scroller.evaluate((code) => code.scrollWidth - code.clientWidth), 0);
});

/** Runs in the page. Whether the start of an element is in the window, and uncovered. */
function isInView(element) {
  const { x, y } = element.getBoundingClientRect();
  return element.contains(document.elementFromPoint(x + 12, y + 12));
}

for (const [name, device] of Object.entries({ laptop: { viewport: { width: 1366, height: 650 } }, phone: PHONE })) {
  onPage(
    `on a ${name}, what a step printed is in view`,
    "series/restart",
    async (tab) => {
      await press(tab, "check", "failed", FORGETFUL);
      assert.ok(await tab.getByText("now 1").evaluate(isInView));
    },
    device,
  );

  onPage(
    `on a ${name}, what an earlier step printed stays in view with its number`,
    "series/restart",
    async (tab) => {
      await press(tab, "check", "failed", FORGETFUL);
      await click(tab, "back");
      assert.ok(await tab.getByText("now 1").evaluate(isInView));
      assert.match(await tab.textContent(".exercise-logs dt"), /^Logged Step [1-9]\d* of \d+\.$/);
    },
    device,
  );

  onPage(
    `on a ${name}, the cluster has the bench's width, and one button leads back to the code`,
    "series/count",
    async (tab) => {
      await press(tab, "check", "passed", FORGETFUL);
      await click(tab, "explore");
      await tab.waitForSelector(`${STAGE} [data-phase="free"]`);
      assert.equal((await tab.locator(STAGE).boundingBox()).width, (await tab.locator(".exercise-bench").boundingBox()).width);
      assert.ok(await tab.locator('[data-action="code"]').evaluate(isInView));

      await click(tab, "code");
      assert.ok(await tab.locator(".exercise-editor").evaluate(isInView));
      assert.ok(await tab.isVisible(".exercise-next"));
    },
    device,
  );
}

/** Shows a failure that prints nothing. Its run is small, so a tall verdict stands in for a crowded result. */
async function failUnderVerdictOf(tab, height) {
  await tab.locator(".exercise-verdict").evaluate((it, minHeight) => Object.assign(it.style, { minHeight }), height);
  await press(tab, "check", "failed", FORGETFUL.replace(/.*console.*\n/, ""));
}

onPage(
  "on a laptop, a failure shows its whole timeline legibly, and the acting node’s row",
  "series/restart",
  async (tab) => {
    await failUnderVerdictOf(tab, "11rem");
    const labels = await tab.locator(".exercise-timeline text").evaluateAll((all) =>
      all.map((label) => {
        const [box, frame] = [label, label.closest(".exercise-timeline")].map((it) => it.getBoundingClientRect());
        const size = parseFloat(getComputedStyle(label).fontSize) * label.getScreenCTM().a;
        return { text: label.textContent, size, isCropped: box.top < frame.top || box.bottom > frame.bottom };
      }),
    );

    assert.ok(labels.length > 0);
    assert.deepEqual(
      labels.filter(({ size, isCropped }) => size < 10 || isCropped),
      [],
    );
    for (const part of [".exercise-message", ".is-acting", '[data-action="check"]'])
      assert.ok(await tab.locator(part).evaluate(isInView), part);
  },
  { viewport: { width: 1366, height: 650 } },
);

onPage(
  "without room for a failure, the step numbers and the acting node’s row stay in view",
  "series/restart",
  async (tab) => {
    await tab.locator(".exercise-sentence").evaluate((it) => (it.style.minHeight = "5rem"));
    await failUnderVerdictOf(tab, "21rem");
    const timeline = tab.locator(".exercise-timeline");
    assert.ok(await timeline.evaluate((it) => it.scrollTop > 20), "the timeline has room");

    const [frame, number] = [await timeline.boundingBox(), await tab.locator(".is-selected .timeline-number").boundingBox()];
    assert.ok(number.y >= frame.y, "the number is cropped");
    assert.ok(await tab.locator(".is-acting").evaluate(isInView));
  },
  { viewport: { width: 1366, height: 650 } },
);

onPage("our own solution passes without a mark, and the verdict says why", "series/count", async (tab) => {
  assert.match(await press(tab, "check", "passed", source("series/count/solution")), /Only your own code counts as solved/);
  assert.equal(await tab.textContent(".exercise-state"), "Saved");
  await tab.reload();
  assert.match(await verdict(tab, "passed"), /Only your own code/);
  assert.doesNotMatch(await press(tab, "check", "passed", FORGETFUL), /Only your own code/);
});

onPage("the table marks only what the selected step has changed", "series/count", async (tab) => {
  // In this report, the row of the previous shown step is outdated, as it is after hidden steps.
  await tab.evaluate(() => {
    const row = (text) => ({ isUp: true, fields: [{ name: "term", text }], entries: null });
    const step = (before, ...rows) => ({
      lane: 0,
      sentence: "",
      calls: [],
      changes: [],
      sent: [],
      logs: [],
      lines: [],
      before: row(before),
      rows: rows.map(row),
    });
    const report = {
      verdict: [],
      hidden: "",
      lanes: [{ name: "A" }, { name: "B" }],
      steps: [step("0", "1", "1"), step("8", "9", "7")],
      focus: 1,
    };
    const session = { run: async () => ({ status: "failed", message: "", run: "x" }), report: async () => report, timeline: () => "" };
    Object.defineProperty(window, "exerciseRuntime", { value: { syntaxError() {}, open: async () => session } });
  });
  await press(tab, "run", "failed");
  assert.deepEqual(await texts(tab, ".exercise-nodes mark"), ["8 → 9"]);
});

onPage("a long argument is shortened until it is expanded", "series/count", async (tab) => {
  await press(
    tab,
    "run",
    "ran",
    `function count(state) {\n  state.padding = '${"a,b:".repeat(30)}';\n  return state.disk.issued.length;\n}`,
  );
  const call = tab.locator(".exercise-facts dd").first();
  while (!(await tab.isVisible(".exercise-facts [aria-expanded]"))) await click(tab, "forward");
  assert.match(await call.innerText(), /^count\(\{disk: \{issued: ?…, out\) → 1$/);
  await tab.click('.exercise-facts [aria-expanded="false"]');
  assert.ok((await call.innerText()).includes(`[0]}, padding: "${"a,b:".repeat(30)}"}, out)`));
});

onPage("after a pass, the reader can crash their cluster and share that run", "series/restart", async (tab) => {
  await tab.evaluate(useStrictClipboard);
  await press(tab, "check", "passed", source("series/restart/solution"));
  await click(tab, "explore");
  await tab.waitForSelector(`${STAGE} [data-phase="free"]`);
  assert.equal(
    await tab.locator(".exercise-stage").evaluate((stage) => stage.scrollHeight - stage.clientHeight),
    0,
    "the tools need scrolling",
  );
  await tab.click(`${STAGE} .demo-drawing:visible [data-do="select:3"]`);
  await tab.click(`${STAGE} [data-do="crash:3"]`);
  await tab.waitForSelector(`${STAGE} [data-do="undo"]:enabled`);
  assert.deepEqual(await texts(tab, `${STAGE} .picture button.request:visible`), ["Count"]);
  assert.equal(await tab.isVisible(".exercise-verdict"), false);
  await tab.click(`${STAGE} [data-do="more"]`);
  await tab.click(`${STAGE} .menu [data-do="lab"]`);
  await tab.waitForSelector(`${STAGE} [data-lab="open"]`);
  const lab = await tab.locator(`${STAGE} .lab`).boundingBox();
  assert.ok(lab.y + 100 < DESKTOP.viewport.height, "the Lab is out of view");
  await tab.click(`${STAGE} [data-do="share"]`);
  const link = await (await tab.waitForFunction(() => window.copied)).jsonValue();

  await click(tab, "cluster");
  await verdict(tab, "ran");
  await tab.press(".exercise-timeline", "End");
  assert.deepEqual(await texts(tab, ".exercise-nodes .is-down th"), ["counter crashed"]);

  await tab.goto("about:blank");
  await tab.goto(link);
  await press(tab, "replay", "ran");
  await tab.press(".exercise-timeline", "End");
  assert.deepEqual(await texts(tab, ".exercise-nodes .is-down th"), ["counter crashed"]);
});

onPage("a stage hides our solution until it is selected, and opens code that the last release saved", "series/restart", async (tab) => {
  const isBlurred = () => tab.locator(".exercise-scroller").evaluate((code) => getComputedStyle(code).filter.includes("blur"));
  assert.equal(await isBlurred(), true);
  await editor(tab).click();
  assert.equal(await isBlurred(), false);

  await tab.evaluate(() => {
    const saved = { restart: { code: "mine()", passed: true, earlier: ["older()"] } };
    localStorage.setItem(`exercises:${document.documentElement.dataset.book}`, JSON.stringify(saved));
  });
  await tab.reload();
  assert.equal(await isBlurred(), false);
  assert.equal(await editor(tab).inputValue(), "mine()");
  assert.deepEqual(await texts(tab, "#_nav a:has(.tick)"), ["Restart (Solved)"]);
  await click(tab, "restore");
  assert.equal(await editor(tab).inputValue(), "older()");
});

onPage("the editor pairs brackets, toggles comments, and keeps undo", "series/count", async (tab) => {
  assert.equal(await type(tab, 'f([{"'), 'f([{""}])');
  assert.equal(await type(tab, 'if (a["("]) {\nb();\n}'), 'if (a["("]) {\n  b();\n}');
  assert.equal(await type(tab, "// it's (so"), "// it's (so");
  await type(tab, "f(");
  await tab.keyboard.press("Backspace");
  assert.equal(await editor(tab).inputValue(), "f");
  await tab.keyboard.press("Control+z");
  assert.equal(await editor(tab).inputValue(), "f()");

  await editor(tab).fill('f[g(")"), /]/]');
  await tab.waitForSelector(".is-matched");
  assert.deepEqual(await texts(tab, ".is-matched"), ["[", "]"]);

  const code = "  a;\n\n    b;";
  await editor(tab).fill(code);
  await tab.keyboard.press("Control+a");
  await tab.keyboard.press("Control+/");
  assert.equal(await editor(tab).inputValue(), "  // a;\n\n  //   b;");
  await tab.keyboard.press("Control+/");
  assert.equal(await editor(tab).inputValue(), code);
  assert.deepEqual(await texts(tab, ".exercise-lines > div"), code.split("\n"));
});

onPage("the editor completes names and marks syntax errors", "series/count", async (tab) => {
  assert.equal(
    await type(tab, "decl\n state.sp\n out.setT\n myOwnName my\n"),
    "declaredName state.spareField out.setTimer myOwnName myOwnName",
  );
  assert.equal(await type(tab, 'count\n"decl'), 'count\n"decl"');
  await type(tab, "out.se");
  assert.deepEqual(await texts(tab, '[role="option"]'), ["send", "setTimer", "self"]);
  await tab.keyboard.press("ArrowDown");
  await tab.keyboard.press("Tab");
  assert.equal(await editor(tab).inputValue(), "out.setTimer");

  await editor(tab).fill("const a = 1;\nconst b = ;\n");
  assert.match(await tab.textContent(".exercise-syntax:not(:empty)"), /^Line 2: /);
  assert.deepEqual(await markedLines(tab, "is-invalid"), [2]);
  await editor(tab).fill("const a = 1;\n");
  await tab.waitForSelector(".exercise-syntax:empty", { state: "attached" });
});

onPage("typing in long code redraws only the edited line", "series/count", async (tab) => {
  await editor(tab).evaluate((field) => {
    field.value = 'call(1, "two");\n'.repeat(500);
    field.dispatchEvent(new Event("input"));
    field.focus();
    field.setSelectionRange(4001, 4001);
    window.touched = new Set();
    const note = (records) =>
      records.forEach(({ target }) => window.touched.add((target.closest ? target : target.parentElement).closest("div").textContent));
    new MutationObserver(note).observe(document.querySelector(".exercise-lines"), { subtree: true, childList: true, characterData: true });
  });
  await tab.keyboard.type(".");
  assert.deepEqual(await tab.evaluate(() => [...window.touched]), ['c.all(1, "two");']);
});

onPage("a pass is marked, and code carries forward without being lost", "series/count", async (tab) => {
  await press(tab, "check", "passed", FORGETFUL);
  assert.deepEqual(await texts(tab, "#_nav a:has(.tick)"), ["Count (Solved)"]);
  await tab.click(".exercise-next");
  await tab.waitForURL(/restart/);
  assert.equal(await editor(tab).inputValue(), FORGETFUL);
  assert.deepEqual(await texts(tab, ".exercise-series .is-solved"), ["Count (Solved)"]);
  await click(tab, "take");
  assert.equal(await editor(tab).inputValue(), source("series/count/solution"));
  await click(tab, "restore");
  assert.equal(await editor(tab).inputValue(), FORGETFUL);
  await editor(tab).fill("// Second stage.");
  await tab.reload();
  assert.equal(await tab.isVisible(".exercise-carry"), false);

  await tab.goto(urlOf("series/count"));
  await editor(tab).fill("// First stage, changed.");
  await tab.goto(urlOf("series/restart"));
  assert.equal(await editor(tab).inputValue(), "// Second stage.");
  await click(tab, "carry");
  assert.equal(await editor(tab).inputValue(), "// First stage, changed.");
  await click(tab, "restore");
  assert.equal(await editor(tab).inputValue(), "// Second stage.");
  assert.equal(await tab.isVisible(".exercise-carry"), false);

  await tab.goto(urlOf(""));
  await tab.click("#_progress > summary");
  const [download] = await Promise.all([tab.waitForEvent("download"), tab.click('[data-do="export"]')]);
  await tab.evaluate(() => localStorage.clear());
  await tab.setInputFiles("#_progress input", await download.path());
  await tab.getByText("Added to your progress").waitFor();
  // The home page lists a page that its sidebar doesn't.
  assert.deepEqual(await texts(tab, "a:has(.tick)"), ["Count (Solved)"]);
  await tab.goto(urlOf("series/restart"));
  assert.equal(await editor(tab).inputValue(), "// Second stage.");
  assert.equal(await tab.isVisible(".exercise-carry"), false);
});

onPage("the full window has tabs, keeps the focus inside, and lasts into the next stage", "series/count", async (tab) => {
  await click(tab, "expand");
  assert.deepEqual(await tab.locator(".exercise-bench").boundingBox(), { x: 0, y: 0, ...DESKTOP.viewport });
  assert.equal(await tab.evaluate(() => Boolean(document.querySelector(".site-header").closest("[inert]"))), true);
  await tab.getByRole("tab", { name: "Your code" }).press("ArrowRight");
  assert.match(await tab.getByRole("tabpanel").textContent(), /Hint 1 of 1/);
  await tab.click('[data-stage="restart"]');
  await tab.waitForURL(/restart/);
  assert.match(await tab.getByRole("tabpanel").textContent(), /A crash erases.*Keep the numbers unique/s);
  await press(tab, "check", "failed");
  assert.deepEqual(await barriers(tab), []);
  await tab.keyboard.press("Escape");
  assert.equal(await tab.locator("[inert], .is-full").count(), 0);
  assert.equal(await tab.isVisible(".prose > p ~ .exercise-task + .exercise + .exercise-help"), true);
});

onPage(
  "in a phone’s full window, a failure scrolls to its timeline",
  "series/restart",
  async (tab) => {
    await click(tab, "expand");
    await press(tab, "check", "failed", FORGETFUL);
    const { y, height } = await tab.locator(".exercise-timeline").boundingBox();
    assert.ok(y >= 0 && y + height <= PHONE.viewport.height, `the timeline is at ${y}`);
  },
  PHONE,
);

for (const [name, device] of Object.entries({ desktop: DESKTOP, phone: PHONE })) {
  const check = async (tab) => {
    const positions = () =>
      tab.locator(".exercise, .exercise-help, .exercise-help ~ *").evaluateAll((all) => all.map((it) => [it.offsetTop, it.offsetWidth]));
    const withScript = await positions();
    await press(tab, "check", "failed", FORGETFUL);
    assert.equal(await tab.getAttribute("svg.timeline", "data-arrangement"), device === PHONE ? "narrow" : "wide");
    assert.equal(await tab.evaluate(() => document.documentElement.scrollWidth), device.viewport.width);
    assert.deepEqual(await barriers(tab), []);

    await tab.route(/assets\/exercise-\w+\.js/, (route) => route.fulfill({ contentType: "text/javascript", body: "" }));
    await tab.reload();
    assert.equal(await tab.locator(".exercise-bench").count(), 0);
    assert.deepEqual(await positions(), withScript);
  };
  onPage(`on a ${name}, a failure is accessible and the script moves nothing on load`, "series/restart", check, device);
}
