/** Goal: the expressions of the policies decide as the model and the manual say, and a bug in them fails this file. */
import { Admission, type Request } from './admission';
import { guarded, sharedPolicies } from './program';
import { GUARD_RELEASES, ownPolicies, releasedGuards } from './releases';
import { forEachState, guardedProblem, ORDINALS, scaleTo, UPDATE } from './scale-downs';
import * as f from '../../src/cluster/fields';
import { isHeldByGuard } from '../../src/cluster/order-guard';
import { get } from '../../src/cluster/row';
import { changed } from '../plan/manifests';

const APPLICATION = guarded('shop');
const SHARED = sharedPolicies();
const [SET, MARKER] = ['StatefulSet', 'ServiceAccount'].map((wanted) =>
  APPLICATION.find(({ kind }) => kind === wanted),
);
const CONTROLLER = 'system:serviceaccount:kube-system:statefulset-controller';
const RELEASED = { 'cdk8s-stateful/may-be-deleted': 'true' };

const withMetadata = (object: any, metadata: object): any => ({
  ...object,
  metadata: { ...object.metadata, ...metadata },
});
const annotated = (object: any, annotations: object): any =>
  withMetadata(object, { annotations: { ...object.metadata.annotations, ...annotations } });

/** A StatefulSet of three available pods at the start of an update. The API server leaves out a count of zero. */
const setWith = (status: object = {}, spec: object = {}): any => ({
  ...withMetadata(SET, { uid: 'set', generation: 2, resourceVersion: '7' }),
  spec: { ...SET.spec, updateStrategy: { type: 'RollingUpdate' }, ...spec },
  status: { observedGeneration: 2, replicas: 3, availableReplicas: 3, updateRevision: 'new', ...status },
});

const podWith = (ordinal: number, metadata: object = {}, ...conditions: object[]): any => ({
  kind: 'Pod',
  metadata: {
    name: `db-${ordinal}`,
    namespace: 'shop',
    labels: {
      ...SET.spec.template.metadata.labels,
      'statefulset.kubernetes.io/pod-name': `db-${ordinal}`,
      'controller-revision-hash': 'old',
    },
    ownerReferences: [{ kind: 'StatefulSet', name: 'db', uid: 'set' }],
    ...metadata,
  },
  status: { phase: 'Running', conditions: conditions.length > 0 ? conditions : [{ type: 'Ready', status: 'True' }] },
});

const deletion = (resource: string, oldObject: any, more: Partial<Request> = {}): Request => ({
  operation: 'DELETE',
  resource,
  oldObject,
  ...more,
});
const byController = (pod: any): Request => deletion('pods', pod, { username: CONTROLLER });
const update = (resource: string, oldObject: any, object: any): Request => ({
  operation: 'UPDATE',
  resource,
  oldObject,
  object,
});

interface Case {
  readonly name: string;
  readonly request: Request;
  readonly cache: readonly any[];
  readonly answer: 'allowed' | 'refused' | 'warned';
}

/** Each deletion of a ready pod that the controller can try in the model, with the status that counts that state. */
function casesOfModel(minor: number, isOutdated: boolean): Case[] {
  const cases = new Map<string, Case>();
  for (const operation of [
    UPDATE,
    scaleTo(0),
    { ...scaleTo(1), faults: 2 },
    scaleTo(2),
    { ...scaleTo(3), parallel: false },
  ]) {
    const problem = guardedProblem(minor, isOutdated, operation);
    forEachState(problem, () => {
      const replicas = get(f.REPLICAS);
      const existing = ORDINALS.filter((i) => get(f.phase(i)) !== f.ABSENT);
      const isOld = (i: number): boolean => get(f.revision(i)) !== get(f.TEMPLATE);
      const status = {
        replicas: existing.length,
        availableReplicas: existing.filter((i) => get(f.available(i)) && !get(f.deleting(i))).length || undefined,
        updatedReplicas: existing.filter((i) => !isOld(i) && !get(f.deleting(i))).length || undefined,
      };
      const spec = { replicas, podManagementPolicy: problem.parallel ? 'Parallel' : 'OrderedReady' };
      for (const i of existing.filter((each) => get(f.ready(each)) && !get(f.deleting(each)))) {
        // The controller goes down from the top, so it reaches no pod of a gap while the counts hide that gap.
        const isHidden = existing.length === Math.max(replicas, i + 1) && existing.at(-1)! >= existing.length;
        if ((i < replicas && !isOld(i)) || isHidden) continue;
        const answer = isHeldByGuard(i) ? 'refused' : 'allowed';
        const name = `db-${i} with ${JSON.stringify({ spec, status })} is ${answer}`;
        if (!cases.has(name))
          cases.set(name, { name, request: byController(podWith(i)), cache: [setWith(status, spec)], answer });
      }
    });
  }
  return [...cases.values()];
}

