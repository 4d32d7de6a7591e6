import { readFileSync } from 'fs';
import { join } from 'path';
import { error, HOSTILE, refuted, report, set, sound } from './fixture';
import { planOfUnits } from '../../src/plan';
import { behavioursOf } from '../../src/plan/behaviours';
import type { Cell, Report } from '../../src/prove/report';
import { html } from '../../src/report/html';
import { pack, unpack } from '../../src/report/html/pack';
import { planView } from '../../src/report/html/plan-view';
import { proveView } from '../../src/report/html/prove-view';
import type { View } from '../../src/report/html/view';
import { bundlePage } from '../../web/bundle';
import { SET, changed, planOf, read } from '../plan/manifests';

/** Goal: a page has all that a reader needs, and nothing of a manifest becomes more than text. test/web has it in a browser. */

test('page-code.ts is the present bundle of web/page', () => {
  const isSame = readFileSync(join(__dirname, '../../src/report/html/page-code.ts'), 'utf8') === bundlePage();
  expect(isSame ? 'the same' : 'another: run `npm run generate -- page`').toBe('the same');
});

test('unpacking restores a packed value, in which equal parts are written once', () => {
  const pods = [
    { name: 'db-0', ready: true, restarts: 0 },
    { name: 'db-0', ready: true, restarts: 0 },
  ];
  const value = { pods, none: [], words: ['', 'db-0', '__proto__'], nothing: null };
  expect(unpack(JSON.parse(JSON.stringify(pack(value))))).toEqual(value);
  expect(JSON.stringify(pack(value)).match(/db-0/g)).toHaveLength(1);
});

const cardsOf = ({ sections }: View) => sections.flatMap(({ cards }) => cards);

test('a failure has its advice and its run, which ends where the guarantee breaks', () => {
  const [card] = cardsOf(proveView(refuted));
  expect(card).toMatchObject({ tone: 'bad', title: error.diagnostic!.message, id: 'prod-db-boot-completes' });
  expect(card.rows[0]).toEqual({ label: 'fix', lines: [error.diagnostic!.advice] });
  const [{ lanes, moments }] = card.runs;
  expect(lanes.map(({ name }) => name)).toEqual(['db-0', 'db-1', 'db-2']);
  expect(moments.map(({ states }) => states[2].word)).toEqual([
    'Ready',
    'Ready',
    'Terminating',
    '',
    'Pending',
    'ImagePullBackOff',
    'ImagePullBackOff',
  ]);
  expect(moments.at(-1)!.note).toMatch(/waits for db-2/);
  expect(moments.at(-1)!.screens.map(({ command }) => command)).toContain(
    'kubectl rollout status statefulset/db -n prod',
  );
});

test('if nothing has to change, the page says so first', () => {
  expect(proveView(sound)).toMatchObject({ tone: 'good', result: 'Nothing has to change.' });
  expect(planView(planOf(SET, SET))).toMatchObject({
    result: 'Exit 0: nothing changes (1 object checked).',
    sections: [],
  });
});

test('a plan shows side by side the runs that differ after the change', () => {
  const viewOf = (written: string): View => {
    const units = [{ before: read(SET), after: read(written) }];
    return planView(planOfUnits(units), { behaviours: (each) => behavioursOf(units, {}, each) });
  };
  const deleting = changed(SET, 'spec:', 'spec:\n  persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}');
  const pairs = cardsOf(viewOf(deleting)).filter(({ runs }) => runs.length === 2);
  const [
    {
      title,
      runs: [before, after],
    },
  ] = pairs;
  expect([title, before.title, after.title]).toEqual([
    'when up to two replicas are removed',
    'before the change',
    'after the change',
  ]);
  const same = (run: typeof before): string[] => run.moments.slice(0, run.differsFrom).map(({ words }) => words);
  expect(same(before)).toEqual(same(after));
  expect([before, after].map(({ moments }) => moments.at(-1)!.changes.join())).toEqual([
    '',
    expect.stringContaining('its data with it'),
  ]);
  // For kubectl a pod is ready until its containers have stopped.
  expect(before.moments[2].screens[0].rows.at(-1)!.slice(0, 3)).toEqual(['db-2', '1/1', 'Terminating']);
  // A new image alone is not a change of behaviour.
  expect(cardsOf(viewOf(changed(SET, 'server:1.0', 'server:1.1'))).filter(({ runs }) => runs.length > 0)).toEqual([]);
});

test('if many sets change, only the first are compared', () => {
  const [old, written] = ['1.0', '1.1'].map((tag) =>
    Array.from({ length: 14 }, (_, i) =>
      changed(SET, 'name: db', `name: db-${i}`).replace('server:1.0', `server:${tag}`),
    ).join('---\n'),
  );
  const asked: string[] = [];
  planView(planOf(old, written), {
    behaviours: ({ name }) => {
      asked.push(name);
      return [];
    },
  });
  expect(asked).toHaveLength(12);
});

test('text of a manifest is escaped', () => {
  const name = `${HOSTILE}</script><script>alert(1)</script><!--`;
  const page = html(proveView(report({ sets: [set({ name, cells: [error] })], exitCode: 1 })));
  expect(page.match(/<\/?script/g)).toHaveLength(4);
  expect(page).not.toMatch(/<!--|[\u001b\u202e\u200b]|##\[|^::/m);
});

/** This number of sets, each with a run of its own. */
const many = (count: number): Report =>
  report({
    exitCode: 1,
    sets: Array.from({ length: count }, (_, i) => {
      const own = (text: string): string => text.replaceAll('db', `database-${i}`);
      return set({ name: `database-${i}`, cells: [JSON.parse(own(JSON.stringify(error))) as Cell] });
    }),
  });

test('a page of many sets stays small: the last ones have a replay command in place of the run', () => {
  const view = proveView(many(300), { failOn: 'avoidable' });
  expect(html(view).length).toBeLessThan(300_000);
  const [first, last] = [cardsOf(view)[0], cardsOf(view).at(-1)!];
  expect([first.runs.length, last.runs.length]).toEqual([1, 0]);
  expect(last.rows).toContainEqual({ label: 'fix', lines: [error.diagnostic!.advice] });
});
