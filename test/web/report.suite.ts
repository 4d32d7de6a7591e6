import { writeFileSync } from 'fs';
import { join } from 'path';
import { pathToFileURL } from 'url';
import { faultsOf, inBrowser, LOOKS } from './chromium';
import { renderPlan, renderReport } from '../../src/cli/output/report-outputs';
import { planOfUnits } from '../../src/plan';
import { behavioursOf } from '../../src/plan/behaviours';
import { prove } from '../../src/prove';
import { emptyFolder } from '../package/packed';
import { changed, read, SET } from '../plan/manifests';
import { HOSTILE, error, report, set } from '../report/fixture';
import { AFTER_CHANGE, AWAITS_MAJORITY, BEFORE_CHANGE, pattern } from '../messages';

/** Goal: the report shows a run, which keys and links step through, and runs no other code. */
const folder = emptyFolder();

function written(name: string, page: Iterable<string> | string): string {
  const path = join(folder, `${name}.html`);
  writeFileSync(path, [...page].join(''));
  return pathToFileURL(path).href;
}

const ETCD = changed(SET, 'example.com/server:1.0', 'quay.io/coreos/etcd:v3.6.4');
const QUORUM = changed(ETCD, 'mountPath: /data', 'mountPath: /var/lib/etcd').replace(
  '          env:',
  '          readinessProbe: {httpGet: {path: /readyz, port: 2379}}\n          env:',
);
const refuted = written(
  'refuted',
  renderReport(prove({ ...read(QUORUM), files: 1 }, { scenarios: ['bootstrap', 'bad-roll-then-fix'] }), 'html', {}),
);

const units = [
  {
    before: read(SET),
    after: read(changed(SET, 'spec:', 'spec:\n  persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}')),
  },
];
const planned = written(
  'planned',
  renderPlan(planOfUnits(units), 'html', { behaviours: (each) => behavioursOf(units, {}, each) }),
);

const name = `${HOSTILE}</script><img src=x onerror=alert(1)><script>alert(1)</script>`;
const hostile = written(
  'hostile',
  renderReport(report({ sets: [set({ name, cells: [error] })], exitCode: 1 }), 'html', {}),
);

const SHOWN = '[aria-current=step]';

inBrowser('the page of a report', (open) => {
  test('shows the moment at which it breaks, and goes back and on by keys, clicks and links', async () => {
    const { page, complaints } = await open(refuted);
    const shown = page.locator('article').first().locator(SHOWN);
    expect(await shown.innerText()).toMatch(pattern`start db-0.*db-0 ${AWAITS_MAJORITY}`);
    await page.keyboard.press('ArrowLeft');
    expect(await shown.innerText()).toContain('give db-0 a node');
    await page.locator('article').first().locator('a', { hasText: 'bind data-db-0' }).click();
    expect(await page.locator('article .details').first().innerText()).toMatch(/kubectl get pvc[^]*data-db-0\s+Bound/);
    const { page: other } = await open(page.url());
    expect(await other.locator('article').first().locator(SHOWN).innerText()).toContain('bind data-db-0');
    await other.keyboard.press('j');
    expect(other.url()).toMatch(/#db-boot-completes\/3$/);
    expect(complaints).toEqual([]);
  });

  test('two behaviours go step by step together', async () => {
    const { page, complaints } = await open(planned);
    const pair = page.locator('article', { has: page.getByText(BEFORE_CHANGE) }).first();
    expect(await pair.locator('h4').allInnerTexts()).toEqual([BEFORE_CHANGE, AFTER_CHANGE]);
    await pair.locator('a', { hasText: 'kubectl scale' }).last().click();
    expect(await pair.locator(SHOWN).allInnerTexts()).toEqual([
      expect.stringContaining('kubectl scale'),
      expect.stringContaining('kubectl scale'),
    ]);
    expect(complaints).toEqual([]);
  });

  test('what a manifest says stays text, and the policy admits no other script', async () => {
    const { page, complaints } = await open(hostile);
    expect(await page.locator('h2').first().innerText()).toContain('<img src=x onerror=alert(1)>');
    expect(await page.locator('img').count()).toBe(0);
    expect(complaints).toEqual([]);
    await page.evaluate(
      'document.body.append(Object.assign(document.createElement("script"), { textContent: "window.hasRun = 1" }))',
    );
    expect(await page.evaluate('window.hasRun')).toBeUndefined();
    expect(complaints.join()).toMatch(/Content Security Policy/);
  });

  test.each(LOOKS)('axe finds nothing, and it fits: %s', async (_look, options) => {
    for (const url of [refuted, planned]) {
      const { page } = await open(url, options);
      expect(await faultsOf(page)).toEqual([]);
    }
  });
});