const ONE_DOWN = setWith({ availableReplicas: 2 });
const TERMINATING = podWith(0, { deletionTimestamp: '2027-01-01T00:00:00Z' });
const LIVE_MARKER = withMetadata(MARKER, { uid: 'marker' });
const claim = (name: string, annotations: object = {}): Request =>
  deletion('persistentvolumeclaims', { metadata: { name, namespace: 'shop', uid: name, annotations } });
const NAMESPACE = deletion('namespaces', { metadata: { name: 'shop', uid: 'namespace' } });
const OTHER_ACCOUNT = { metadata: { name: 'api', namespace: 'shop', uid: 'api' } };
const listing = (claims: string, more: object = {}): any =>
  annotated(LIVE_MARKER, { 'cdk8s-stateful/protected-pvcs': claims, ...more });
const markerEdit = (object: any, oldObject: any = LIVE_MARKER): Request => update('serviceaccounts', oldObject, object);
const UNLISTING = { 'cdk8s-stateful/may-be-unlisted': 'data-db-*' };
const CHECKED = annotated(setWith(), { 'cdk8s-stateful/check': 'order-guard' });

const casesFrom = (rows: readonly (readonly [Case['answer'], string, Request, any[]])[]): Case[] =>
  rows.map(([answer, name, request, cache]) => ({ answer, name, request, cache }));

/** What the manual promises beyond the model, with the policies of each release. */
const PROMISED = casesFrom([
  ['refused', 'a status of an earlier spec', byController(podWith(2)), [setWith({ observedGeneration: 1 })]],
  [
    'refused',
    'the shared user of the controllers',
    deletion('pods', podWith(2), { username: 'system:kube-controller-manager' }),
    [ONE_DOWN],
  ],
  [
    'refused',
    'a copy that gives no reason for the deletion',
    byController(podWith(2)),
    [setWith({ updateRevision: 'old' })],
  ],
  ['allowed', 'a deletion by hand', deletion('pods', podWith(2)), [ONE_DOWN]],
  [
    'allowed',
    'the garbage collector',
    { ...byController(podWith(2)), options: { propagationPolicy: 'Background' } },
    [ONE_DOWN],
  ],
  ['allowed', 'an unready pod', byController(podWith(2, {}, { type: 'Ready', status: 'False' })), [ONE_DOWN]],
  [
    'allowed',
    'an eviction for a taint',
    byController(
      podWith(
        2,
        {},
        { type: 'Ready', status: 'True' },
        { type: 'DisruptionTarget', status: 'True', reason: 'DeletionByTaintManager' },
      ),
    ),
    [ONE_DOWN],
  ],
  ['allowed', 'a StatefulSet without the label', byController(podWith(2)), [withMetadata(ONE_DOWN, { labels: {} })]],
  [
    'allowed',
    'the pod of another StatefulSet',
    byController(podWith(2, { ownerReferences: [{ kind: 'StatefulSet', name: 'other', uid: 'other' }] })),
    [ONE_DOWN],
  ],
  [
    'allowed',
    'the highest pod above a first ordinal',
    byController(podWith(7)),
    [setWith({}, { replicas: 2, ordinals: { start: 5 } })],
  ],
  [
    'refused',
    'a status that hides a terminating pod',
    update('statefulsets/status', setWith({ observedGeneration: 1 }), setWith({ updatedReplicas: 3 })),
    [TERMINATING],
  ],
  ['allowed', 'a status that shows that pod', update('statefulsets/status', setWith(), ONE_DOWN), [TERMINATING]],
  ['allowed', 'a status of running pods', update('statefulsets/status', ONE_DOWN, setWith()), [podWith(0)]],
  ['allowed', 'an update of the StatefulSet', update('statefulsets', setWith(), setWith()), [setWith()]],
  ['refused', 'a listed PVC', claim('data-db-12'), [LIVE_MARKER]],
  ['refused', 'the namespace', NAMESPACE, [LIVE_MARKER]],
  ['refused', 'the marker', deletion('serviceaccounts', LIVE_MARKER), [LIVE_MARKER]],
  ['allowed', 'the PVC of another StatefulSet', claim('data-db-other-0'), [LIVE_MARKER]],
  ['allowed', 'a released PVC', claim('data-db-0', RELEASED), [LIVE_MARKER]],
  ['allowed', 'the namespace of a released marker', NAMESPACE, [annotated(LIVE_MARKER, RELEASED)]],
  [
    'allowed',
    'a marker whose release is not in the cache',
    deletion('serviceaccounts', annotated(LIVE_MARKER, RELEASED)),
    [LIVE_MARKER],
  ],
  ['allowed', 'another ServiceAccount', deletion('serviceaccounts', OTHER_ACCOUNT), [LIVE_MARKER]],
  ['allowed', 'an update of another ServiceAccount', markerEdit(OTHER_ACCOUNT, OTHER_ACCOUNT), [LIVE_MARKER]],
  ['allowed', 'a longer list', markerEdit(listing('logs-db-* data-db-*')), [LIVE_MARKER]],
  ['allowed', 'the release of the marker', markerEdit(annotated(LIVE_MARKER, RELEASED)), [LIVE_MARKER]],
]);

