import * as f from '../../../src/cluster/fields';
import * as l from '../../../src/cluster/label';
import type { Problem } from '../../../src/cluster/problem';
import { fieldOf } from '../../../src/cluster/row';
import {
  CLAIM_IS_BEING_DELETED,
  CREATE_CLAIM,
  CREATE_POD,
  DELETE_POD,
  UPDATE_STATUS,
  writeOf,
} from '../../../src/cluster/write';
import { eventsOf } from '../../../src/prove/timeline/events';
import { imagesOf, namesOf } from '../../../src/prove/timeline/names';
import { subjectIn, web } from '../manifests';
import { type Values, runningOn, stateWith } from '../state';

/** Goal: a step has exactly the events that `kubectl get events` would show. Method: single steps of a set with each pod on a node of its own. */

const AUTOSCALER = `---
{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: web}, spec: {maxReplicas: 9, scaleTargetRef: {apiVersion: apps/v1, kind: StatefulSet, name: web}}}
`;
const LOGS =
  '  - metadata: {name: logs}\n    spec: {accessModes: [ReadWriteOnce], storageClassName: standard, resources: {requests: {storage: 1Gi}}}\n';
const subject = subjectIn(web().trimEnd() + `\n${LOGS}`);
const scaled = subjectIn(web() + AUTOSCALER);

interface Step {
  readonly before?: Values;
  readonly after?: Values;
  readonly made?: readonly number[];
  readonly of?: typeof subject;
  readonly change?: Partial<Problem>;
  readonly crash?: string;
}

function events(
  label: number,
  { before = [], after = [], made = [], of = subject, change = {}, crash }: Step = {},
): string[] {
  const broken = { templates: 2, brokenTemplates: 0b10 };
  const problem: Problem = {
    ...of.problem,
    ...broken,
    settled: false,
    nodes: true,
    nodeFaults: true,
    placement: of.placement,
    ...change,
  };
  const attached = [0, 1, 2].map((i) => [f.attached(i), i + 1] as const);
  const state = (values: Values) => {
    const { model, row } = stateWith(problem, [...runningOn(problem.claims), ...attached, ...values]);
    return { model, fields: (field: number) => fieldOf(model.layout, row, 0, field) };
  };
  const [first, last] = [state(before), state([...before, ...after])];
  const scene = {
    subject: of,
    ...last.model,
    names: namesOf(of, imagesOf(of, 2, 0b10)),
    ...(crash === undefined ? {} : { crash }),
  };
  return eventsOf(scene, {
    label,
    made,
    before: first.fields,
    after: last.fields,
    addressOf: (slot) => `10.244.0.${slot}`,
  }).map(({ type, reason, object, message }) => `${type} ${reason} ${object}: ${message}`);
}

const sync = l.label(l.CONTROLLER, 0, 0);
const refused = (write: number) => l.label(l.FAULT_REFUSED, 0, write);
const schedule = l.label(l.SCHEDULER, 2, 3);
const start = l.label(l.KUBELET_START, 2, 0);
const PENDING: Values = [
  [f.phase(2), f.PENDING],
  [f.ready(2), 0],
  [f.node(2), 0],
  [f.attached(2), 0],
];
const SCHEDULED: Values = [
  [f.phase(2), f.SCHEDULED],
  [f.ready(2), 0],
];
const PLACED: Values = [
  [f.phase(2), f.SCHEDULED],
  [f.node(2), 3],
];

const STARTS_ON_NEW_NODE: Step = {
  before: [...SCHEDULED, [f.attached(2), 0]],
  after: [
    [f.phase(2), f.RUNNING],
    [f.attached(2), 3],
  ],
};

const WITH_CLAIMS = [
  'Normal SuccessfulCreate statefulset/web: create Claim www-web-1 Pod web-1 in StatefulSet web success',
  'Normal SuccessfulCreate statefulset/web: create Claim logs-web-1 Pod web-1 in StatefulSet web success',
];
const ASSIGNED = 'Normal Scheduled pod/web-2: Successfully assigned default/web-2 to node-2';
const STARTED = [
  'Normal Created pod/web-2: Created container: nginx',
  'Normal Started pod/web-2: Started container nginx',
];
const heldEvent = (volume: string) =>
  `Warning FailedAttachVolume pod/web-2: Multi-Attach error for volume "${volume}" Volume is already exclusively attached to one node and can't be attached to another`;

