import { SET, changed, planOf, read, setPlanOf } from './manifests';
import { planOfUnits } from '../../src/plan';

test('a new image replaces the pods from the highest ordinal down', () => {
  const plan = setPlanOf(SET, changed(SET, 'server:1.0', 'server:1.1'));
  expect(plan).toMatchObject({
    accepted: true,
    rollout: true,
    deleted: ['db-2', 'db-1', 'db-0'],
    created: ['db-2', 'db-1', 'db-0'],
    end: 'settled',
  });
  expect(plan.revisions?.current).toBe(plan.revisions?.update);
});

test.each([
  ['nothing', 'image:', 'image:'],
  ['a comment', 'replicas: 3', 'replicas: 3 # all of them'],
  ['a default that is written out', '          image:', '          imagePullPolicy: IfNotPresent\n          image:'],
  ['an equal quantity', 'cpu: "1"', 'cpu: 1000m'],
])('%s restarts no pod', (_, from, to) => {
  const plan = setPlanOf(SET, changed(SET, from, to));
  expect(plan).toMatchObject({ accepted: true, rollout: false, deleted: [], created: [], generation: 1 });
});

test.each([
  ['an equal quantity of another format', 'memory: 64Mi', 'memory: 67108864'],
  ['an empty security context', '          image:', '          securityContext: {}\n          image:'],
  ['a label', 'labels: { app: db }', 'labels: { app: db, version: "2" }'],
])('%s restarts all pods', (_, from, to) => {
  expect(setPlanOf(SET, changed(SET, from, to))).toMatchObject({ rollout: true, deleted: ['db-2', 'db-1', 'db-0'] });
});

test('a manifest without replicas scales the set down to one pod', () => {
  expect(setPlanOf(SET, changed(SET, '  replicas: 3\n', ''))).toMatchObject({
    rollout: false,
    deleted: ['db-2', 'db-1'],
    claims: { created: [], deleted: [], left: ['data-db-1', 'data-db-2'] },
  });
});

test('a refused set keeps all its pods, whatever else changes', () => {
  const written = changed(changed(SET, 'serviceName: db', 'serviceName: other'), 'server:1.0', 'server:1.1');
  expect(setPlanOf(SET, written)).toMatchObject({ accepted: false, outcome: 'refused', rollout: false, deleted: [] });
});

test('if the first ordinal moves up, the new pod is created before the first one is deleted', () => {
  const moved = changed(SET, 'replicas: 3', 'replicas: 3\n  ordinals: { start: 1 }');
  expect(setPlanOf(SET, moved)).toMatchObject({ rollout: false, created: ['db-3'], deleted: ['db-0'] });
});

test('a scale-down deletes claims if the same change sets whenScaled: Delete', () => {
  const policy = 'replicas: 1\n  persistentVolumeClaimRetentionPolicy: { whenScaled: Delete }';
  const plan = setPlanOf(SET, changed(SET, 'replicas: 3', policy));
  expect(plan.claims).toEqual({ created: [], deleted: ['data-db-1', 'data-db-2'], left: [] });
});

test('output of kubectl get has the last applied manifest, so fields changed by hand stay', () => {
  const applied = JSON.stringify({ apiVersion: 'apps/v1', kind: 'StatefulSet', spec: { minReadySeconds: 5 } });
  const live = changed(SET, 'metadata: { name: db }', `metadata: { name: db, annotations: { ${KEY}: '${applied}' } }`);
  // minReadySeconds was applied and is removed. revisionHistoryLimit was set by hand and stays.
  const byHand = changed(live, 'replicas: 3', 'replicas: 3\n  minReadySeconds: 5\n  revisionHistoryLimit: 3');
  expect(setPlanOf(byHand, SET).changes).toContain('minReadySeconds 5 -> none');
  expect(setPlanOf(byHand, SET).changes).not.toContain('revisionHistoryLimit');
});

const KEY = 'kubectl.kubernetes.io/last-applied-configuration';

