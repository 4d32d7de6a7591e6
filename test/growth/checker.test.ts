/** Goal: `plan` explains each edit of `maxStorage`, and `diagnose` says why a PVC does not grow. */
import { database, find, LIMIT, PRODUCTION, workload } from './program';
import { deepMerge } from '../../src/manifest/json';
import { findRefusal } from '../../src/refusals';
import { formatRefusal } from '../../src/refusals/refusal';
import { planText } from '../../src/report/plan/text';
import { claim, cluster, diagnosisOf, node, pod } from '../diagnose/live';
import { snippet } from '../docs/manual';
import { changed } from '../docs/page';
import { synthesized } from '../docs/program';
import { textOf } from '../guards/program';
import { planOf } from '../plan/manifests';

describe('plan', () => {
  function answerTo(old: any[], next: any[]): string {
    const plan = planOf(textOf(old), textOf(next));
    return `exit ${plan.exitCode} ${planText(plan).replace(/\s+/g, ' ')}`;
  }
  const MONGODB = "engine: Engine.mongodb({ version: '8.0' })";
  const GROWN = 'storage: Size.gibibytes(20), initialStorage: Size.gibibytes(10)';

  test('the merge of the manual rolls', () => {
    const before = PRODUCTION.replace(`  ${LIMIT},\n`, '');
    const [old, next] = [before, changed(before, snippet('how-to/grow-claims', 'max-storage'))].map((each) =>
      synthesized(each),
    );
    expect(answerTo(old, next)).toMatch(/^exit 0 .*ROLLS.*double when two thirds are used, up to 200Gi/);
  });

  test.each<[string[], string[], RegExp]>([
    [
      [LIMIT],
      ['maxStorage: Size.gibibytes(400)'],
      /^exit 0 (?!.*Not known).*may grow to 400Gi instead of 200Gi.*without a restart/,
    ],
    [[LIMIT], ['maxStorage: Size.gibibytes(50)'], /^exit 0 (?!.*ROLLS).*stop growing at 50Gi .* No PVC shrinks/],
    [[LIMIT], [LIMIT, GROWN], /^exit 0 (?!.*ROLLS).*to at least 20Gi/],
    [[LIMIT], [], /^exit 0 .*WARNING.*ends for data-db-0.*may be too small/],
    [[LIMIT, GROWN], [GROWN], /^exit 0 .*WARNING.*refuses to shrink/],
    [[GROWN], [LIMIT, GROWN], /^exit 0 (?!.*write its size).*double when/],
    [
      [MONGODB, LIMIT],
      [MONGODB],
      /^exit 1 .*ServiceAccount db.*write serviceAccount: ServiceAccount.fromServiceAccountName\(chart, 'default-account', 'default'\)/,
    ],
    [
      [MONGODB, LIMIT],
      [MONGODB, "serviceAccount: ServiceAccount.fromServiceAccountName(chart, 'default-account', 'default')"],
      /^exit 0 /,
    ],
  ])('from %j to %j', (old, next, answer) => expect(answerTo(database(old), database(next))).toMatch(answer));
});

describe('diagnose', () => {
  const at = (time: string): string => `2026-03-02T${time}:00Z`;
  const CHECKED = 'cdk8s-stateful/growth-checked';

  /** The sidecar runs since 08:00, and the input is of 10:00. */
  function answerFor(annotations: object, status: object = {}, others: any[] = []): string {
    const { initContainers } = find(workload(LIMIT), 'StatefulSet').spec.template.spec;
    const running = {
      name: 'grow-volumes',
      ready: true,
      started: true,
      state: { running: { startedAt: at('08:00') } },
    };
    const server = deepMerge(pod(0), { spec: { initContainers }, status: { initContainerStatuses: [running] } });
    const fields: any = { metadata: { annotations }, status: { capacity: { storage: '10Gi' }, ...status } };
    const claims = [deepMerge(claim(0), fields), claim(1), claim(2)];
    const nodes = [0, 1, 2].map(node);
    const [{ state, what, why = [] }] = diagnosisOf([
      ...cluster([server, pod(1), pod(2)], { claims, nodes }),
      ...others,
    ]).sets;
    return `${state} ${what}: ${why.join('. ')}`;
  }
  const recent = { [CHECKED]: at('09:30') };
  const asking = (type: string, since: string) => ({
    capacity: { storage: '5Gi' },
    conditions: [{ type, status: 'True', lastTransitionTime: at(since), message: 'VolumeModificationRateExceeded' }],
  });
  const refusal = formatRefusal(findRefusal('growth-class')!).replace('$claim', 'data-db-0');

  test.each<[string, object, object, RegExp]>([
    ['a recent report', recent, {}, /^SETTLED/],
    ['no report', {}, {}, /^STUCK .*its sidecar is silent/],
    ['an old report', { [CHECKED]: at('08:30') }, {}, /^STUCK .*its sidecar is silent/],
    ['a refusal', { ...recent, 'cdk8s-stateful/refusal': refusal }, {}, /^STUCK .*growth-class.*data-db-0 cannot grow/],
    ['a growth under way', recent, asking('Resizing', '09:58'), /^SETTLED/],
    ['a growth without an end', recent, asking('Resizing', '09:30'), /^STUCK .*has waited for 30 minutes/],
    ['an error of the cloud', recent, asking('ControllerResizeError', '09:59'), /^STUCK .*RateExceeded/],
    [
      'a growth at the next mount',
      recent,
      asking('FileSystemResizePending', '09:30'),
      /^HELD waits for a restart of db-0/,
    ],
  ])('%s', (_, annotations, status, answer) => expect(answerFor(annotations, status)).toMatch(answer));

  test.each<[string, boolean | undefined, RegExp]>([
    ['fast', undefined, /^STUCK .*growth-class.*data-db-0 cannot grow/],
    ['fast', true, /^SETTLED/],
    ['unused', undefined, /^SETTLED/],
  ])('before the next dry run, the class %s with allowVolumeExpansion %s', (name, allowVolumeExpansion, answer) => {
    const type = { apiVersion: 'storage.k8s.io/v1', kind: 'StorageClass' };
    const storageClass = {
      ...type,
      metadata: { name },
      provisioner: 'ebs.csi.aws.com',
      allowVolumeExpansion,
    };
    expect(answerFor(recent, {}, [storageClass])).toMatch(answer);
  });
});