const EARLIER_SET = withMetadata(ONE_DOWN, { uid: 'earlier' });

/** A scale-down from four pods to three, whose status newly counts three available pods while db-3 is in the cache. */
const afterScaleDown = (counts: object): [Request, any[]] => [
  update('statefulsets/status', setWith({ replicas: 4, availableReplicas: 4 }), setWith(counts)),
  [podWith(3, { deletionTimestamp: '2027-01-01T00:00:00Z' })],
];
const IN_UPDATE = { currentRevision: 'old' };
const AT_REST = { currentRevision: 'new' };

const SINCE_1_7 = casesFrom([
  ['refused', 'a surplus pod for a missing pod, in an update', ...afterScaleDown({ ...IN_UPDATE, currentReplicas: 2 })],
  [
    'refused',
    'a surplus pod for a missing pod, with one revision',
    ...afterScaleDown({ ...AT_REST, currentReplicas: 2, updatedReplicas: 2 }),
  ],
  [
    'allowed',
    'a surplus pod that is gone, in an update',
    ...afterScaleDown({ ...IN_UPDATE, currentReplicas: 2, updatedReplicas: 1 }),
  ],
  [
    'allowed',
    'a surplus pod that is gone, with one revision',
    ...afterScaleDown({ ...AT_REST, currentReplicas: 3, updatedReplicas: 3 }),
  ],
  ['refused', 'a list with a renamed PVC', markerEdit(listing('store-db-*')), [LIVE_MARKER]],
  [
    'refused',
    'a marker without annotations',
    markerEdit(withMetadata(LIVE_MARKER, { annotations: undefined })),
    [LIVE_MARKER],
  ],
  [
    'refused',
    'a marker without its label',
    markerEdit(withMetadata(LIVE_MARKER, { labels: undefined })),
    [LIVE_MARKER],
  ],
  [
    'refused',
    'a list without another entry than the released one',
    markerEdit(listing('', UNLISTING), listing('data-db-* notes')),
    [LIVE_MARKER],
  ],
  ['allowed', 'an entry that the update releases', markerEdit(listing('store-db-*', UNLISTING)), [LIVE_MARKER]],
  [
    'allowed',
    'an entry that was released',
    markerEdit(listing('store-db-*'), annotated(LIVE_MARKER, UNLISTING)),
    [LIVE_MARKER],
  ],
  ['allowed', 'an update of a StatefulSet that the cache lacks', update('statefulsets', setWith(), setWith()), []],
  ['allowed', 'a rollout beside the copy of an earlier StatefulSet', byController(podWith(2)), [EARLIER_SET]],
  ['warned', 'an update beside that copy', update('statefulsets', setWith(), setWith()), [EARLIER_SET]],
  ['warned', 'the check', update('statefulsets', setWith(), CHECKED), [setWith()]],
  [
    'allowed',
    'the check beside a stopped cache',
    update('statefulsets', setWith(), CHECKED),
    [withMetadata(setWith(), { resourceVersion: '6' })],
  ],
]);

