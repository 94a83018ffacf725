// Solves an exercise in the browser, from disk, with the real interpreter.
//
//   node tests/html/exercise.mjs DIST    (the build of tests/exercises/site)

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { chromium } from 'playwright-core';
import { CHROMIUM } from '../chromium.mjs';

const url = pathToFileURL(join(resolve(process.argv[2]), 'index.html')).href;
const solution = (name) => readFileSync(new URL(`../exercises/site/limits/${name}.js`, import.meta.url), 'utf8');
const STAGE = '.exercise-stage figure[data-live]';

const verdict = (tab, status) => tab.locator(`.exercise-verdict[data-status="${status}"] .exercise-message`).textContent();

/** Presses a button of the editor, and returns the verdict once it has this status. */
async function press(tab, action, status, code) {
  if (code) await tab.locator('.exercise textarea').first().fill(code);
  await tab.click(`[data-action="${action}"]`);
  return verdict(tab, status);
}

const browser = await chromium.launch(CHROMIUM);
try {
  const tab = await browser.newPage();
  const errors = [];
  tab.on('pageerror', (error) => errors.push(error.message));
  tab.on('console', (message) => message.type() === 'error' && /Error|Policy/.test(message.text()) && errors.push(message.text()));
  await tab.addInitScript(() => Object.assign(navigator.clipboard ?? {}, { writeText: async (text) => void (window.copied = text) }));
  await tab.goto(url);

  assert.match(await press(tab, 'run', 'ran'), /works in this run/);
  await tab.waitForSelector(`${STAGE}:not([data-position="0"])`);

  const failure = await press(tab, 'check', 'failed');
  assert.match(failure, /After counter crashes, Ann has 1 and 1, which violates “Numbers are unique”\./);
  await tab.locator(STAGE).scrollIntoViewIfNeeded();
  assert.match(await tab.locator(`${STAGE} .violation`).textContent(), /Ann has 1 and 1/);
  await tab.click(`${STAGE} [data-do="share"]`);
  const link = await (await tab.waitForFunction(() => window.copied)).jsonValue();
  await tab.click(`${STAGE} [data-do="back"]`);
  await tab.waitForSelector(`${STAGE} .violation`, { state: 'detached' });
  await tab.click(`${STAGE} [data-do="free-play"]`);
  await tab.click(`${STAGE} [data-do="guided-run"]`);
  await tab.waitForSelector(`${STAGE} .violation`);

  assert.match(await press(tab, 'check', 'passed', solution('solution')), /passed 60 schedules/);
  assert.match(await press(tab, 'check', 'failed', solution('tests/backtracking')), /runs for too long/);
  assert.match(await press(tab, 'run', 'error', solution('tests/syntax-error')), /SyntaxError/);

  const markup = '<img src=x class=injected>';
  await press(tab, 'run', 'failed', `function count(state) { console.log("${markup}"); throw new Error("${markup}"); }`);
  await tab.locator(STAGE).scrollIntoViewIfNeeded();
  assert.ok((await tab.locator(`${STAGE} .violation`).textContent()).includes(markup));
  assert.equal(await tab.locator('.injected').count(), 0);

  // Each call does some work, so that the search needs many slices. The second click comes between two of them.
  const slow = solution('solution').replace('return', 'for (let i = 0; i < 1000; i++) [i].map(String);\n  return');
  await tab.locator('.exercise textarea').first().fill(slow);
  await tab.locator('[data-action="check"]').evaluate((button) => {
    button.click();
    setTimeout(() => button.click());
  });
  assert.match(await verdict(tab, 'stopped'), /Stopped after \d+ of 60 schedules/);

  await tab.goto('about:blank');
  await tab.goto(link);
  assert.equal(await press(tab, 'replay', 'failed'), failure);
  await tab.waitForSelector(`${STAGE} .violation`);

  assert.deepEqual(errors, []);
  console.log(`the exercise in ${url} runs, fails, passes, stops, and replays`);
} finally {
  await browser.close();
}
