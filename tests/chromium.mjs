// The browser that the scripts of this folder start, as Playwright wants to be told.

import { readFileSync } from 'node:fs';

export const CHROMIUM = {
  executablePath: process.env.CHROMIUM ?? '/usr/bin/chromium',
  args: readFileSync(new URL('chromium.flags', import.meta.url), 'utf8').match(/^--.*/gm),
};
