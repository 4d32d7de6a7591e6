import * as f from '../../../src/cluster/fields';
import {
  EDIT_DELETE_SET,
  EDIT_DRAIN_ANY_NODE,
  NAMES_NEVER,
  NAMES_WHEN_READY,
  READY_MAJORITY,
  READY_ORDINAL_0,
  READY_PEERS,
  READY_PREDECESSOR,
  SEVERAL_BUDGETS,
} from '../../../src/cluster/problem';
import type { Problem } from '../../../src/cluster/problem';
import { fieldOf } from '../../../src/cluster/row';
import { clusterOf } from '../../../src/environment';
import { kubernetesOf } from '../../../src/environment/kubernetes';
import { readClusterProfile } from '../../../src/environment/profile';
import { imagesOf, namesOf } from '../../../src/prove/timeline/names';
import { troublesOf } from '../../../src/prove/timeline/troubles';
import { subjectOf } from '../../../src/subject';
import { admittedBy, profile, web } from '../manifests';
import { type Values, runningOn, stateWith } from '../state';

/** Goal: a stuck set is reported with the reason and the commands to type. Method: a running set with each pod on a node of its own, and one problem. */

const CLUSTER = profile(
  'nodes: [{name: a}, {name: b}, {name: c}, {name: d, taints: [{key: gpu, effect: NoSchedule}]}]\nstorageClasses: []',
).cluster;
const read = readClusterProfile(CLUSTER);
if (!('profile' in read)) throw new Error(JSON.stringify(read));
const manifests = admittedBy(web());
const subject = subjectOf(manifests.statefulSets[0], kubernetesOf({}), manifests, clusterOf(read.profile, manifests));

/** This problem models every field that a test changes. */
const PROBLEM: Problem = {
  ...subject.problem,
  settled: false,
  nodes: true,
  nodeFaults: true,
  placement: { ...subject.placement, binding: 1, places: [0b1111] },
  templates: 2,
  brokenTemplates: 0b10,
  edits: [EDIT_DELETE_SET, EDIT_DRAIN_ANY_NODE].map((kind) => ({ kind, argument: 0 })),
};
const RUNNING: Values = [...runningOn(1), ...[0, 1, 2].map((i) => [f.attached(i), i + 1] as const)];

function troubles(values: Values, change: Partial<Problem> = {}, crash?: string) {
  const { model, row } = stateWith({ ...PROBLEM, ...change }, [...RUNNING, ...values]);
  const scene = {
    subject,
    ...model,
    names: namesOf(subject, imagesOf(subject, 2, 0b10)),
    ...(crash === undefined ? {} : { crash }),
  };
  return troublesOf(scene, (field) => fieldOf(model.layout, row, 0, field), row);
}

const STARTS: Values = [
  [f.phase(2), f.SCHEDULED],
  [f.ready(2), 0],
];
const BROKEN: Values = [...STARTS, [f.revision(2), 1]];
const PENDING: Values = [
  [f.phase(2), f.PENDING],
  [f.ready(2), 0],
  [f.node(2), 0],
  [f.attached(2), 0],
];
const SILENT: Values = [0, 1, 2].map((node) => [f.nodeState(node), f.NODE_UNREACHABLE]);

test.each<[string, Values]>([
  ['it meets its spec', []],
  [
    'the set is deleted',
    [
      [f.SET_GONE, 1],
      [f.ready(1), 0],
    ],
  ],
  [
    'a pod has failed, because the controller replaces it',
    [
      [f.phase(1), f.FAILED],
      [f.ready(1), 0],
    ],
  ],
])('nothing is reported if %s', (_, values) => {
  expect(troubles(values)).toEqual([]);
});

const DESCRIBE = 'kubectl describe pod web-2';
test.each<[string, Values, string[], string | undefined]>([
  [
    'is on c, which does not answer',
    [[f.nodeState(2), f.NODE_SILENT]],
    ['kubectl describe node c'],
    'kubectl taint nodes c node.kubernetes.io/out-of-service=nodeshutdown:NoExecute  # once the machine is off for certain',
  ],
  ['cannot pull nginx:broken', [...BROKEN, [f.TEMPLATE, 1]], [DESCRIBE], undefined],
  [
    'cannot pull nginx:broken, which is not wanted any more: the controller waits for it before it replaces it',
    BROKEN,
    [DESCRIBE],
    'kubectl delete pod web-2',
  ],
  [
    'waits for its volume, which a still has',
    [...STARTS, [f.attached(2), 1]],
    [DESCRIBE, 'kubectl get volumeattachments'],
    undefined,
  ],
  ['runs and is not ready', [[f.ready(2), 0]], [DESCRIBE, 'kubectl logs web-2'], undefined],
  [
    "cannot be evicted from c, and the drain does not end: Cannot evict pod as it would violate the pod's disruption budget.",
    [[f.DRAINING, 3]],
    ['kubectl describe pdb', 'kubectl get pods -o wide'],
    undefined,
  ],
])('the report if web-2 %s', (problem, values, look, fix) => {
  expect(troubles(values)).toEqual([
    { object: 'pod/web-2', problem: `web-2 ${problem}`, look, ...(fix === undefined ? {} : { fix }) },
  ]);
});

