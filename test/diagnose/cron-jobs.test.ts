/** Goal: `diagnose` names each CronJob whose runs have stopped, and no other. test/runbooks/diagnose-jobs.suite.ts types the steps. */
import { diagnosisOf, expectValid, node, NOW } from './live';
import { diagnosisText } from '../../src/report/diagnose/text';

const [MINUTE, HOUR, DAY] = [60, 3600, 86_400];
const ago = (seconds: number): string => new Date(Date.parse(NOW) - 1000 * seconds).toISOString();
const metadata = (name: string, age: number, owner?: [kind: string, name: string]) => ({
  name,
  namespace: 'shop',
  uid: `uid-${name}`,
  creationTimestamp: ago(age),
  ...(owner && { ownerReferences: [{ apiVersion: 'batch/v1', kind: owner[0], name: owner[1], controller: true }] }),
});
const template = { spec: { restartPolicy: 'Never', containers: [{ name: 'work', image: 'tool:1' }] } };

interface Runs {
  readonly name?: string;
  readonly spec?: object;
  /** All in seconds before the present. */
  readonly created?: number;
  readonly scheduled?: number;
  readonly succeeded?: number;
  readonly runsFor?: number;
  /** The length of the last good run, whose Job is still there. */
  readonly took?: number;
  readonly hasJobs?: boolean;
}

function podOf(job: string, age: number, containers: { name: string; image?: string; ended?: number }[]) {
  const isReady = containers.every(({ ended }) => ended === undefined);
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: metadata(`${job}-x7k2p`, age, ['Job', job]),
    spec: {
      nodeName: 'node-0',
      restartPolicy: 'Never',
      containers: containers.map(({ name, image = 'tool:1' }) => ({ name, image })),
    },
    status: {
      phase: 'Running',
      startTime: ago(age),
      conditions: [{ type: 'Ready', status: isReady ? 'True' : 'False', lastTransitionTime: ago(age) }],
      containerStatuses: containers.map(({ name, ended }) => ({
        name,
        ready: ended === undefined,
        state:
          ended === undefined
            ? { running: { startedAt: ago(age) } }
            : { terminated: { exitCode: 0, reason: 'Completed', startedAt: ago(age), finishedAt: ago(ended) } },
      })),
    },
  };
}

const jobOf = (name: string, age: number, cronJob: string, status: object, pods: object = template) => ({
  apiVersion: 'batch/v1',
  kind: 'Job',
  metadata: metadata(name, age, ['CronJob', cronJob]),
  spec: { template: pods },
  status: { startTime: ago(age), ...status },
});

function answerFor({
  name = 'report',
  spec,
  created = 400 * DAY,
  scheduled,
  succeeded,
  runsFor,
  took,
  hasJobs = true,
}: Runs): string {
  const cronJob = {
    apiVersion: 'batch/v1',
    kind: 'CronJob',
    metadata: metadata(name, created),
    spec: { schedule: '0 3 * * *', concurrencyPolicy: 'Forbid', jobTemplate: { spec: { template } }, ...spec },
    status: {
      ...(scheduled !== undefined && { lastScheduleTime: ago(scheduled) }),
      ...(succeeded !== undefined && { lastSuccessfulTime: ago(succeeded) }),
      ...(runsFor !== undefined && { active: [{ kind: 'Job', name: `${name}-2` }] }),
    },
  };
  const complete = { completionTime: ago(succeeded ?? 0), conditions: [{ type: 'Complete', status: 'True' }] };
  const diagnosis = diagnosisOf([
    cronJob,
    node(0),
    ...(took === undefined ? [] : [jobOf(`${name}-1`, succeeded! + took, name, complete)]),
    ...(runsFor === undefined || !hasJobs
      ? []
      : [jobOf(`${name}-2`, runsFor, name, { active: 1 }), podOf(`${name}-2`, runsFor, [{ name: 'work' }])]),
  ] as any[]);
  expectValid(diagnosis);
  const found = diagnosis.workloads.find(({ kind }) => kind === 'CronJob');
  const commands = (found?.steps ?? []).flatMap(({ command }) => command ?? []);
  return [diagnosis.exitCode, ...(found ? [found.state, found.what, ...commands] : [])].join(' ');
}

const SUSPENDED = { suspend: true };

