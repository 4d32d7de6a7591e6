/** Goal: a stated guarantee is never proved if it can break, and never goes unchecked without a word. */
import { load, loadAll } from 'js-yaml';
import { nodesOf, read } from './manifests';
import { ANNOTATION, manifests, PARALLEL, retention, rolling, statedIn, type Variant, verified } from './stating';
import { toBeProved } from '../../src/library/matchers';
import { prove, type ProveOptions } from '../../src/prove';
import { text } from '../../src/report/prove/text';
import { temporaryFolder } from '../cli/fake';
import { textOf } from '../guards/program';

const folder = temporaryFolder();
const READY = 'at least 2 ready';

function said(yaml: string, options: ProveOptions = {}) {
  const report = prove(read(yaml), options);
  return { exitCode: report.exitCode, text: text(report).replace(/\s+/g, ' ') };
}
const answer = (exitCode: number, words: string) => ({ exitCode, text: expect.stringContaining(words) });

/** The same manifests, after a change of the first object of each named kind. */
function edited(yaml: string, edits: { readonly [kind: string]: (object: any) => unknown }): string {
  const objects = loadAll(yaml) as any[];
  for (const [kind, edit] of Object.entries(edits)) edit(objects.find((object) => object?.kind === kind));
  return textOf(objects.filter(Boolean));
}
const annotated = (annotations: object) => (object: any) =>
  (object.metadata.annotations = { ...object.metadata.annotations, ...annotations });
const plus = (yaml: string, object: string): string => `${yaml}\n---\n${JSON.stringify(load(object))}`;
const CLIENT = (yaml: string): string => {
  const { labels } = (loadAll(yaml) as any[]).find(({ kind }) => kind === 'StatefulSet').spec.template.metadata;
  return `{apiVersion: v1, kind: Pod, metadata: {name: client, namespace: shop, labels: ${JSON.stringify(labels)}}, spec: {containers: [{name: a, image: 'a:1'}]}}`;
};

describe('operations together', () => {
  test.each<[string, Variant, number, string]>([
    [`${READY} during update, drain`, { ...PARALLEL, replicas: 5, budget: 3 }, 1, 'drained during an update'],
    [`${READY} during update, drain`, { ...PARALLEL, replicas: 5, budget: 2 }, 0, '✓ stated'],
    [`${READY} during update, drain`, { replicas: 5, budget: 3 }, 0, '✓ stated'],
    [`${READY} during scale-down, drain`, { replicas: 4, budget: 2 }, 1, 'drained during a scale-down to 3'],
    [`${READY} during scale-down, drain`, { replicas: 4 }, 0, 'a scale-down to 2 pods or fewer'],
  ])('"%s" with %j', (line, variant, exitCode, words) => {
    expect(said(manifests(line, variant))).toEqual(answer(exitCode, words));
  });

  test.each<[Variant, boolean]>([
    [{ ...PARALLEL, guard: true }, false],
    [{ ...PARALLEL, guard: true, ...rolling({ partition: 1 }) }, true],
    [{ ...PARALLEL, guard: true, minReadySeconds: 5 }, true],
    [{ ...PARALLEL, guard: true, minReadySeconds: 10 }, false],
    [{ ...PARALLEL, guard: true, replicas: 4 }, false],
  ])('the race of a drain and an update with %j', (variant, isShown) => {
    const { exitCode, text: words } = said(manifests(READY, variant));
    expect([exitCode, /a drain during an update .* add minReadySeconds: 10/.test(words)]).toEqual([0, isShown]);
  });

  test('preemption is an exception', () => {
    expect(prove(read(manifests(READY))).sets[0].summary!.statements[0].exceptions).toContainEqual(
      expect.stringContaining('preemption'),
    );
  });
});

test.each<[string, Variant, number, string]>([
  ['at least 249 ready\nkeeps volumes\nupdates in order\nscales down in order', { replicas: 250 }, 0, '✓ stated'],
  ['at least 99 ready', { ...PARALLEL, guard: true, minReadySeconds: 10, replicas: 100 }, 0, '✓ stated'],
  ['at least 99 ready', { replicas: 100, budget: 2 }, 1, 'keeps 98 of 100 pods ready'],
  ['updates at most 10', { replicas: 100, ...rolling({ partition: 89 }) }, 1, 'write partition: 90'],
])('at any size: "%s" with %j', (line, variant, exitCode, words) => {
  expect(said(manifests(line, variant))).toEqual(answer(exitCode, words));
});

