/** Goal: the budget of a set is judged together with the other pods that it selects, or should select. */
import { BUDGET, changed, diagnosticsOf, findingsOf, object, SERVICE, SET, workload } from './sound';
import { prove } from '../../../src/prove';
import { planText } from '../../../src/report/plan/text';
import { planOf, read } from '../../plan/manifests';

const RULE = 'hygiene/disruption-budget';
const LABELS = '{app: db, tier: backup}';
const POD = `{metadata: {labels: ${LABELS}}, spec: {restartPolicy: Never, containers: [{name: a, image: 'a:1'}]}}`;
const CRON_JOB = object(
  'batch/v1',
  'CronJob',
  'backup',
  `spec: {schedule: '@daily', jobTemplate: {spec: {template: ${POD}}}}`,
);
const withBudget = (limit = 'maxUnavailable: 1'): string =>
  changed(['{matchLabels: {app: db}}', '{matchLabels: {app: db, tier: data}}'], ['maxUnavailable: 1', limit]);

function drainVerdicts(text: string): string[] {
  const options = { guarantees: ['availability/drainable'], scenarios: ['drain-each-node'] };
  return prove({ ...read(text), files: 1 }, options).sets[0].cells.map(({ verdict }) => verdict);
}

test.each([
  ['CronJob backup', 'maxUnavailable: 1', CRON_JOB],
  ['CronJob backup', 'minAvailable: 60%', CRON_JOB],
  ['Job load', 'maxUnavailable: 20%', workload('batch/v1', 'Job', 'load', LABELS)],
  ['DaemonSet agent', 'maxUnavailable: 1', workload('apps/v1', 'DaemonSet', 'agent', LABELS)],
])('the pods of %s block a budget with %s', (name, limit, other) => {
  const text = withBudget(limit) + other;
  expect(findingsOf(RULE, text)).toEqual([expect.stringMatching(`^warning .*also selects the pods of ${name}`)]);
  expect(drainVerdicts(text)).not.toContain('PROVED');
});

test('a number in minAvailable needs no scale, and a Deployment has one', () => {
  expect(findingsOf(RULE, withBudget('minAvailable: 2') + CRON_JOB)).toEqual([]);
  expect(findingsOf(RULE, withBudget() + workload('apps/v1', 'Deployment', 'proxy', LABELS))).toEqual([]);
});

test('a budget that allows nothing is refuted beside a CronJob too', () =>
  expect(drainVerdicts(withBudget('maxUnavailable: 0') + CRON_JOB)).toEqual(['REFUTED']));

test('a budget that gives up the majority is refuted beside a CronJob too', () => {
  const voting = withBudget('maxUnavailable: 2').replace(
    'name: db,',
    'name: db, annotations: {cdk8s-stateful/quorum: majority},',
  );
  const options = { guarantees: ['availability/quorum'], scenarios: ['drain-each-node'] };
  expect(prove({ ...read(voting + CRON_JOB), files: 1 }, options).exitCode).toBe(1);
});

test('plan names it for a new CronJob, and the advised selector ends it', () => {
  const text = withBudget() + CRON_JOB;
  expect(planText(planOf(withBudget(), text))).toMatch(/allows\s+no\s+eviction/);
  const [selector] = /selector: \{.*\}/.exec(diagnosticsOf(text).find(({ rule }) => rule === RULE)!.advice!)!;
  const mended = text.replace(BUDGET, BUDGET.replace(/selector: .*/, selector));
  expect(findingsOf(RULE, mended)).toEqual([]);
  expect(drainVerdicts(mended)).toEqual(['PROVED']);
});

describe('sets of one pod behind one Service', () => {
  const member = (name: string): string =>
    `---\n${SET.replace('name: db,', `name: db-${name},`).replace('replicas: 3', 'replicas: 1')}`;
  const CLUSTER = ['a', 'b', 'c'].map(member).join('') + SERVICE;
  const found = (text: string) => diagnosticsOf(text).filter(({ rule }) => rule === RULE);

  test('get one suggestion, whose budget ends it', () => {
    const findings = found(CLUSTER);
    expect(findings).toMatchObject([{ severity: 'warning', message: expect.stringContaining('2 others') }]);
    expect(found(`${CLUSTER}---\n${findings[0].advice!.replace('add ', '')}`)).toEqual([]);
  });

  test.each([
    ['another Service', 'serviceName: db-headless', 'serviceName: other'],
    ['another program', '/db:17.2', '/queue:1'],
    ['no pod', 'replicas: 1', 'replicas: 0'],
  ])('are no cluster with %s', (_, from, to) =>
    expect(found(member('a') + member('b').replace(from, to) + SERVICE)).toEqual([]),
  );
});
