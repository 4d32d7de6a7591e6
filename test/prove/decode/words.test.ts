import * as labels from '../../../src/cluster/label';
import { modelOf } from '../../../src/cluster/model';
import * as problems from '../../../src/cluster/problem';
import { writeOf } from '../../../src/cluster/write';
import * as writes from '../../../src/cluster/write';
import { ACTORS, NOTHING_TO_DO, actionOf } from '../../../src/prove/timeline/actions';
import { commandOf, editAction, isFault } from '../../../src/prove/timeline/commands';
import { unhealthyEvent } from '../../../src/prove/timeline/event-texts';
import { imagesOf, namesOf } from '../../../src/prove/timeline/names';
import { rescaledEvent } from '../../../src/prove/timeline/node-event-texts';
import { admittedBy, subjectIn, web } from '../manifests';

/**
 * Goal: every step of the model has a text of its own, including steps that are added later.
 * Method: every label, edit and write that src/cluster exports.
 */
const subject = subjectIn(web());
const edits = Object.entries(problems).flatMap(([name, kind]) =>
  name.startsWith('EDIT_') && kind !== problems.EDIT_COMPLETE ? [{ name, kind: kind as problems.EditKind }] : [],
);
const problem = {
  ...subject.problem,
  nodes: true,
  placement: subject.placement,
  templates: 2,
  edits: edits.map(({ kind }) => ({ kind, argument: 1 })),
};
const scene = { subject, ...modelOf(problem), names: namesOf(subject, imagesOf(subject, 2, 0)) };

const CHOICES = [
  'COLLECTS_CLAIM',
  'COLLECTS_POD',
  'COLLECTS_SET',
  'LOOKS_AT_CLAIM',
  'SHOWS_CLAIM',
  'STATUS_CONFLICTS',
  'MISSES_REVISION',
  'POD_HAS_CHANGED',
];
const actors = Object.entries(labels).flatMap(([name, actor]) =>
  typeof actor === 'number' && !CHOICES.includes(name) ? [{ name, actor }] : [],
);

test('the number of actors and edits in these tests is as expected', () => {
  expect([actors.length, edits.length]).toEqual([29, 19]);
});

test.each(actors)('$name has the name of an actor and an action', ({ name, actor }) => {
  expect(ACTORS[actor]).toMatch(/^[a-z][a-z-]+$/);
  expect(
    actionOf(scene, labels.label(actor, 0, 1), [writeOf(writes.DELETE_POD, 0), writeOf(writes.CREATE_POD, 1)]),
  ).toMatch(name === 'CACHE' ? /^the controller sees www-web-0/ : /\w\w/);
});

test('a cache step names the pod, the claim or the set that it updates', () => {
  const seen = (object: number, choice: number) => actionOf(scene, labels.label(labels.CACHE, object, choice), []);
  expect([seen(0, 0), seen(0, labels.SHOWS_CLAIM), seen(problem.slots, 0)]).toEqual([
    'the controller sees web-0 as it is',
    'the controller sees www-web-0 as it is',
    'the controller sees the set as it is',
  ]);
});

test.each([labels.STATUS_CONFLICTS, labels.MISSES_REVISION, labels.POD_HAS_CHANGED + 1])(
  'a sync with stale caches names what it misses: %s',
  (choice) => {
    expect(actionOf(scene, labels.label(labels.CONTROLLER, 0, choice), [writeOf(writes.CREATE_POD, 1)])).toMatch(
      /^create web-1, \w+/,
    );
  },
);

test('each fault has an action', () => {
  const made = [writeOf(writes.DELETE_POD, 0), writeOf(writes.CREATE_POD, 1)];
  const actions = actors
    .filter(({ actor }) => ACTORS[actor] === 'fault')
    .map(({ actor }) => actionOf(scene, labels.label(actor, 0, 1), made));
  expect(actions).toEqual([
    'web-0 loses its readiness',
    'web-0 fails',
    'web-0 is deleted',
    'the controller stops after: delete web-0, create web-1',
    'node-0 does not answer any more',
    'the container of web-0 crashes',
    'the API server refuses to create web-1: delete web-0, create web-1',
  ]);
  expect(actionOf(scene, labels.label(labels.CONTROLLER, 0, 1), [writeOf(writes.UPDATE_STATUS, 0)])).toBe(
    'update status, which conflicts with a newer version',
  );
});

test('each choice of the garbage collector has its own action', () => {
  const choices = [labels.COLLECTS_CLAIM, labels.COLLECTS_POD, labels.COLLECTS_SET, labels.LOOKS_AT_CLAIM];
  const collected = choices.map((choice) => actionOf(scene, labels.label(labels.COLLECTOR, 1, choice), []));
  expect(collected).toEqual([
    'delete www-web-1: the owner is gone',
    'delete web-1: the owner is gone',
    'web is gone: nothing is left that it owns',
    'check the owner of www-web-1',
  ]);
});