describe('an autoscaler', () => {
  const keda = (line: string, fields: object, variant: Variant = {}) =>
    edited(manifests(line, { range: [3, 4], keda: true, ...variant }), {
      ScaledObject: ({ spec }) => Object.assign(spec, fields),
    });

  test.each<[string, string, number, string]>([
    ['without replicas', keda(READY, {}, { replicas: undefined }), 0, '✓ stated'],
    ['that idles at zero', keda(READY, { idleReplicaCount: 0 }), 3, 'idleReplicaCount: 0'],
    [
      'that idles beside another autoscaler',
      plus(
        keda(READY, { idleReplicaCount: 0 }),
        '{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: db, namespace: shop},' +
          ' spec: {scaleTargetRef: {apiVersion: apps/v1, kind: StatefulSet, name: db}, minReplicas: 3, maxReplicas: 4}}',
      ),
      3,
      'idleReplicaCount: 0',
    ],
    [
      'that is paused at zero',
      edited(keda('at least 1 ready during drain', {}, { budget: 1 }), {
        ScaledObject: annotated({ 'autoscaling.keda.sh/paused-replicas': '0' }),
        PodDisruptionBudget: ({ spec }) => Object.assign(spec, { maxUnavailable: undefined, minAvailable: 1 }),
      }),
      3,
      'paused-replicas',
    ],
    [
      'from zero, with a canary',
      keda('updates at most 1', { minReplicaCount: 0 }, rolling({ partition: 3 })),
      3,
      'to zero',
    ],
  ])('of KEDA %s', (_, yaml, exitCode, words) => expect(said(yaml)).toEqual(answer(exitCode, words)));

  test('needs nodes for its maximum', () => {
    const exitCodeAt = (most: number) =>
      said(manifests('starts from nothing', { range: [3, most] }) + '\n' + nodesOf([[1, 1, 1, 1]])).exitCode;
    expect([5, 4].map(exitCodeAt)).toEqual([1, 0]);
  });
});

test.each<[string, string, object, number]>([
  ['StatefulSet', 'updates in order', { 'helm.sh/hook': 'pre-upgrade' }, 3],
  ['StatefulSet', READY, { 'argocd.argoproj.io/sync-options': 'Force=true,Replace=true' }, 3],
  ['StatefulSet', READY, { 'argocd.argoproj.io/sync-options': 'Replace=true' }, 0],
  ['PodDisruptionBudget', READY, { 'argocd.argoproj.io/hook': 'PostSync' }, 3],
  ['PodDisruptionBudget', `${READY} during update`, { 'argocd.argoproj.io/hook': 'PostSync' }, 0],
])('a tool may delete the %s under "%s" with %j', (kind, line, annotations, exitCode) => {
  expect(said(edited(manifests(line), { [kind]: annotated(annotations) })).exitCode).toBe(exitCode);
});

test('"keeps volumes" holds for a PVC of its own, and names an ephemeral volume', () => {
  const withVolumes = (...volumes: object[]) =>
    edited(manifests('keeps volumes', { replicas: 1 }), {
      StatefulSet({ spec }) {
        const [{ metadata, spec: claim }] = spec.volumeClaimTemplates.splice(0);
        spec.template.spec.volumes = [
          { name: metadata.name, persistentVolumeClaim: { claimName: 'old' } },
          ...volumes.map((each) => ({ ...each, ephemeral: { volumeClaimTemplate: { spec: claim } } })),
        ];
      },
    });
  expect(said(withVolumes())).toEqual(answer(0, '✓ stated keeps volumes'));
  expect(said(withVolumes({ name: 'scratch' }))).toEqual(answer(0, 'ephemeral volume scratch'));
});

describe('nothing goes unchecked without a word', () => {
  const stating = (kind: string, key: string, value = 'at least 3 ready') =>
    edited(manifests(''), { [kind]: annotated({ [key]: value }) });

  test.each<[string, string, number, string]>([
    ['StatefulSet', 'cdk8s-stateful/guarantee', 1, `write ${ANNOTATION}`],
    ['StatefulSet', 'cdk8s-stateful/Guarantees', 1, `write ${ANNOTATION}`],
    ['StatefulSet', 'cdk8s-stateful.io/garantees', 1, `write ${ANNOTATION}`],
    ['Service', ANNOTATION, 1, 'is on Service'],
    ['StatefulSet', 'cdk8s-stateful/quorom', 0, 'cdk8s-stateful/quorom, which nothing reads'],
    ['Service', 'cdk8s-stateful/readiness', 0, 'where nothing reads it'],
    ['StatefulSet', 'example.com/guarantees', 0, 'PASSED'],
  ])('%s with the key %s', (kind, key, exitCode, words) => {
    expect(said(stating(kind, key))).toEqual(answer(exitCode, words));
  });

  test('a copy on the Service is no mistake', () => {
    expect(said(edited(manifests(READY), { Service: annotated({ [ANNOTATION]: READY }) })).exitCode).toBe(0);
  });

  test.each([
    ['keeps volumes # for the auditors at least 3 ready\n', 1],
    ['# since May at least 3 ready\n', 1],
    ['keeps volumes # for the auditors\n', 0],
    ['keeps volumes\n# at least 3 ready\n', 0],
  ])('the comment in %j', (lines, exitCode) => expect(said(manifests(lines)).exitCode).toBe(exitCode));

  test.each<ProveOptions>([{ scenarios: ['bootstrap'] }, { guarantees: ['storage/kept'] }])(
    'a run with %j',
    (options) => {
      const yaml = manifests('at least 2 ready during update', PARALLEL);
      expect(said(yaml, options)).toEqual(answer(0, 'at least 2 ready during update is not checked'));
      const warn = jest.spyOn(console, 'warn').mockImplementation();
      expect(toBeProved.call({}, loadAll(yaml) as any[], options).pass).toBe(true);
      expect(warn.mock.calls).toEqual([[expect.stringContaining('is not checked')]]);
      warn.mockRestore();
    },
  );

  test('a cluster without room says why it lacks a tick', () => {
    expect(said(`${manifests('')}\n${nodesOf([[1, 1, 1, 1]])}`).text).toContain('"scale-ups finish" is not proved');
  });
});