test('a crashing container is reported with its output, and several budgets with their own reason', () => {
  expect(troubles([...BROKEN, [f.TEMPLATE, 1]], {}, 'no such file').map(({ problem }) => problem)).toEqual([
    'web-2 crashes with nginx:broken: no such file',
  ]);
  expect(troubles([[f.DRAINING, 3]], { budget: SEVERAL_BUDGETS })[0].problem).toContain(
    'the drain does not end: This pod has more than one PodDisruptionBudget',
  );
});

test.each<[string, Partial<Problem>, Values]>([
  ['it needs web-0', { readiness: READY_ORDINAL_0 }, [[f.ready(0), 0]]],
  ['it needs web-0, whose name does not resolve', { readiness: READY_ORDINAL_0, names: NAMES_NEVER }, []],
  ['it needs web-1', { readiness: READY_PREDECESSOR }, [[f.ready(1), 0]]],
  ['it needs web-1, whose name does not resolve', { readiness: READY_PREDECESSOR, names: NAMES_NEVER }, []],
  [
    'it needs a majority of the 3 replicas',
    { readiness: READY_MAJORITY },
    [
      [f.phase(0), f.ABSENT],
      [f.phase(1), f.ABSENT],
    ],
  ],
  [
    'it needs a majority of the 3 replicas, whose names do not resolve while they are not ready',
    { readiness: READY_MAJORITY, names: NAMES_WHEN_READY },
    [
      [f.ready(0), 0],
      [f.ready(1), 0],
    ],
  ],
  [
    'it needs a majority of the 3 replicas, whose names do not resolve',
    { readiness: READY_MAJORITY, names: NAMES_NEVER },
    [],
  ],
  [
    'it needs the peers of its last run',
    { readiness: READY_PEERS },
    [
      [f.peersOfLastRun(2), 0b11],
      [f.phase(0), f.ABSENT],
    ],
  ],
  [
    'it needs the peers of its last run, whose names do not resolve',
    { readiness: READY_PEERS, names: NAMES_NEVER },
    [[f.peersOfLastRun(2), 0b11]],
  ],
])('the report about a pod that runs and is not ready: %s', (needed, change, values) => {
  expect(troubles([...values, [f.ready(2), 0]], change).at(-1)!.problem).toBe(`web-2 runs and is not ready: ${needed}`);
});

test('a pending pod is reported with its claim, or with the reason of each node', () => {
  expect(troubles([...PENDING, [f.claim(2), f.CLAIM_PENDING]])).toEqual([
    {
      object: 'persistentvolumeclaim/www-web-2',
      problem: 'www-web-2 is Pending: there is no StorageClass standard',
      look: ['kubectl describe pvc www-web-2', 'kubectl get storageclass'],
    },
  ]);
  expect(troubles([...PENDING, ...SILENT, ...[0, 1].map((i) => [f.phase(i), f.ABSENT] as const)])).toEqual([
    {
      object: 'pod/web-2',
      problem:
        'web-2 is Pending, as no node takes it: a, b, c (tainted node.kubernetes.io/unreachable, which the pod does not tolerate), d (tainted gpu, which the pod does not tolerate)',
      look: [DESCRIBE, 'kubectl describe nodes'],
    },
  ]);
});

test('missing pods are reported only if nothing else is wrong, and only if they are wanted', () => {
  const missing: Values = [[f.phase(1), f.ABSENT]];
  expect(troubles(missing)).toEqual([
    {
      object: 'statefulset/web',
      problem: 'web-1 is missing, without an event, until the set is touched or resynced (12 to 24 hours)',
      look: ['kubectl get statefulset,pods,pvc'],
      fix: 'kubectl annotate statefulset/web --overwrite touched="$(date)"',
    },
  ]);
  expect(troubles([...missing, [f.ready(0), 0]]).map(({ object }) => object)).toEqual(['pod/web-0']);
  expect(troubles([[f.phase(2), f.ABSENT]], { slots: 3, replicas: 2 })).toEqual([]);
});
