/** `npm run generate -- pictures`: takes the pictures of the README from a real report, in light and dark. */
import { mkdirSync, readFileSync, writeFileSync } from 'fs';
import { join } from 'path';
import type { Page } from 'playwright-core';
import { launchChromium } from './chromium';
import { readManifests } from '../src/manifest/read';
import { prove } from '../src/prove';
import { html } from '../src/report/html';
import { proveView } from '../src/report/html/prove-view';

const ROOT = join(__dirname, '..');
const FOLDER = join(ROOT, 'docs', 'pictures');
/** The width of a README on GitHub, in CSS pixels. */
const WIDTH = 830;
/** The page uses the fonts of the system. The pictures use these, to be the same on every machine. */
const FONTS = { 'body': 'Inter', 'code, pre, table, kbd': 'JetBrains Mono' };

function report(): string {
  const path = 'cache.yaml';
  const bytes = readFileSync(join(ROOT, 'examples', 'refuted', 'rescale-deletes', 'broken.yaml'));
  const proved = prove({ ...readManifests([{ path, bytes }]), files: 1 });
  return html(proveView(proved, { source: () => bytes.toString().split('\n') }));
}

/** From the heading of the set to the step that loses the data. */
async function shoot(page: Page): Promise<Buffer> {
  const [heading, step] = await Promise.all(
    ['h2', '[aria-current=step]'].map((place) => page.locator(place).first().boundingBox()),
  );
  const y = heading!.y - 12;
  return page.screenshot({ clip: { x: 0, y, width: WIDTH, height: step!.y + step!.height + 4 - y }, fullPage: true });
}

/** Converts a PNG to WebP, which takes a third of the bytes. Runs in the browser. */
async function toWebp(png: string): Promise<string> {
  const { document, Image } = globalThis as any;
  const image = new Image();
  image.src = `data:image/png;base64,${png}`;
  await image.decode();
  const canvas = document.createElement('canvas');
  Object.assign(canvas, { width: image.width, height: image.height });
  canvas.getContext('2d').drawImage(image, 0, 0);
  return canvas.toDataURL('image/webp', 0.8).split(',')[1];
}

async function main(): Promise<void> {
  const browser = await launchChromium();
  const content = report();
  mkdirSync(FOLDER, { recursive: true });
  for (const colorScheme of ['light', 'dark'] as const) {
    const page = await browser.newPage({
      colorScheme,
      viewport: { width: WIDTH, height: 1000 },
      deviceScaleFactor: 2,
      bypassCSP: true,
    });
    await page.setContent(content);
    await page.addStyleTag({
      content: Object.entries(FONTS)
        .map(([place, font]) => `${place} { font-family: '${font}' }`)
        .join('\n'),
    });
    const png = await shoot(page);
    const blank = await browser.newPage();
    const webp = Buffer.from(await blank.evaluate(toWebp, png.toString('base64')), 'base64');
    writeFileSync(join(FOLDER, `report-${colorScheme}.webp`), webp);
    process.stdout.write(`docs/pictures/report-${colorScheme}.webp: ${Math.round(webp.length / 1000)} kB\n`);
  }
  await browser.close();
}

void main();