test('objects of a removed API version: old ones exist, and new ones are refused', () => {
  const beta = changed(SET, 'apps/v1', 'apps/v1beta1');
  const updated = (text: string): string => changed(text, 'server:1.0', 'server:1.1');
  expect(setPlanOf(beta, updated(SET))).toMatchObject({ accepted: true, rollout: true });
  expect(setPlanOf(beta, updated(beta))).toMatchObject({ accepted: true, rollout: true });
  expect(setPlanOf(SET, updated(beta))).toMatchObject({
    accepted: false,
    errors: [{ message: 'no matches for kind "StatefulSet" in version "apps/v1beta1"' }],
  });
});

test('an object that is too large for the annotation of kubectl apply is refused, unless it is applied on the server', () => {
  const config = (size: number, annotations = '{}') =>
    `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: big, annotations: ${annotations}}\ndata: {a: "${'x'.repeat(size)}"}\n`;
  const outcome = (old: string, written: string) => planOf(old, written).objects.map((each) => each.outcome);
  const serverSide = '{argocd.argoproj.io/sync-options: ServerSideApply=true}';
  expect(outcome(config(10), config(262_200))).toEqual(['refused']);
  expect(outcome(config(10), config(261_900))).toEqual(['configured']);
  expect(outcome(config(10), config(262_200, serverSide))).toEqual(['configured']);
  // The old one was not applied with kubectl apply either.
  expect(outcome(config(262_200), config(262_201))).toEqual(['configured']);

  // The generator of an ApplicationSet may name the unit, which then has no known tool.
  const beside = (option: string) =>
    planOfUnits([{ before: read(config(10)), after: read(config(262_200)) }], {
      untouched: (kind) =>
        read(`apiVersion: argoproj.io/v1alpha1\nkind: ApplicationSet\nmetadata: {name: all}
spec: {template: {spec: {syncPolicy: {syncOptions: [${option}]}}}}`).manifests.others.filter(
          (each) => each.kind === kind,
        ),
    }).objects.map((each) => each.outcome);
  expect(beside('ServerSideApply=true')).toEqual(['configured']);
  expect(beside('CreateNamespace=true')).toEqual(['refused']);
});

test('a container without a name is refused in the words of kubectl', () => {
  const nameless = changed(SET, '- name: server\n          image', '- image');
  const { errors } = setPlanOf(SET, nameless);
  expect(errors.map(({ message }) => message)).toEqual([
    'map: map[env:[map[name:MODE value:fast]] image:example.com/server:1.0 resources:map[requests:map[cpu:1 memory:64Mi]] ' +
      'volumeMounts:[map[mountPath:/data name:data]]] does not contain declared merge key: name',
  ]);
});

test('an old object that no API server can have accepted does not exist', () => {
  expect(setPlanOf(changed(SET, 'name: server', 'name: {app: server}'), SET).created).toEqual(['db-0', 'db-1', 'db-2']);
});

test.each([
  ['  volumeClaimTemplates: []\n', '[]'],
  ['', 'null'],
])('the removal of claim templates is refused with the message of the API server: %j', (written, printed) => {
  const without = SET.slice(0, SET.indexOf('  volumeClaimTemplates')) + written;
  const { errors } = setPlanOf(
    SET,
    changed(without, 'volumeMounts: [{ name: data, mountPath: /data }]', 'volumeMounts: []'),
    { kubernetes: '1.37' },
  );
  expect(errors).toContainEqual(
    expect.objectContaining({
      field: 'spec.volumeClaimTemplates',
      message: `Invalid value: ${printed}: field is immutable`,
    }),
  );
});

test.each([
  ['scaled', (many: string) => [SET, many]],
  ['removed', (many: string) => [many, '']],
  ['refused', (many: string) => [many, changed(many, '10Gi', '20Gi')]],
])('a %s set with two billion replicas is left out', (_, sides) => {
  const [old, written] = sides(changed(SET, 'replicas: 3', 'replicas: 2000000000'));
  expect(planOf(old, written)).toMatchObject({
    sets: [],
    diagnostics: [{ message: 'StatefulSet db is not checked: it has 2,000,000,000 replicas' }],
    exitCode: 3,
  });
});
