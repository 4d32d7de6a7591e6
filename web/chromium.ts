import { existsSync } from 'fs';
import { delimiter, join } from 'path';
import type * as playwright from 'playwright-core';
import { requireTool } from '../projenrc/tools';

const NAMES = ['chromium', 'chromium-browser', 'google-chrome', 'google-chrome-stable'];

/** The path of the installed browser, if any. */
const CHROMIUM = (process.env.PATH ?? '')
  .split(delimiter)
  .flatMap((folder) => NAMES.map((name) => join(folder, name)))
  .find((path) => existsSync(path));

export function launchChromium(): Promise<playwright.Browser> {
  if (CHROMIUM === undefined) throw new Error("there is no Chromium on the PATH: install Debian's chromium");
  return requireTool<typeof playwright>('browser', 'playwright-core').chromium.launch({ executablePath: CHROMIUM });
}