/** The same in a scale-down from five pods, where the status allows only the deletion of a surplus pod. */
const surplusCase = (minor: number): Case => ({
  name: 'a surplus pod for a missing pod, above another surplus pod',
  request: update(
    'statefulsets/status',
    setWith({ replicas: 5, availableReplicas: 5 }),
    setWith({ replicas: 4, availableReplicas: 4, updatedReplicas: 3 }),
  ),
  cache: [podWith(4, { deletionTimestamp: '2027-01-01T00:00:00Z' })],
  answer: minor >= 38 ? 'allowed' : 'refused',
});

function wrongAnswers(objects: readonly any[], minor: number, cases: readonly Case[]): string[] {
  const admission = new Admission(objects, minor);
  return cases.flatMap(({ name, request, cache, answer }) => {
    const { refusals, warnings } = admission.answer(request, cache);
    const given = refusals.length > 0 ? 'refused' : warnings.length > 0 ? 'warned' : 'allowed';
    return given === answer ? [] : `${name}: ${given}`;
  });
}

/** The last version that creates pods before it scales down, and the first that does not. */
const MINORS = [37, 38];
const PRESENT = new Map(
  MINORS.map((minor) => [minor, [...casesOfModel(minor, false), ...PROMISED, ...SINCE_1_7, surplusCase(minor)]]),
);

describe.each(MINORS)('on 1.%d', (minor) => {
  test.each([
    ['GuardPolicies', SHARED],
    ['the policies of one StatefulSet', ownPolicies('shop')],
    ['those policies without a namespace', ownPolicies()],
  ])('%s answer as the model and the manual do', (_, objects) => {
    expect(PRESENT.get(minor)!.length).toBeGreaterThan(PROMISED.length + SINCE_1_7.length + 50);
    expect(wrongAnswers(objects, minor, PRESENT.get(minor)!)).toEqual([]);
  });

  test.each(GUARD_RELEASES)('the policies of %s guard the present StatefulSet and marker', (release) => {
    const cases = [...casesOfModel(minor, release === '1.6.0'), ...PROMISED];
    expect(wrongAnswers(releasedGuards(release, 'shared'), minor, cases)).toEqual([]);
  });
});

test.each(GUARD_RELEASES)(
  'the present policies protect the PVCs of a marker of %s, and allow its update',
  (release) => {
    const marker = withMetadata(
      releasedGuards(release, 'installed').find(({ metadata }) => metadata.name === MARKER.metadata.name),
      { uid: 'marker' },
    );
    const cases = casesFrom([
      ['refused', 'a PVC', claim('data-db-0'), [marker]],
      ['allowed', 'the update', markerEdit(LIVE_MARKER, marker), [marker]],
    ]);
    expect(wrongAnswers(SHARED, 34, cases)).toEqual([]);
  },
);

test.each([
  ['availableReplicas.orValue(0) == params.status.replicas', 'availableReplicas.orValue(0) <= params.status.replicas'],
  ['observedGeneration.orValue(0) == params.metadata', 'observedGeneration.orValue(0) <= params.metadata'],
  ['params.status.replicas == (variables.isCondemned', 'params.status.replicas >= (variables.isCondemned'],
  ['variables.slot >= params.spec.replicas', 'variables.slot > params.spec.replicas'],
  ['params.spec.replicas == 0 ||', ''],
  ['.orValue(0) <= variables.slot', '.orValue(0) < variables.slot'],
  ["02')) == 0", "02')) <= 0"],
  ["02')) == 0", "02')) > 0"],
  ["podManagementPolicy == 'Parallel'", "podManagementPolicy != ''"],
  ['>= object.status.replicas && (', '>= 0 && ('],
  ['object.status.replicas > object.spec.replicas', 'object.status.replicas >= object.spec.replicas'],
  [
    'object.status.replicas == object.status.?updatedReplicas',
    'object.status.replicas >= object.status.?updatedReplicas',
  ],
  ['? 0 : object.status.?currentReplicas.orValue(0)', '? 0 : 0'],
  ['!variables.isListed', 'true'],
  ['variables.unlisted.size() == 0', 'variables.unlisted.size() >= 0'],
  ['{"apiGroups":[""],"apiVersions":["v1"],"operations":["UPDATE"]', '{"operations":["CREATE"]'],
  ['"validationActions":["Warn"]', '"validationActions":["Deny"]'],
])('a policy in which %s became %s gives a wrong answer', (from, to) => {
  const mutant = JSON.parse(changed(JSON.stringify(SHARED), from, to));
  expect(MINORS.flatMap((minor) => wrongAnswers(mutant, minor, PRESENT.get(minor)!))).not.toEqual([]);
});
