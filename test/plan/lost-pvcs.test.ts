/**
 * Goal: if a mounted PVC is gone or unused after a change, the plan names it. Method: random edits of a description of
 * workloads. The expected PVCs follow from that description, and the plan sees only its manifests.
 */
import { planOf } from './manifests';
import { affectedBy } from '../../src/plan/report';
import { IS_THOROUGH } from '../breadth';
import { scatteredRandom } from '../cluster/problems';

const KINDS = ['StatefulSet', 'StatefulSet', 'StatefulSet', 'Deployment', 'Deployment', 'DaemonSet', 'CronJob', 'Pod'];
/** A `retained` PVC has a class with the reclaim policy Retain, and the manifests only name an `external` PVC. */
const SOURCES = ['declared', 'declared', 'retained', 'external', 'template', 'emptyDir'];
const USES = ['mount', 'mount', 'mount', 'read-only', 'init container', 'device'];

type Choose = <T>(choices: readonly T[]) => T;
interface Volume {
  name: string;
  source: string;
  use: string;
  path: string;
}
interface Workload {
  kind: string;
  name: string;
  namespace: string;
  image: string;
  selector: string;
  replicas: number;
  volumes: Volume[];
  isRemoved?: boolean;
}

const EDITS: ((workload: Workload, volume: Volume, choose: Choose) => unknown)[] = [
  (workload) => (workload.name = `new${workload.name}`),
  (workload) => (workload.namespace = 'other'),
  (workload) => (workload.image = 'fork'),
  (workload) => (workload.selector = 'refused'),
  (workload) => (workload.replicas = 1),
  (workload) => (workload.isRemoved = true),
  (workload, _, choose) => (workload.kind = choose(KINDS)),
  (_, volume) => (volume.name = `new${volume.name}`),
  (_, volume) => (volume.name = `next${volume.name}`),
  (_, volume) => (volume.path += '-moved'),
  (_, volume) => (volume.use = 'none'),
  (_, volume, choose) => (volume.source = choose(['external', 'template', 'emptyDir'])),
];

const isTemplate = ({ kind }: Workload, { source }: Volume) => kind === 'StatefulSet' && source === 'template';
const hasClaimName = ({ source }: Volume) => !['template', 'emptyDir'].includes(source);
const isDeclared = ({ source }: Volume) => ['declared', 'retained'].includes(source);

const claimSpec = ({ source, use }: Volume) => ({
  accessModes: ['ReadWriteMany'],
  resources: { requests: { storage: '1Gi' } },
  storageClassName: source === 'retained' ? 'retained' : undefined,
  volumeMode: use === 'device' ? 'Block' : undefined,
});

function podOf(workload: Workload): object {
  const usedAs = (...uses: string[]) => workload.volumes.filter(({ use }) => uses.includes(use));
  const mount = ({ name, path, use }: Volume) => ({ name, mountPath: path, readOnly: use === 'read-only' });
  const image = `example.com/${workload.image}:1.0`;
  const volumeDevices = usedAs('device').map(({ name, path }) => ({ name, devicePath: path }));
  return {
    restartPolicy: workload.kind === 'CronJob' ? 'Never' : undefined,
    initContainers: [{ name: 'init', image, volumeMounts: usedAs('init container').map(mount) }],
    containers: [{ name: 'main', image, volumeMounts: usedAs('mount', 'read-only').map(mount), volumeDevices }],
    volumes: usedAs(...USES)
      .filter((volume) => !isTemplate(workload, volume))
      .map((volume) => ({
        name: volume.name,
        ...(hasClaimName(volume) ? { persistentVolumeClaim: { claimName: volume.name } } : { emptyDir: {} }),
      })),
  };
}

function objectsOf(workload: Workload): object[] {
  const { kind, name, namespace, replicas, volumes } = workload;
  const labels = { app: name, part: workload.selector };
  const template = { metadata: { labels }, spec: podOf(workload) };
  const controller = { selector: { matchLabels: labels }, template };
  const volumeClaimTemplates = volumes
    .filter((volume) => isTemplate(workload, volume))
    .map((volume) => ({ metadata: { name: volume.name }, spec: claimSpec(volume) }));
  const [apiVersion, spec] = {
    StatefulSet: ['apps/v1', { ...controller, replicas, serviceName: name, volumeClaimTemplates }],
    Deployment: ['apps/v1', { ...controller, replicas }],
    DaemonSet: ['apps/v1', controller],
    CronJob: ['batch/v1', { schedule: '@daily', jobTemplate: { spec: { template } } }],
    Pod: ['v1', template.spec],
  }[kind]!;
  const claims = volumes.filter(isDeclared).map((volume) => ({
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: { name: volume.name, namespace },
    spec: claimSpec(volume),
  }));
  return workload.isRemoved ? claims : [...claims, { apiVersion, kind, metadata: { name, namespace }, spec }];
}

