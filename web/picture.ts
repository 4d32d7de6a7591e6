/**
 * `npm run generate -- pictures`: takes the pictures of the manual from a real report and a real plan, in light and dark.
 * GitHub draws the Mermaid diagrams itself. To check them first, they are drawn into dist/diagrams.
 */
import { mkdirSync, readFileSync, writeFileSync } from 'fs';
import { basename, join } from 'path';
import type { Browser, Page } from 'playwright-core';
import { launchChromium } from './chromium';
import { installTools } from '../projenrc/tools';
import { readManifests } from '../src/manifest/read';
import { plan } from '../src/plan';
import { prove } from '../src/prove';
import { html } from '../src/report/html';
import { proveView } from '../src/report/html/prove-view';
import { planMarkdown } from '../src/report/plan/markdown';
import { snippet, snippets } from '../test/docs/manual';
import { changed } from '../test/docs/page';

const ROOT = join(__dirname, '..');
const FOLDER = join(ROOT, 'docs', 'pictures');
const DIAGRAMS = join(ROOT, 'dist', 'diagrams');
const TOOLS = installTools('pictures');
/** The width of a README on GitHub, in CSS pixels. */
const WIDTH = 830;
/** The page uses the fonts of the system. The pictures use these, to be the same on every machine. */
const REPORT_FONTS = "body { font-family: Inter } code, pre, table, kbd { font-family: 'JetBrains Mono' }";
const MARKDOWN_STYLE = `
  .markdown-body { font-family: Inter; font-size: 14px; padding: 16px }
  .markdown-body code, .markdown-body pre { font-family: 'JetBrains Mono' }`;

type ColorScheme = 'light' | 'dark';

function report(): string {
  const path = 'cache.yaml';
  const bytes = readFileSync(join(ROOT, 'examples', 'refuted', 'rescale-deletes', 'broken.yaml'));
  const proved = prove({ ...readManifests([{ path, bytes }]), files: 1 });
  return html(proveView(proved, { source: () => bytes.toString().split('\n') }));
}

/** The comment for the change that the guide to `plan` walks through. */
function comment(): string {
  const before = snippet('how-to/review-a-change', 'apps/db.yaml');
  const after = changed(before, snippet('how-to/review-a-change', '-        image'));
  const read = (text: string) => ({ ...readManifests([{ path: 'apps/db.yaml', bytes: Buffer.from(text) }]), files: 1 });
  return planMarkdown(plan(read(before), read(after), {}));
}

/** From the heading of the set to the step that loses the data. */
async function shootReport(page: Page): Promise<Buffer> {
  await page.setContent(report());
  await page.addStyleTag({ content: REPORT_FONTS });
  const [heading, step] = await Promise.all(
    ['h2', '[aria-current=step]'].map((place) => page.locator(place).first().boundingBox()),
  );
  const y = heading!.y - 12;
  return page.screenshot({ clip: { x: 0, y, width: WIDTH, height: step!.y + step!.height + 4 - y }, fullPage: true });
}

/** Fills the page with an empty body in GitHub's style, and loads a script of the tools. */
async function prepareMarkdown(page: Page, script: string): Promise<void> {
  await page.setContent('<!doctype html><body class="markdown-body"></body>');
  await page.addStyleTag({ path: join(TOOLS, 'github-markdown-css/github-markdown.css') });
  await page.addStyleTag({ content: MARKDOWN_STYLE });
  await page.addScriptTag({ path: join(TOOLS, script) });
}

async function shootComment(page: Page): Promise<Buffer> {
  await prepareMarkdown(page, 'marked/lib/marked.umd.js');
  await page.evaluate((markdown) => {
    const { document, marked } = globalThis as any;
    document.body.innerHTML = marked.parse(markdown, { breaks: true });
    document.body.style.border = '1px solid #8888';
  }, comment());
  return page.locator('body').screenshot();
}

/** Throws if a diagram has a syntax error. */
async function drawDiagrams(page: Page, colorScheme: ColorScheme): Promise<void> {
  await prepareMarkdown(page, 'mermaid/dist/mermaid.min.js');
  const theme = colorScheme === 'dark' ? 'dark' : 'default';
  for (const [index, diagram] of snippets('', 'mermaid').entries()) {
    await page.evaluate(showDiagram, { text: diagram.text, theme });
    const path = join(DIAGRAMS, `${index}-${basename(diagram.page)}-${colorScheme}.png`);
    await page.locator('body').screenshot({ path });
  }
}

/** Runs in the browser. */
async function showDiagram({ text, theme }: { text: string; theme: string }): Promise<void> {
  const { document, mermaid } = globalThis as any;
  mermaid.initialize({ theme });
  const { svg } = await mermaid.render('diagram', text);
  document.body.innerHTML = svg;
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

async function savePicture(browser: Browser, name: string, png: Buffer): Promise<void> {
  const blank = await browser.newPage();
  const webp = Buffer.from(await blank.evaluate(toWebp, png.toString('base64')), 'base64');
  writeFileSync(join(FOLDER, `${name}.webp`), webp);
  process.stdout.write(`docs/pictures/${name}.webp: ${Math.round(webp.length / 1000)} kB\n`);
}

async function main(): Promise<void> {
  const browser = await launchChromium();
  mkdirSync(FOLDER, { recursive: true });
  for (const colorScheme of ['light', 'dark'] as const) {
    const viewport = { width: WIDTH, height: 1000 };
    const newPage = () => browser.newPage({ colorScheme, viewport, deviceScaleFactor: 2, bypassCSP: true });
    const reportPng = await shootReport(await newPage());
    await savePicture(browser, `report-${colorScheme}`, reportPng);
    const commentPng = await shootComment(await newPage());
    await savePicture(browser, `comment-${colorScheme}`, commentPng);
    await drawDiagrams(await newPage(), colorScheme);
  }
  await browser.close();
}

void main();