test('every edit has a command of its own, or is a fault', () => {
  const commands = edits
    .filter((edit) => !isFault({ ...edit, argument: 1 }))
    .map(({ kind }) => commandOf(scene, { kind, argument: 1 }));
  expect(new Set(commands).size).toBe(edits.length - 2);
  for (const command of commands)
    expect(command).toMatch(/^kubectl (?:annotate|apply|create|delete|drain|patch|scale|set image|taint) /);
  expect(new Set(edits.map(({ kind }) => editAction(scene, { kind, argument: 1 }))).size).toBe(edits.length - 1);
});

test.each([
  [problems.EDIT_REPLICAS, 'scale to 1', 'scale statefulset/web --replicas=1'],
  [problems.EDIT_TEMPLATE, 'set the image to nginx:next', 'set image statefulset/web nginx=nginx:next'],
  [
    problems.EDIT_PARTITION,
    'set the partition to 1',
    'patch statefulset/web -p \'{"spec":{"updateStrategy":{"rollingUpdate":{"partition":1}}}}\'',
  ],
  [
    problems.EDIT_ON_DELETE,
    'set updateStrategy to OnDelete',
    'patch statefulset/web -p \'{"spec":{"updateStrategy":{"type":"OnDelete","rollingUpdate":null}}}\'',
  ],
  [
    problems.EDIT_WHEN_SCALED,
    'set whenScaled to Delete',
    'patch statefulset/web -p \'{"spec":{"persistentVolumeClaimRetentionPolicy":{"whenScaled":"Delete"}}}\'',
  ],
  [
    problems.EDIT_WHEN_DELETED,
    'set whenDeleted to Delete',
    'patch statefulset/web -p \'{"spec":{"persistentVolumeClaimRetentionPolicy":{"whenDeleted":"Delete"}}}\'',
  ],
  [problems.EDIT_TOGETHER, 'apply the changed manifest', 'apply -f web.yaml'],
  [problems.EDIT_DELETE_ALL_PODS, 'delete all pods', 'delete pods web-0 web-1 web-2'],
  [problems.EDIT_DELETE_SET, 'delete the set, and leave its pods', 'delete statefulset/web --cascade=orphan'],
  [problems.EDIT_CREATE_SET, 'create the set again', 'create -f web.yaml'],
  [problems.EDIT_DELETE_ANY_CLAIM, 'delete www-web-1', 'delete pvc www-web-1 --wait=false'],
  [problems.EDIT_DELETE_ANY_POD, 'delete web-1', 'delete pod web-1'],
  [problems.EDIT_FORCE_DELETE_ANY_POD, 'delete web-1 by force', 'delete pod web-1 --grace-period=0 --force'],
  [problems.EDIT_DELETE_LOST_NODE, 'delete node-1', 'delete node node-1'],
  [
    problems.EDIT_TAINT_LOST_NODE,
    'declare that nothing runs on node-1 any more',
    'taint nodes node-1 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute',
  ],
])('edit %i has the action "%s" and its kubectl command', (kind, action, command) => {
  expect([editAction(scene, { kind, argument: 1 }), commandOf(scene, { kind, argument: 1 })]).toEqual([
    action,
    `kubectl ${command}`,
  ]);
});

test.each([
  [problems.EDIT_DELETE_ANY_POD, 'delete web-2'],
  [problems.EDIT_FORCE_DELETE_ANY_POD, 'delete web-2 by force'],
  [problems.EDIT_DELETE_ANY_CLAIM, 'delete www-web-2'],
  [problems.EDIT_DRAIN_ANY_NODE, 'drain node-2'],
  [problems.EDIT_DELETE_LOST_NODE, 'delete node-2'],
  [problems.EDIT_TAINT_LOST_NODE, 'declare that nothing runs on node-2 any more'],
  [problems.EDIT_LOSE_ANY_NODE, 'node-2 does not answer any more'],
  [problems.EDIT_DELETE_POD, 'delete web-1'],
])('edit %i with a choice has the action "%s" for the chosen object', (kind, action) => {
  expect(
    actionOf(
      scene,
      labels.label(
        labels.USER,
        edits.findIndex((edit) => edit.kind === kind),
        2,
      ),
      [],
    ),
  ).toBe(action);
});

test.each([
  ['tcpSocket: {port: web}', 'dial tcp 10.244.0.4:8080: connect: connection refused'],
  ['httpGet: {port: web}', 'HTTP probe failed with statuscode: 503'],
  ['grpc: {port: 8080}', 'service unhealthy (responded with "NOT_SERVING")'],
  ['exec: {command: [check]}', ''],
])('the event of a failed readiness probe with %s', (probe, output) => {
  const text = web().replace(
    'readinessProbe: {tcpSocket: {port: 80}}',
    `ports: [{name: metrics, containerPort: 9090}, {name: web, containerPort: 8080}]\n        readinessProbe: {${probe}}`,
  );
  expect(unhealthyEvent(subjectIn(text), 'web-0', '10.244.0.4')).toEqual([
    { type: 'Warning', reason: 'Unhealthy', object: 'pod/web-0', message: `Readiness probe failed: ${output}` },
  ]);
});