test.each<[string, number, Step, string[]]>([
  [
    'creates claims and a pod, deletes a pod, and updates the status',
    sync,
    { made: [writeOf(CREATE_CLAIM, 1), writeOf(CREATE_POD, 1), writeOf(DELETE_POD, 2), writeOf(UPDATE_STATUS, 0)] },
    [
      ...WITH_CLAIMS,
      'Normal SuccessfulCreate statefulset/web: create Pod web-1 in StatefulSet web successful',
      'Normal SuccessfulDelete statefulset/web: delete Pod web-2 in StatefulSet web successful',
    ],
  ],
  [
    'cannot create a pod, because the API server rejects it',
    refused(1),
    { made: [writeOf(CREATE_CLAIM, 1), writeOf(CREATE_POD, 1)] },
    [
      ...WITH_CLAIMS,
      'Warning FailedCreate statefulset/web: create Pod web-1 in StatefulSet web failed error: Internal error occurred',
    ],
  ],
  [
    'cannot create the PVCs of a pod, because the API server rejects them',
    refused(0),
    { made: [writeOf(CREATE_CLAIM, 1)] },
    [
      'Warning FailedCreate statefulset/web: create Claim www-web-1 for Pod web-1 in StatefulSet web failed error: Internal error occurred',
      'Warning FailedCreate statefulset/web: create Claim logs-web-1 for Pod web-1 in StatefulSet web failed error: Internal error occurred',
      'Warning FailedCreate statefulset/web: create Pod web-1 in StatefulSet web failed error: ' +
        '[failed to create PVC www-web-1: Internal error occurred, failed to create PVC logs-web-1: Internal error occurred]',
    ],
  ],
  [
    'cannot create a pod whose claims are being deleted',
    sync,
    { made: [writeOf(CLAIM_IS_BEING_DELETED, 1)] },
    [
      'Warning FailedCreate statefulset/web: create Pod web-1 in StatefulSet web failed error: [pvc www-web-1 is being deleted, pvc logs-web-1 is being deleted]',
    ],
  ],
  [
    'deletes a running pod',
    sync,
    { after: [[f.deleting(1), 1]] },
    ['Normal Killing pod/web-1: Stopping container nginx'],
  ],
  [
    'deletes a pod on a node that does not answer',
    sync,
    { before: [[f.nodeState(1), f.NODE_SILENT]], after: [[f.deleting(1), 1]] },
    [],
  ],
  ['deletes a pod that has not started', sync, { before: SCHEDULED, after: [[f.deleting(2), 1]] }, []],
])('the events when the controller %s', (_, label, step, expected) => {
  expect(events(label, step)).toEqual(expected);
});