describe('verify', () => {
  const yaml = manifests(READY);
  const undecided = (words: string) => ({ exitCode: 3, out: expect.stringMatching(`not verified stated/.*${words}`) });

  test('repeats a condition', () => {
    expect(verified(folder(), plus(yaml, CLIENT(yaml)))).toEqual(undecided('only if Pod client'));
  });

  test('finds a workload that the budget has come to count', () => {
    expect(verified(folder(), yaml, {}, plus(yaml, CLIENT(yaml)))).toEqual(undecided('also counts Pod client'));
  });

  test('names the scenarios that a certificate lacks', () => {
    const options = { scenarios: ['bootstrap', 'pod-deleted'] };
    expect(verified(folder(), manifests('starts in order'), options)).toEqual(undecided('scale-up, restart-all'));
  });

  test('finds a ScaledObject that was added', () => {
    expect(verified(folder(), yaml, {}, manifests(READY, { range: [1, 3], keda: true })).exitCode).toBe(1);
  });
});

describe('plan judges the way', () => {
  const versioned = (version: string, inBudget: boolean) =>
    edited(manifests(READY), {
      StatefulSet: ({ spec }) => (spec.template.metadata.labels.version = version),
      PodDisruptionBudget: ({ spec }) => inBudget && (spec.selector.matchLabels.version = version),
    });
  const ofOldPods = (most: number) =>
    `{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: old, namespace: shop}, spec: {maxUnavailable: ${most}, selector: {matchLabels: {version: a}}}}`;
  const MOVED = `${READY} during update, drain`;
  const FIVE = { ...PARALLEL, replicas: 5 };
  const restricted = (level: string) =>
    plus(
      edited(manifests('starts from nothing'), { StatefulSet: ({ spec }) => (spec.template.spec.hostPID = true) }),
      `{apiVersion: v1, kind: Namespace, metadata: {name: shop, labels: {pod-security.kubernetes.io/enforce: ${level}}}}`,
    );

  test.each<[string, string, string, string | undefined]>([
    ['replicas leaves', manifests(READY), manifests(READY, { range: [3, 5], replicas: undefined }), 'scaled to 1 pod'],
    [
      'replicas leaves for KEDA',
      manifests(READY),
      manifests(READY, { range: [3, 5], keda: true, replicas: undefined }),
      'scaled to 1 pod',
    ],
    ['an autoscaler comes', manifests(READY), manifests(READY, { range: [3, 5] }), undefined],
    [
      'the ordinals move far',
      manifests(MOVED, FIVE),
      manifests(MOVED, { ...FIVE, ordinals: { start: 4 } }),
      'before the new pods',
    ],
    [
      'the ordinals move by one',
      manifests(MOVED, FIVE),
      manifests(MOVED, { ...FIVE, ordinals: { start: 1 } }),
      undefined,
    ],
    ['the ordinals move in order', manifests(READY), manifests(READY, { ordinals: { start: 3 } }), undefined],
    ['the budget selects a version', versioned('a', true), versioned('b', true), 'the old pods'],
    [
      'the old pods keep a loose budget',
      versioned('a', true),
      plus(versioned('b', true), ofOldPods(2)),
      'the old pods',
    ],
    ['the old pods keep their budget', versioned('a', true), plus(versioned('b', true), ofOldPods(1)), undefined],
    ['a first budget selects a new label', manifests('', { budget: 0 }), versioned('b', true), 'the old pods'],
    ['a first budget selects all pods', manifests('', { budget: 0 }), versioned('b', false), undefined],
    ['the budget selects no version', versioned('a', false), versioned('b', false), undefined],
    ['the budget counts a stranger', manifests(READY), plus(manifests(READY), CLIENT(manifests(READY))), 'Pod client'],
    ['the namespace refuses the pods', restricted('privileged'), restricted('baseline'), 'cannot be decided'],
    ['no spare pod stays', manifests(READY), manifests(READY, { replicas: 2 }), 'write replicas: 3'],
    [
      'a key is misspelt',
      manifests(READY),
      manifests(READY).replace(ANNOTATION, 'cdk8s-stateful/guaranties'),
      'is not known',
    ],
    [
      'the PVCs are kept from now on',
      manifests('', retention({ whenScaled: 'Delete' })),
      manifests('keeps volumes', { replicas: 2 }),
      undefined,
    ],
  ])('%s', (_, old, next, words) => {
    const failing = statedIn(old, next).filter(({ fails }) => fails);
    expect(failing.map(({ details }) => JSON.stringify(details))).toEqual(
      words ? [expect.stringContaining(words)] : [],
    );
  });
});
