// A reader's actions in any browser that has a WebDriver server.

import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { writeFiles } from "./embedding.mjs";

/** WebKit's driver can hang while it waits for an exercise's sandbox to load, so a reader waits for pages itself. */
export const CAPABILITIES = { pageLoadStrategy: "none" };

export class Reader {
  /**
   * @param {import('../exercises/webdriver.mjs').Browser} browser
   * @param {{ width: number, height: number }} size The size of the viewport.
   * @param {string} screenshots A folder.
   * @param {(name: string, length: number) => void} onLength Receives each width and height that is measured.
   */
  constructor(browser, size, screenshots, onLength) {
    Object.assign(this, { browser, size, screenshots, onLength });
  }

  /** Resizes the window until the viewport has the right size. The toolbars of a new window may still be appearing. */
  async resize() {
    const { width, height } = this.size;
    for (let attempt = 0; attempt < 20; attempt++) {
      const outer = await this.browser.command("window/rect");
      const inner = await this.browser.evaluate(() => ({ width: innerWidth, height: innerHeight }));
      if (inner.width === width && inner.height === height) return;
      await this.browser.command("window/rect", { width: width + outer.width - inner.width, height: height + outer.height - inner.height });
      await sleep(300 * (attempt + 1));
    }
    assert.fail(`the viewport can't be ${width}×${height}`);
  }

  /** @param {string} url */
  async open(url) {
    // In Firefox, each script has its own `globalThis`, so the mark must be on `window`.
    await this.browser.evaluate(() => (window.isPrevious = true));
    await this.browser.open(url);
    await this.until(() => !window.isPrevious && document.readyState === "complete");
  }

  /**
   * Calls a function in the page until its result is truthy, and returns that result.
   * @param {(...values: any[]) => unknown} script
   * @param {unknown[]} values
   */
  async until(script, ...values) {
    const deadline = Date.now() + 60_000;
    for (;;) {
      // A navigation interrupts the script.
      const [{ value, reason }] = await Promise.allSettled([this.browser.evaluate(script, ...values)]);
      if (value) return value;
      if (Date.now() > deadline) {
        await this.#screenshot("timeout");
        assert.fail(`${this.screenshots}: timed out on ${values.join() || script} ${reason ?? ""}`);
      }
      await sleep(100);
    }
  }

  /** @param {string} selector */
  find(selector) {
    return this.until((wanted) => document.readyState === "complete" && document.querySelector(wanted) !== null, selector);
  }

  /**
   * Scrolls to an element, waits until it is still and uncovered, and returns its WebDriver path.
   * @param {string} selector
   */
  async #reach(selector) {
    await this.find(selector);
    const reference = await this.until(async (wanted) => {
      const element = document.querySelector(wanted);
      element.scrollIntoView({ block: "center", behavior: "instant" });
      const { x, y, width, height } = element.getBoundingClientRect();
      await new Promise((painted) => requestAnimationFrame(() => requestAnimationFrame(painted)));
      const isStill = element.getBoundingClientRect().y === y;
      return isStill && !element.disabled && element.contains(document.elementFromPoint(x + width / 2, y + height / 2)) && element;
    }, selector);
    return `element/${Object.values(reference)[0]}`;
  }

  /** @param {string} selector */
  async click(selector) {
    await this.browser.command(`${await this.#reach(selector)}/click`, {});
  }

  /**
   * @param {string} selector
   * @param {string} text
   */
  async type(selector, text) {
    await this.browser.command(`${await this.#reach(selector)}/value`, { text });
  }

  /**
   * Reports the sizes of elements, which must be displayed. With `SCREENSHOTS=1`, also saves a screenshot.
   * @param {string} step
   * @param {string[]} selectors
   */
  async measure(step, ...selectors) {
    // WebKit's driver occasionally hangs on a screenshot.
    if (process.env.SCREENSHOTS) await this.#screenshot(step);
    for (const selector of selectors) {
      const box = await this.until((wanted) => document.querySelector(wanted)?.getClientRects()[0]?.toJSON(), selector);
      for (const side of ["width", "height"]) this.onLength(`${step}: the ${side} of ${selector}`, Math.round(box[side]));
    }
  }

  /** @param {string} name */
  async #screenshot(name) {
    await writeFiles(this.screenshots, { [`${name}.png`]: Buffer.from(await this.browser.command("screenshot"), "base64") });
  }
}
