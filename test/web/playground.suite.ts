import { readFileSync } from 'fs';
import { createServer, type Server } from 'http';
import type { AddressInfo } from 'net';
import { join } from 'path';
import { faultsOf, inBrowser, LOOKS } from './chromium';
import { buildPlayground } from '../../web/build-playground';
import { emptyFolder } from '../package/packed';

/** Goal: the page proves manifests itself, stays responsive, and requests only its own files. */
const folder = emptyFolder();
const TYPES = { html: 'text/html', css: 'text/css', js: 'text/javascript', json: 'application/json' } as const;
let server: Server;
let home: string;

beforeAll(async () => {
  buildPlayground(folder);
  server = createServer(({ url }, response) => {
    const file = new URL(url!, 'http://localhost').pathname.slice(1) || 'index.html';
    response.setHeader('content-type', TYPES[file.split('.')[1] as keyof typeof TYPES]);
    response.end(readFileSync(join(folder, file)));
  }).listen(0, '127.0.0.1');
  await new Promise((resolve) => {
    server.once('listening', resolve);
  });
  home = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
});
afterAll(() => server.close());

inBrowser('the playground', (open) => {
  test('proves an example, and then what is made of it', async () => {
    const { page, complaints } = await open(`${home}?boot-completes`);
    await page.getByText('etcd never becomes ready when the StatefulSet is created').first().waitFor();
    await page.locator('[aria-current=step]').first().waitFor();
    const text = page.getByLabel('Manifests');
    await text.fill((await text.inputValue()).replace('replicas: 3', 'replicas: 3\n  podManagementPolicy: Parallel'));
    await page.getByRole('button', { name: 'Prove' }).click();
    await page.getByText('Nothing has to change.', { exact: true }).waitFor();
    expect(complaints).toEqual([]);
  });

  test('each line has its number, also after scrolling', async () => {
    const { page } = await open(home);
    const text = page.getByLabel('Manifests');
    const numbers = page.locator('.editor pre');
    await text.fill(Array.from({ length: 120 }, () => `# ${'long '.repeat(100)}`).join('\n'));
    expect((await numbers.innerText()).split('\n').at(-1)).toBe('120');
    const scrolled = await text.evaluate((area) => (area.scrollTo(0, area.scrollHeight), area.scrollTop));
    await page.waitForFunction(`document.querySelector('.editor pre').scrollTop === ${scrolled}`);
    expect(scrolled).toBeGreaterThan(2000);
    expect(scrolled).toBeLessThan(2400);
  });

  test('an example is a link away, and breaks its rule', async () => {
    const { page, complaints } = await open(home);
    await page.getByText('examples, one for each broken rule').click();
    await page.getByRole('link', { name: 'hygiene/claim-names' }).click();
    await page.locator('article.bad').first().waitFor();
    expect(await page.locator('article.bad').first().innerText()).toContain('hygiene/claim-names');
    expect(complaints).toEqual([]);
  });

  test('a set of a removed version is proved as one of the version in its place', async () => {
    const { page } = await open(`${home}?boot-completes`);
    const text = page.getByLabel('Manifests');
    await text.fill((await text.inputValue()).replace('apiVersion: apps/v1', 'apiVersion: apps/v1beta1'));
    await page.getByRole('button', { name: 'Prove' }).click();
    await page.getByText('etcd never becomes ready when the StatefulSet is created').first().waitFor();
    await page.getByText('apps/v1beta1').nth(1).waitFor();
  });

  test('a proof can be stopped, and what cannot be read is said', async () => {
    const { page, complaints } = await open(home);
    const text = page.getByLabel('Manifests');
    await text.fill((await text.inputValue()).replace('replicas: 3', 'replicas: 9'));
    await page.getByRole('button', { name: 'Prove' }).click();
    await page.getByRole('button', { name: 'Stop' }).click();
    expect(await page.getByRole('button', { name: 'Stop' }).isDisabled()).toBe(true);
    await text.fill('kind: [StatefulSet');
    await page.getByRole('button', { name: 'Prove' }).click();
    await page.getByText('Some input cannot be read.').waitFor();
    expect(complaints).toEqual([]);
  });

  test.each(LOOKS)('axe finds nothing, and it fits: %s', async (_look, options) => {
    const { page } = await open(home, options);
    await page.locator('article').first().waitFor();
    expect(await faultsOf(page)).toEqual([]);
  });
});
