import { readFileSync } from 'fs';
import type { Browser, BrowserContextOptions, Page } from 'playwright-core';
import { installTools } from '../../projenrc/tools';
import { launchChromium } from '../../web/chromium';

/** `describe`, with a browser. */
export const inBrowser = (name: string, tests: (open: Open) => void): void => {
  describe(name, () => {
    let browser: Browser;
    beforeAll(async () => {
      browser = await launchChromium();
    });
    afterAll(() => browser.close());
    tests(async (url, options) => {
      const page = await browser.newPage(options);
      const complaints: string[] = [];
      page.on('console', (message) => complaints.push(message.text()));
      page.on('pageerror', ({ message }) => complaints.push(message));
      page.on('request', (request) => {
        if (new URL(request.url()).origin !== new URL(url).origin) complaints.push(`asks for ${request.url()}`);
      });
      await page.goto(url);
      return { page, complaints };
    });
  });
};

/** Opens a page, and collects errors, violations of the content security policy, and requests to other hosts. */
type Open = (
  url: string,
  options?: BrowserContextOptions,
) => Promise<{ readonly page: Page; readonly complaints: readonly string[] }>;

export const LOOKS: [string, BrowserContextOptions][] = [
  ['light and wide', { colorScheme: 'light', viewport: { width: 1280, height: 900 } }],
  ['dark and wide', { colorScheme: 'dark', viewport: { width: 1280, height: 900 } }],
  ['light, on a phone', { colorScheme: 'light', viewport: { width: 360, height: 740 } }],
  ['dark, on a phone', { colorScheme: 'dark', viewport: { width: 360, height: 740 } }],
];

/** The findings of axe, and whether the page is wider than the window. */
export async function faultsOf(page: Page): Promise<string[]> {
  // The content security policy of the page forbids a script element.
  await page.evaluate(readFileSync(`${installTools('browser')}/axe-core/axe.js`, 'utf8'));
  return page.evaluate(async () => {
    const { violations } = await (globalThis as any).axe.run();
    const root = (globalThis as any).document.documentElement;
    return [
      ...violations.map(
        ({ id, nodes }: any) =>
          `${id}: ${nodes
            .map(({ html, failureSummary }: any) => `${html} ${failureSummary}`)
            .slice(0, 3)
            .join('; ')}`,
      ),
      ...(root.scrollWidth > root.clientWidth ? [`${root.scrollWidth} wide`] : []),
    ];
  });
}
