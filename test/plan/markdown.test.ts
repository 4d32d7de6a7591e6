import { SET, changed, planOf, read } from './manifests';
import { applierOf } from '../tools/versions';
import { planOfUnits } from '../../src/plan';
import { recipe } from '../../src/plan/recipes/steps';
import { stableJson } from '../../src/report/json';
import { planView } from '../../src/report/html/plan-view';
import { planMarkdown } from '../../src/report/plan/markdown';
import { planText } from '../../src/report/plan/text';
import type { Consequence, Headline, Plan } from '../../src/plan/report';

const HOSTILE = 'x](http://evil) <img src=x> | @team `rm` \u001b[31m ::error::';

test('text from a manifest is escaped in Markdown and in a terminal', () => {
  const plan = planOf(SET, changed(SET, 'image: example.com/server:1.0', `image: ${JSON.stringify(HOSTILE)}`));
  const markdown = planMarkdown(plan);
  for (const part of ['](', '<img', '@team', '`rm`', '\u001b', 'http://']) expect(markdown).not.toContain(part);
  expect(planText(plan)).not.toContain('\u001b');
});

const LARGER = changed(SET, '10Gi', '20Gi');
const GROWTH = planOf(SET, LARGER);

test('each step stands once, with its own commands', () => {
  const markdown = planMarkdown(GROWTH);
  const [above, grow, pause, deletion, merge] = markdown.split(/^\d\. /m);
  expect(above).toMatch(/<details open>[^]*\*\*effect:\*\* the API server[^]*\n\n\*\*instead:\*\*\n\n$/);
  expect(grow).toMatch(/^grow .*\n+ {3}```sh\n( {3}kubectl patch pvc .*\n){3} {3}```\n+$/);
  expect(pause).toMatch(/^pause Argo CD.*\n+$/);
  expect(deletion).toMatch(/^run\n+ {3}```sh\n {3}kubectl delete statefulset db --cascade=orphan\n {3}```\n+$/);
  expect(merge).toMatch(/^merge.*\n+ {3}```sh\n {3}until .*\n {3}```\n/);
  expect(markdown.match(/--cascade=orphan|pause Argo CD/g)).toHaveLength(2);
});

test('the steps before and after the merge are one list', () => {
  const applier = applierOf('Flux Kustomization', 'default', { objects: [] });
  const plan = planOfUnits([{ before: { ...read(SET), applier }, after: { ...read(LARGER), applier } }]);
  const markdown = planMarkdown(plan);
  expect(markdown.match(/^\d\. \w+/gm)).toEqual(['1. grow', '2. run', '3. run', '4. merge', '5. run', '6. wait']);
  expect(markdown).not.toMatch(/^ *# /m);
});

test('no block of the page runs across a step that a person takes', () => {
  const [{ rows, more }] = planView(GROWTH).sections[0].cards;
  const blocks = [...rows, ...more].filter(({ isCode }) => isCode);
  expect(blocks.map(({ lines }) => lines.length)).toEqual([3, 1, 1]);
});

test('JSON has the commands of all steps in one list', () => {
  const instead = JSON.parse(stableJson(GROWTH)).sets[0].consequences[0].details.at(-1);
  expect(Object.keys(instead)).toEqual(['commands', 'label', 'lines']);
  expect(instead.commands).toHaveLength(7);
});

test.each([
  [['db'], 'accept it: `--accept db/rejected=REASON`.'],
  [['a', 'b'], '`--accept NAME=REASON`: `a/rejected`, `b/rejected`.'],
  [['a', '`<img>`'], '`a/rejected`, `` `<img>`/rejected ``.'],
])('the option that accepts %j is code, which no name can end', (names, expected) => {
  const sets = names.map((name) => ({ ...GROWTH.sets[0], name }));
  expect(planMarkdown({ ...GROWTH, sets })).toContain(expected);
});

test('a comment and a page name what could not be compared', () => {
  const plan = planOf('kind: {{ .Values.kind }}', SET);
  expect(plan.exitCode).toBe(3);
  const [{ message, advice }] = plan.diagnostics;
  for (const text of [planMarkdown({ ...plan, sets: [] }), JSON.stringify(planView({ ...plan, sets: [] }))]) {
    expect(text).toContain(message);
    expect(text).toContain(advice);
  }
});

const BUMP = planOf(SET, changed(SET, 'server:1.0', 'server:1.0.1'));

/** A plan with one set for each headline, each in its own unit. */
function planWith(...headlines: Headline[]): Plan {
  const sets = headlines.map((headline, index) => {
    const details = [recipe('why', [{ words: `cause of ${headline}`, commands: [`kubectl get sts db${index}`] }])];
    const consequence: Consequence = {
      rule: 'stuck',
      headline,
      fails: !['ROLLS', 'WARNING'].includes(headline),
      details,
    };
    return { ...BUMP.sets[0], name: `db${index}`, unit: `unit${index}`, consequences: [consequence] };
  });
  return { ...BUMP, sets, exitCode: sets.some(({ consequences }) => consequences[0].fails) ? 1 : 0 };
}

test('a routine bump gets one line, with both versions', () => {
  expect(planMarkdown(BUMP)).toMatch(/^\*\*1 workload restarts\.\*\* db: .*1\.0 .* 1\.0\.1.*\n$/);
});

test('the verdict is the heading, and the worst comes first', () => {
  const markdown = planMarkdown(planWith('ROLLS', 'WARNING', 'BREAKS', 'REJECTED', 'DATA LOSS'));
  expect(markdown).toMatch(/^### Do not merge yet: db4 loses data, and 2 more objects fail\n/);
  expect(markdown.match(/(?<=^(?:\| )?\*\*)[A-Z ]+/gm)).toEqual([
    'DATA LOSS',
    'REJECTED',
    'BREAKS',
    'WARNING',
    'ROLLS',
  ]);
});

test('a warning is not folded', () => {
  const unfolded = planMarkdown(planWith('ROLLS', 'WARNING')).replace(/<details>[^]*?<\/details>/g, '');
  expect(unfolded).toMatch(/^### Check before you merge: a warning for db1\n[^]*cause of WARNING/);
  expect(unfolded).not.toContain('cause of ROLLS');
});

test('each object that fails has its row and its commands', () => {
  const markdown = planMarkdown(planWith(...Array<Headline>(15).fill('REJECTED')));
  expect([markdown.match(/^\| \*\*REJECTED/gm)?.length, markdown.match(/^ *kubectl/gm)?.length]).toEqual([15, 15]);
});

test('a change that was not checked is not called free of problems', () => {
  const notChecked = [{ name: 'a.cue', reason: 'it is CUE', advice: 'export it', where: BUMP.sets[0].where }];
  expect(planMarkdown({ ...BUMP, sets: [], notChecked })).toMatch(/^\*\*No answer.*a\.cue/);
});