test.each<[string, number, Step, string[]]>([
  ['is scheduled', schedule, { before: PENDING, after: PLACED }, [ASSIGNED]],
  [
    'is scheduled while its earlier process has the volumes on another node',
    schedule,
    { before: [...PENDING, [f.attached(2), 1], [f.leftover(2), 0b001]], after: PLACED },
    [ASSIGNED, heldEvent('pvc-www-web-2'), heldEvent('pvc-logs-web-2')],
  ],
  [
    'is scheduled while a lost node has the volumes',
    schedule,
    { before: [...PENDING, [f.attached(2), 1], [f.nodeState(0), f.NODE_UNREACHABLE]], after: PLACED },
    [ASSIGNED, heldEvent('pvc-www-web-2'), heldEvent('pvc-logs-web-2')],
  ],
  [
    'is scheduled while another node is detaching the volumes',
    schedule,
    { before: [...PENDING, [f.attached(2), 1], [f.leftover(2), 0b010]], after: PLACED },
    [ASSIGNED],
  ],
  [
    'starts on a new node',
    start,
    STARTS_ON_NEW_NODE,
    [
      ...['www', 'logs'].map(
        (claim) =>
          `Normal SuccessfulAttachVolume pod/web-2: AttachVolume.Attach succeeded for volume "pvc-${claim}-web-2" `,
      ),
      ...STARTED,
    ],
  ],
  ['starts on the node that has its volumes', start, { before: SCHEDULED, after: [[f.phase(2), f.RUNNING]] }, STARTED],
  ['becomes ready', l.label(l.KUBELET_READY, 2, 0), { before: [[f.ready(2), 0]], after: [[f.ready(2), 1]] }, []],
  ['crashes and starts again', l.label(l.FAULT_CRASHED, 2, 0), { after: [[f.ready(2), 0]] }, STARTED],
  [
    'fails its readiness probe',
    l.label(l.FAULT_UNREADY, 2, 0),
    { after: [[f.ready(2), 0]] },
    ['Warning Unhealthy pod/web-2: Readiness probe failed: dial tcp 10.244.0.2:80: connect: connection refused'],
  ],
  [
    'is scheduled with an image that cannot be pulled',
    schedule,
    { before: [...PENDING, [f.revision(2), 1]], after: PLACED },
    [ASSIGNED, 'Warning Failed pod/web-2: Error: ErrImagePull'],
  ],
  [
    'is scheduled with an image that crashes',
    schedule,
    { before: [...PENDING, [f.revision(2), 1]], after: PLACED, crash: 'no such file' },
    [ASSIGNED, ...STARTED],
  ],
  [
    'is evicted from a lost node',
    l.label(l.TAINT_EVICTION, 2, 2),
    { before: [[f.nodeState(2), f.NODE_UNREACHABLE]], after: [[f.deleting(2), 1]] },
    ['Normal TaintManagerEviction pod/web-2: Marking for deletion Pod default/web-2'],
  ],
])('the events when a pod %s', (_, label, step, expected) => {
  expect(events(label, step)).toEqual(expected);
});

test.each<[string, Values]>([
  ['a pod that is already stopping', [[f.deleting(2), 1]]],
  ['a pending pod with an image that cannot be pulled', [...PENDING, [f.revision(2), 1]]],
  ['a scheduled pod with an image that cannot be pulled', [...SCHEDULED, [f.revision(2), 1]]],
])('a step of another pod has no events about %s', (_, before) => {
  expect(
    events(l.label(l.KUBELET_READY, 1, 0), { before: [...before, [f.ready(1), 0]], after: [[f.ready(1), 1]] }),
  ).toEqual([]);
});

test('static volumes have no attach events, because their names are unknown', () => {
  const change = { placement: { ...subject.placement, staticVolumes: true } };
  expect(
    events(schedule, { before: [...PENDING, [f.attached(2), 1], [f.leftover(2), 0b001]], after: PLACED, change }),
  ).toEqual([ASSIGNED]);
  expect(events(start, { ...STARTS_ON_NEW_NODE, change })).toEqual(STARTED);
});

test('a lost node has an event, and so has each of its pods that was ready', () => {
  const both: Values = [
    [f.node(2), 2],
    [f.ready(2), 0],
  ];
  expect(
    events(l.label(l.NODE_LIFECYCLE, 1, 0), {
      before: both,
      after: [
        [f.ready(1), 0],
        [f.nodeState(1), f.NODE_UNREACHABLE],
      ],
    }),
  ).toEqual([
    'Normal NodeNotReady node/node-1: Node node-1 status is now: NodeNotReady',
    'Warning NodeNotReady pod/web-1: Node is not ready',
  ]);
});

test('an autoscaler has an event with the reason for scaling up or down', () => {
  const scale = (replicas: number, of = scaled) => events(l.label(l.AUTOSCALER, replicas, 0), { of });
  expect(scale(5)).toEqual([
    'Normal SuccessfulRescale horizontalpodautoscaler/web: New size: 5; reason: cpu resource utilization (percentage of request) above target',
  ]);
  expect(scale(2)).toEqual([
    'Normal SuccessfulRescale horizontalpodautoscaler/web: New size: 2; reason: All metrics below target',
  ]);
  expect(scale(2, subject)).toEqual([]);
});