const RETAINING_CLASS = {
  apiVersion: 'storage.k8s.io/v1',
  kind: 'StorageClass',
  metadata: { name: 'retained' },
  provisioner: 'example.com/disk',
  reclaimPolicy: 'Retain',
};
const manifestsOf = (workloads: Workload[]): string =>
  [RETAINING_CLASS, ...workloads.flatMap(objectsOf)].map((object) => JSON.stringify(object)).join('\n---\n');

/** As `NAMESPACE/NAME`. */
function mountedBy(workload: Workload): string[] {
  const { name, namespace, replicas, volumes, isRemoved } = workload;
  return volumes.flatMap((volume) => {
    if (isRemoved || volume.use === 'none') return [];
    if (!isTemplate(workload, volume)) return hasClaimName(volume) ? [`${namespace}/${volume.name}`] : [];
    return Array.from({ length: replicas }, (_, ordinal) => `${namespace}/${volume.name}-${name}-${ordinal}`);
  });
}

const declaredAs = (workloads: Workload[], ...sources: string[]): string[] =>
  workloads.flatMap(({ namespace, volumes }) =>
    volumes.filter(({ source }) => sources.includes(source)).map(({ name }) => `${namespace}/${name}`),
  );

function randomChange(seed: number): [before: Workload[], after: Workload[]] {
  const next = scatteredRandom(seed);
  const choose: Choose = (choices) => choices[next(choices.length)];
  const before = choose([['blog'], ['blog'], ['blog', 'wiki']]).map((name) => ({
    kind: choose(KINDS),
    name,
    namespace: 'shop',
    image: choose(['server', name]),
    selector: 'main',
    replicas: choose([1, 1, 2]),
    volumes: choose([['a'], ['a', 'b']]).map((letter) => ({
      name: `${name}disk${letter}`,
      source: choose(SOURCES),
      use: choose(USES),
      path: `/${letter}`,
    })),
  }));
  const after = structuredClone(before);
  for (let edits = 1 + next(4); edits > 0; edits--) {
    const workload = choose(after);
    choose(EDITS)(workload, choose(workload.volumes), choose);
  }
  return [before, after];
}

/** For each PVC that the change takes from the pods: what the plan gets wrong about it, or `named`. */
function judge(seed: number): string[] {
  const [before, after] = randomChange(seed);
  const isGone = (claim: string, ...sources: string[]) =>
    declaredAs(before, ...sources).includes(claim) && !declaredAs(after, 'declared', 'retained').includes(claim);
  const lost = before
    .flatMap(mountedBy)
    .filter((claim) => isGone(claim, 'declared', 'retained') || !after.flatMap(mountedBy).includes(claim));
  if (lost.length === 0) return [];
  const plan = planOf(manifestsOf(before), manifestsOf(after));
  const lines = affectedBy(plan).flatMap(({ name, consequences }) =>
    consequences.flatMap(({ details }) => details.map((detail) => `${name}: ${detail.lines.join(' ')}`)),
  );
  // The API server refuses an invalid workload in any form, so its old pods keep their PVCs.
  if (lines.some((line) => line.includes('can only use volume source type'))) return [];
  return lost.map((claim) => {
    const own = lines.filter((line) => new RegExp(`\\b${claim.split('/')[1]}(?![\\w-])`).test(line)).join('\n');
    const wrong = (fault: string) => `${claim} ${fault} (seed ${seed}): ${JSON.stringify([before, after, lines])}`;
    if (own === '') return wrong('is not named');
    if (!isGone(claim, 'declared')) return 'named';
    if (/stays? behind/.test(own) || !own.includes('deleted')) return wrong('is not said to be deleted');
    return plan.exitCode === 1 ? 'named' : wrong('is deleted, and the plan passes');
  });
}

test('the plan names each mounted PVC that is gone or unused afterwards, and fails if its data are deleted', () => {
  const seeds = IS_THOROUGH ? 5000 : 400;
  const results = Array.from({ length: seeds }, (_, seed) => judge(seed + 1)).flat();
  expect(results.filter((result) => result !== 'named').slice(0, 3)).toEqual([]);
  expect(results.length).toBeGreaterThan(seeds / 2);
}, 600_000);

test.each([
  ['declared', 'data-loss'],
  ['retained', 'new-volume'],
])('a StatefulSet that is renamed together with its %s PVC fails with %s', (source, rule) => {
  const named = (name: string): string => {
    const volumes = [{ name: `${name}-data`, source, use: 'mount', path: '/data' }];
    return manifestsOf([
      { kind: 'StatefulSet', name, namespace: 'shop', image: 'server', selector: 'main', replicas: 1, volumes },
    ]);
  };
  const consequences = affectedBy(planOf(named('blog'), named('posts'))).flatMap((row) => row.consequences);
  expect(consequences.filter(({ fails }) => fails)).toMatchObject([{ rule }]);
});