test.each<[string, Runs, RegExp]>([
  [
    'a Job that runs for nine days',
    { scheduled: 9 * DAY, runsFor: 9 * DAY, succeeded: 10 * DAY },
    /^1 STUCK .*report-2 has run for 9 days.* kubectl delete job report-2 -n shop$/,
  ],
  [
    'the same after a good run by hand',
    { scheduled: 9 * DAY, runsFor: 9 * DAY, succeeded: HOUR, took: MINUTE },
    /^1 STUCK .*report-2 has run/,
  ],
  ['a first Job that never ends', { created: 5 * DAY, scheduled: 4 * DAY, runsFor: 4 * DAY }, /^1 STUCK .*4 days/],
  [
    'failed Jobs that have expired',
    { scheduled: 7 * HOUR, succeeded: 21 * DAY },
    /^1 STUCK .*21 days.* kubectl create job --from=cronjob\/report /,
  ],
  ['no run that has succeeded', { scheduled: 7 * HOUR }, /^1 STUCK has never succeeded/],
  [
    'a Job that hangs, in an input without Jobs',
    { scheduled: 9 * DAY, runsFor: 9 * DAY, hasJobs: false },
    /^1 STUCK .*report-2 has run/,
  ],
  ['no run at all', {}, /^1 STUCK has never started a Job/],
  ['no run for weeks', { scheduled: 20 * DAY, succeeded: 20 * DAY }, /^1 STUCK has started no Job for 20 days/],
  [
    'runs that replace each other',
    { spec: { concurrencyPolicy: 'Replace' }, scheduled: HOUR, runsFor: HOUR, succeeded: 9 * DAY },
    /^1 STUCK .*9 days/,
  ],
  [
    'a new run after weeks without success',
    { scheduled: MINUTE, runsFor: MINUTE, succeeded: 20 * DAY },
    /^3 UNDECIDED/,
  ],
  [
    'a backup that is suspended for weeks',
    { name: 'mongo-dump', spec: SUSPENDED, scheduled: 20 * DAY, succeeded: 20 * DAY },
    /^1 STUCK is suspended.*20 days.*"suspend":false/,
  ],
  [
    'a backup that was just suspended',
    { name: 'backup', spec: SUSPENDED, scheduled: HOUR, succeeded: HOUR },
    /^0 HELD/,
  ],
  ['another suspended CronJob', { spec: SUSPENDED, scheduled: 20 * DAY, succeeded: 20 * DAY }, /^0 HELD is suspended/],
  ['a template for backups by hand', { name: 'backup-now', spec: SUSPENDED }, /^0 HELD is suspended/],
])('%s is named', (_, runs, answer) => expect(answerFor(runs)).toMatch(answer));

test.each<[string, Runs]>([
  ['a run of today', { scheduled: 7 * HOUR, succeeded: 7 * HOUR }],
  ['one failed run', { scheduled: 7 * HOUR, succeeded: 31 * HOUR }],
  [
    'a run under way, in an input without Jobs',
    { scheduled: HOUR, runsFor: HOUR, succeeded: 25 * HOUR, hasJobs: false },
  ],
  ['a run under way', { scheduled: HOUR, runsFor: HOUR, succeeded: 25 * HOUR }],
  ['a new CronJob', { created: 20 * HOUR }],
  ['a monthly run', { spec: { schedule: '@monthly' }, scheduled: 30 * DAY, succeeded: 30 * DAY }],
  ['a weekend', { spec: { schedule: '0 * * * 1-5' }, scheduled: 2 * DAY, succeeded: 2 * DAY }],
  ['a schedule that never comes', { spec: { schedule: '0 0 31 2 *', ...SUSPENDED } }],
  [
    'a run that is longer than its period',
    { spec: { schedule: '* * * * *' }, scheduled: 20 * MINUTE, runsFor: 20 * MINUTE, succeeded: 20 * MINUTE },
  ],
  [
    'a run of hours, like the one before',
    { spec: { schedule: '@hourly' }, scheduled: 5 * HOUR, runsFor: 5 * HOUR, succeeded: 5 * HOUR, took: 6 * HOUR },
  ],
  [
    'a weekly run of two days',
    { spec: { schedule: '@weekly' }, scheduled: 2 * DAY, runsFor: 2 * DAY, succeeded: 9 * DAY },
  ],
  [
    'an old Job beside later ones that succeed',
    { spec: { concurrencyPolicy: 'Allow' }, scheduled: HOUR, runsFor: 9 * DAY, succeeded: HOUR },
  ],
])('%s is not named', (_, runs) => expect(answerFor(runs)).toBe('0'));

describe('a Job with a container that has ended', () => {
  function textFor(other: { name: string; image?: string }, ended: number, isInjected = false): string {
    const containers = [{ name: 'work', ended }, other];
    const declared = containers.slice(0, isInjected ? 1 : 2).map(({ name }) => ({ name, image: 'tool:1' }));
    const job = jobOf('copy', DAY, 'gone', { active: 1 }, { spec: { containers: declared } });
    return diagnosisText(diagnosisOf([job, podOf('copy', DAY, containers), node(0)] as any[])).replace(/\s+/g, ' ');
  }

  test.each<[{ name: string; image?: string }, boolean]>([
    [{ name: 'istio-proxy' }, false],
    [{ name: 'sql', image: 'gcr.io/cloud-sql-connectors/cloud-sql-proxy:2' }, false],
    [{ name: 'helper' }, true],
  ])('is kept open by %j', (sidecar, isInjected) => {
    const text = textFor(sidecar, HOUR, isInjected);
    expect(text).toMatch(
      new RegExp(`^STUCK .*whose sidecar ${sidecar.name} keeps the Job open.*restartPolicy: Always`),
    );
    expect(text).not.toContain('container work runs');
  });

  test('goes on while another container works, and is undecided after hours', () => {
    expect(textFor({ name: 'upload' }, 20 * MINUTE)).toMatch(/^MOVES .*container upload still runs/);
    expect(textFor({ name: 'upload' }, 5 * HOUR)).toMatch(/^UNDECIDED .*container upload still runs/);
    expect(textFor({ name: 'istio-proxy' }, 5)).toMatch(/^MOVES /);
  });
});