test.each([
  ['', 'cpu resource utilization (percentage of request)'],
  [
    '{type: Resource, resource: {name: memory, target: {type: Utilization, averageUtilization: 80}}}',
    'memory resource utilization (percentage of request)',
  ],
  ['{type: Resource, resource: {name: memory, target: {type: AverageValue, averageValue: 1Gi}}}', 'memory resource'],
  [
    '{type: ContainerResource, containerResource: {name: cpu, container: db, target: {type: Utilization, averageUtilization: 80}}}',
    'cpu container resource utilization (percentage of request)',
  ],
  [
    '{type: Pods, pods: {metric: {name: queries}, target: {type: AverageValue, averageValue: 9}}}',
    'pods metric queries',
  ],
  [
    '{type: Object, object: {metric: {name: queries}, describedObject: {apiVersion: v1, kind: Service, name: web}, target: {type: Value, value: 9}}}',
    'Service metric queries',
  ],
  [
    '{type: Object, object: {metric: {name: queries}, describedObject: {apiVersion: v1, kind: Service, name: web}, target: {type: AverageValue, averageValue: 9}}}',
    'external metric queries(nil)',
  ],
  // The format in which Go prints these selectors.
  [
    '{type: External, external: {metric: {name: queue, selector: {matchLabels: {b: two, a: one}}}, target: {type: Value, value: 9}}}',
    'external metric queue(&LabelSelector{MatchLabels:map[string]string{a: one,b: two,},MatchExpressions:[]LabelSelectorRequirement{},})',
  ],
  [
    '{type: External, external: {metric: {name: queue, selector: {matchExpressions: [{key: k, operator: In, values: [one, two]}, {key: z, operator: Exists}]}}, target: {type: AverageValue, averageValue: 9}}}',
    'external metric queue(&LabelSelector{MatchLabels:map[string]string{},MatchExpressions:[]LabelSelectorRequirement{LabelSelectorRequirement{Key:k,Operator:In,Values:[one two],},LabelSelectorRequirement{Key:z,Operator:Exists,Values:[],},},})',
  ],
])('the event of an autoscaler with the metric "%s" names %s', (metric, named) => {
  const [autoscaler] = admittedBy(`{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: web},
    spec: {maxReplicas: 9, scaleTargetRef: {apiVersion: apps/v1, kind: StatefulSet, name: web}${metric === '' ? '' : `, metrics: [${metric}]`}}}`).autoscalers;
  expect([true, false].map((up) => rescaledEvent(autoscaler, 5, up).message)).toEqual([
    `New size: 5; reason: ${named} above target`,
    'New size: 5; reason: All metrics below target',
  ]);
});

test('commands about nodes have no namespace, and others have the namespace of the set', () => {
  const other = { ...scene, subject: { ...subject, namespace: 'shop' } };
  expect(commandOf(other, { kind: problems.EDIT_DRAIN_ANY_NODE, argument: 1 })).toBe(
    'kubectl drain node-1 --ignore-daemonsets --delete-emptydir-data',
  );
  expect(commandOf(other, { kind: problems.EDIT_FORCE_DELETE_ANY_POD, argument: 1 })).toBe(
    'kubectl delete pod web-1 --grace-period=0 --force -n shop',
  );
});

const NEVER_IN_REPLAYS = ['DELETE_REVISION', 'RELEASE_POD', 'UPDATE_POD', 'ADOPT_REVISION'];
/** Only the names of writes begin with a verb: write.ts also exports answers, events and results. */
const isWrite = (name: string): boolean =>
  /^(ADOPT|CREATE|DELETE|RELEASE|UPDATE)_|^CLAIM_IS_BEING_DELETED$/.test(name) && !NEVER_IN_REPLAYS.includes(name);
test.each(
  Object.entries(writes).flatMap(([name, kind]) => (typeof kind === 'number' && isWrite(name) ? [{ name, kind }] : [])),
)('the write $name has an action', ({ kind }) => {
  expect(actionOf(scene, labels.label(labels.CONTROLLER, 0, 0), [writeOf(kind, 1)])).not.toBe(NOTHING_TO_DO);
});

test.each([
  ['the image that it rolls out', 2, 0, ['nginx:1.27.3', 'nginx:9']],
  ['the broken one, if it rolls out no other', 2, 0b10, ['nginx:1.27.3', 'nginx:9']],
  ['the fixed one', 3, 0b10, ['nginx:1.27.3', 'nginx:broken', 'nginx:9']],
])('the option --image of a scenario replaces %s', (_, templates, broken, images) => {
  const of = { ...subject, image: 'nginx:1.27.3' };
  expect(imagesOf(of, templates, broken, 'nginx:9')).toEqual(images);
});
