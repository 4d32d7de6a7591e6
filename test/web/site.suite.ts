/** Goal: a reader finds the right page with the field's own terms, and can read it on any screen. */
import { spawn } from 'child_process';
import { once } from 'events';
import { join } from 'path';
import { createInterface } from 'readline';
import type { Page } from 'playwright-core';
import { faultsOf, inBrowser, LOOKS } from './chromium';
import { buildSite, manualPages } from '../../web/site/build';
import { ROOT, snippet } from '../docs/manual';
import { emptyFolder } from '../package/packed';

const AVAILABILITY = 'docs/explanation/high-availability.html';

const server = spawn(snippet('README', 'npm run site'), {
  cwd: ROOT,
  shell: true,
  detached: true,
  stdio: ['ignore', 'pipe', 'inherit'],
});
let home: string;

beforeAll(async () => {
  for await (const line of createInterface(server.stdout)) {
    const address = /^The site is at (\S+)\. /.exec(line);
    if (address === null) continue;
    home = address[1];
    return;
  }
  throw new Error('The command has ended without serving the site');
}, 600_000);

afterAll(async () => {
  if (server.exitCode !== null) return;
  process.kill(-server.pid!);
  await once(server, 'exit');
});

test('a link to a heading that does not exist fails the build', () => {
  const pages = manualPages();
  const broken = {
    ...pages,
    'README.md': `${pages['README.md']}\n[More](SECURITY.md#no-such-heading)\n`,
  };
  expect(() => buildSite(join(emptyFolder(), 'broken'), broken)).toThrow(/^lychee .* ended with 2$/);
});

async function openFirstResult(page: Page, term: string): Promise<string> {
  await page.getByRole('button', { name: /search/i }).click();
  await page.getByRole('searchbox').pressSequentially(term);
  await page.getByText(new RegExp(`search results? for '${term}'`)).waitFor();
  await page.locator('#mdbook-searchresults a').first().click();
  await page.waitForURL(/highlight=/);
  return new URL(page.url()).pathname.slice(1);
}

inBrowser('the site', (open) => {
  test.each([
    ['high availability', AVAILABILITY],
    ['HA', AVAILABILITY],
    ['RPO', AVAILABILITY],
    ['RTO', AVAILABILITY],
    ['PITR', AVAILABILITY],
    ['split-brain', AVAILABILITY],
    ['downtime', AVAILABILITY],
    ['disaster recovery', AVAILABILITY],
    ['switchover', AVAILABILITY],
    ['PVC', 'docs/how-to/run-a-database.html'],
    ['resize PVC', 'docs/how-to/grow-claims.html'],
    ['EKS', 'docs/how-to/run-on-a-cloud.html'],
    ['known issues', 'docs/reference/known-issues.html'],
    ['addPooler', 'API.html'],
  ])('the first result for "%s" is %s', async (term, path) => {
    const { page, complaints } = await open(home);
    expect(await openFirstResult(page, term)).toBe(path);
    expect(complaints).toEqual([]);
    await page.close();
  });

  test('no code of the first page is cut off on a laptop', async () => {
    const { page } = await open(home, { viewport: { width: 1366, height: 768 } });
    const hidden = await page
      .locator('pre > code')
      .evaluateAll((all) => all.map((code) => code.scrollWidth - code.clientWidth));
    expect(Math.max(...hidden)).toBe(0);
  });

  test.each(['', 'docs/'])('the page /%s leads to the playground, which proves its example', async (path) => {
    const { page, complaints } = await open(`${home}${path}`);
    await page.getByRole('link', { name: 'The playground', exact: true }).click();
    await page.locator('[aria-current=step]').first().waitFor();
    expect(complaints).toEqual([]);
  });

  test.each(LOOKS)('a page with a diagram, tables and code is accessible, %s', async (_, options) => {
    const { page, complaints } = await open(`${home}docs/reference/engines/postgresql.html`, options);
    await page.locator('.diagram svg').getByText('renews the leader lock').waitFor();
    expect(await faultsOf(page)).toEqual([]);
    expect(complaints).toEqual([]);
  });
});
