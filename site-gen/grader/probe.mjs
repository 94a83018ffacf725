// Prints why Chromium can't confine a solution here, or nothing if it can. `site-gen grade` asks before it compiles an engine.

import { setTimeout as sleep } from "node:timers/promises";

import { Chromium, findChromium } from "./chromium.mjs";

/** How long a browser may take to start on a busy machine, in milliseconds. */
const START_TIMEOUT = 120_000;

try {
  const browser = new Chromium(findChromium());
  const started = browser.open("about:blank").then((call) => call(() => true));
  const hasStarted = await Promise.race([started, sleep(START_TIMEOUT, false, { ref: false })]).finally(() => browser.close());
  if (!hasStarted) console.log("the browser does not respond");
} catch (error) {
  console.log(/** @type {Error} */ (error).message);
}
