// Scrolls editors, and the players of earlier packs, into view on a phone. The built-in simulations don't load this file.

/// <reference path="patch.d.ts" />
/* global demoHeaderHeight, demoHideHeader, demoScroll */

/**
 * On a phone, the narration and the controls are below the picture, and the playback bar stays at the bottom of the window. This
 * scrolls so that everything from `first` down is between the header and the bar, and hides the header if the content wouldn't
 * otherwise fit. If it still doesn't fit, answers, tools and missions take priority over the top of the picture, and that takes
 * priority over the end of the narration.
 * @param {Element} root
 * @param {Element} first
 * @param {ScrollBehavior} behavior
 */
// eslint-disable-next-line no-unused-vars -- called by patch.js
function fitStrip(root, first, behavior) {
  const strip = root.querySelector(":scope > .strip");
  const bar = strip?.querySelector(":scope > .bar");
  if (getComputedStyle(root).display !== "flex" || !strip || !(bar instanceof HTMLElement)) return;
  /** @param {Element} part */
  const box = (part) => part.getBoundingClientRect();
  const parts = [first, ...strip.children].filter((part) => part !== bar);
  const [top, bottom] = [box(first).top, Math.max(...parts.map((part) => box(part).bottom))];
  // Until the reader has chosen an answer, the bar below the answers isn't needed.
  const isAsking = strip.querySelector(".answers") && !strip.querySelector(".answers [aria-pressed=true], .verdict");
  const foot = innerHeight - (isAsking ? 0 : bar.offsetHeight);
  // Once hidden, the header stays so; otherwise it would flicker as the narration changes.
  const isTall = document.documentElement.matches(".demo-tall") || bottom - top > foot - demoHeaderHeight(root);
  demoHideHeader(isTall);
  const spare = top - (isTall ? 0 : demoHeaderHeight(root));
  const far = Math.min(Math.max(0, bottom - foot), spare);
  const controls = [...strip.querySelectorAll(".answers, .offers, .tools:not(:empty)")].map(box);
  const needed = Math.max(...controls.filter(({ height }) => height).map(({ bottom }) => bottom - foot));
  demoScroll(root, Math.max(far, Math.min(needed, box(strip.children[0]).top)), behavior);
}
