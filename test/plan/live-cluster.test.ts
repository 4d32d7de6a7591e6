/** Goal: objects are related across the units of a cluster, and each tool changes them by its own kind of apply. */
import type { Applier, Tool } from '../../src/manifest/applier';
import { allObjects } from '../../src/manifest/objects';
import { planOfUnits } from '../../src/plan';
import type { PlanUnit } from '../../src/plan/units/unit';
import { planText } from '../../src/report/plan/text';
import { changed, CLAIM, DEPLOYMENT, read, SET } from './manifests';
import { applierOf, type Manifest } from '../tools/versions';

const by = (tool: Tool, spec: Manifest = {}): Applier =>
  applierOf(tool, 'default', { objects: [], settings: { spec } });
const FLUX = by('Flux Kustomization');

function unit(before: string[], after: string[], applier = FLUX, later = applier): PlanUnit {
  const version = (objects: string[]) => read(objects.join('---\n'));
  return { before: { ...version(before), applier }, after: { ...version(after), applier: later } };
}

function answer(units: PlanUnit[], untouched: string[] = []): string {
  const others = untouched.flatMap((text) => allObjects(read(text).manifests));
  const plan = planOfUnits(units, { untouched: (kind) => others.filter((object) => object.kind === kind) });
  return planText(plan).replace(/\s+/g, ' ');
}

const CALM = /^(?!.*WARNING).*Exit 0/;
const withStrategy = (strategy: string) => changed(DEPLOYMENT, '{ type: Recreate }', strategy);
const ROLLING = withStrategy('{}');
const bumped = (text: string) => changed(text, '2.4.0', '2.4.1');
const ofClass = (name: string) => changed(CLAIM, 'spec: {', `spec: { storageClassName: "${name}",`);
const BLOCK =
  'apiVersion: storage.k8s.io/v1\nkind: StorageClass\nmetadata: { name: block }\nprovisioner: ebs.csi.aws.com\n';

describe('the kind of apply', () => {
  const TOOLS = [
    ['a Kustomization', FLUX, /^REJECTED.*rollingUpdate: Forbidden.*maxSurge: 0.*kubectl patch/],
    [
      'a Kustomization that forces',
      by('Flux Kustomization', { force: true }),
      /deletes it, and creates it again.*Exit 0/,
    ],
    ['Argo CD', by('Argo CD'), CALM],
    [
      'Argo CD on the server side',
      by('Argo CD', { syncPolicy: { syncOptions: ['ServerSideApply=true'] } }),
      /^REJECTED/,
    ],
    ['a release on the server side', by('Flux HelmRelease', { upgrade: { serverSideApply: 'enabled' } }), /^REJECTED/],
    ['a release on the client side', by('Flux HelmRelease', { install: { serverSideApply: false } }), CALM],
    ['a release on either side', by('Flux HelmRelease'), /^WARNING.*if Helm applies on the server side/],
  ] as const;

  test.each(TOOLS)('type: Recreate under %s', (_, applier, expected) => {
    expect(answer([unit([ROLLING], [DEPLOYMENT], applier)])).toMatch(expected);
  });

  test.each(TOOLS)('the advice for a claim of one node works under %s', (_, applier) => {
    const merge = (after: string) => answer([unit([CLAIM, ROLLING], [CLAIM, bumped(after)], applier)]);
    const [, advised] = /^WARNING.*write strategy: (\{.*\})/.exec(merge(ROLLING))!;
    expect(merge(withStrategy(advised))).toMatch(CALM);
  });

  test('a set that gets OnDelete is patched, and not deleted', () => {
    const text = answer([
      unit([SET], [changed(SET, 'replicas: 3', 'replicas: 3\n  updateStrategy: { type: OnDelete }')]),
    ]);
    expect(text).toMatch(/^REJECTED.*kubectl patch statefulset db/);
    expect(text).not.toContain('orphan');
  });

  test('a hook that the tool creates again counts in its new version', () => {
    const service =
      'apiVersion: v1\nkind: Service\nmetadata: { name: db }\nspec: { clusterIP: None, selector: { app: db } }\n';
    const hook = (script: string) => `apiVersion: batch/v1
kind: Job
metadata: { name: setup, annotations: { argocd.argoproj.io/hook: PreSync } }
spec: { template: { spec: { restartPolicy: Never, containers: [{ name: a, image: a, command: [sh, -c, "${script}"] }] } } }
`;
    const waiting = hook('until nc -z db-0.db 80; do sleep 1; done');
    expect(answer([unit([SET, service, hook('true')], [SET, service, waiting], by('Argo CD'))])).toMatch(
      /^WARNING.*waits for/,
    );
  });

  test('a variable may not be there twice on the server side', () => {
    const twice = changed(DEPLOYMENT, 'env: []', 'env: [{ name: A }, { name: A }]');
    expect(answer([unit([DEPLOYMENT], [twice])])).toMatch(/^REJECTED.*duplicate entries for key \[name="A"\]/);
  });

  test.each([
    ['disabled', /^REJECTED PersistentVolumeClaim.*remove upgrade.force/],
    ['auto', /^WARNING PersistentVolumeClaim/],
    ['enabled', CALM],
  ])('a new upgrade.force with serverSideApply: %s', (serverSideApply, expected) => {
    const forced = by('Flux HelmRelease', { upgrade: { serverSideApply, force: true } });
    expect(answer([unit([CLAIM], [CLAIM], by('Flux HelmRelease'), forced)])).toMatch(expected);
  });
});

describe('claims and classes of other units', () => {
  const rollout = unit([ROLLING], [bumped(ROLLING)]);
  const exporter = changed(DEPLOYMENT, 'metadata: { name: notes }', 'metadata: { name: exporter }');
  const grown = (claim: string) => unit([claim], [changed(claim, '5Gi', '6Gi')]);

  test('a rolling update may wait for the claim, unless that is in another cluster', () => {
    expect(answer([rollout], [CLAIM])).toMatch(/^WARNING.*may wait/);
    expect(answer([rollout, unit([CLAIM], [CLAIM])])).toMatch(/^WARNING.*may wait/);
    expect(
      answer([
        { ...rollout, cluster: 'a' },
        { ...unit([CLAIM], [CLAIM]), cluster: 'b' },
      ]),
    ).toMatch(CALM);
  });

  test('nothing is promised about a claim or a class that is not found', () => {
    const restarted = changed(ROLLING, 'metadata: { labels', 'metadata: { annotations: { a: b }, labels');
    expect(answer([unit([ROLLING], [restarted])])).toContain('Not known: whether the new pods');
    expect(answer([grown(CLAIM)])).not.toContain('is refused');
  });

  test('a second workload waits for a block volume, unless it follows the first', () => {
    const others = [DEPLOYMENT, ofClass('block'), BLOCK];
    const term = '{ topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: notes } } }';
    const affinity = `affinity: { podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [${term}] } }`;
    expect(answer([unit([], [exporter])], others)).toMatch(/^STUCK.*Deployment notes mounts notes/);
    expect(answer([unit([], [exporter])], [DEPLOYMENT, CLAIM])).toMatch(/^WARNING/);
    expect(answer([unit([], [changed(exporter, 'securityContext: {}', affinity)])], others)).toMatch(CALM);
    expect(answer([unit([DEPLOYMENT], [exporter])], others.slice(1))).toMatch(CALM);
  });

  test('a CronJob waits for the claim that a new Deployment takes', () => {
    const cronJob = `apiVersion: batch/v1
kind: CronJob
metadata: { name: import }
spec: { jobTemplate: { spec: { template: { spec: { volumes: [{ persistentVolumeClaim: { claimName: notes } }] } } } } }
`;
    expect(answer([unit([], [DEPLOYMENT])], [cronJob, ofClass('block'), BLOCK])).toMatch(
      /^WARNING.*give import a required/,
    );
  });

  test('a claim grows only if its class allows it', () => {
    expect(answer([grown(ofClass(''))])).toMatch(/^REJECTED/);
    expect(answer([grown(ofClass('block'))], [BLOCK])).toMatch(/^REJECTED/);
    expect(answer([grown(ofClass('block'))], [`${BLOCK}allowVolumeExpansion: true`])).toMatch(CALM);
  });

  test('the steps for a set grow no claim that its class forbids to', () => {
    const set = changed(SET, 'spec: { accessModes', 'spec: { storageClassName: block, accessModes');
    const larger = unit([set], [changed(set, '10Gi', '20Gi')]);
    expect(answer([larger])).toContain('patch pvc');
    expect(answer([larger], [BLOCK])).not.toContain('patch pvc');
  });

  test('a new claim of another unit is empty', () => {
    const moved = unit([DEPLOYMENT], [changed(DEPLOYMENT, 'claimName: notes', 'claimName: fast')]);
    expect(answer([moved, unit([CLAIM], [CLAIM, changed(CLAIM, 'notes', 'fast')])])).toMatch(/^BREAKS.*new PVC fast/);
  });
});

describe('Secrets', () => {
  const user = changed(
    DEPLOYMENT,
    'env: []',
    'env: [{ name: A, valueFrom: { secretKeyRef: { name: login, key: a } } }]',
  );
  const secret = 'apiVersion: v1\nkind: Secret\nmetadata: { name: login }\nstringData: { a: b }\n';
  const external = (target = '{}', key = 'a') => `apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata: { name: login }
spec: { target: ${target}, data: [{ secretKey: ${key} }] }
`;
  const role = `apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: maker }
rules: [{ apiGroups: [""], resources: [secrets], verbs: [patch], resourceNames: [made] }]
`;
  const release = `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: { name: notes }
spec: { values: { existingSecret: login } }
`;

  test.each([
    [
      'goes with its ExternalSecret',
      [unit([user, external()], [user])],
      [],
      /^BREAKS.*Secret login is deleted with it/,
    ],
    ['is needed in another unit', [unit([secret], [])], [user], /^BREAKS.*no pod of Deployment notes/],
    ['is named by a release that is not rendered', [unit([external()], [])], [release], /^WARNING.*HelmRelease notes/],
    ['loses a key in another unit', [unit([user], [user]), unit([external()], [external('{}', 'b')])], [], /no key a/],
    [
      'loses a key that an untouched unit names',
      [unit([secret], [changed(secret, '{ a:', '{ c:')])],
      [user],
      /^BREAKS.*a: no pod/,
    ],
    ['gets a further key', [unit([secret], [changed(secret, '{ a:', '{ c: d, a:')])], [user], CALM],
    ['is misspelt', [unit([user], [changed(user, 'login', 'logn')])], [secret], /^WARNING.*Secret logn/],
    ['is named by a Role', [unit([user], [changed(user, 'login', 'made'), role])], [secret], CALM],
    ['is new, and in no manifest', [unit([user], [changed(user, 'login', 'other')])], [], /^WARNING.*Secret other/],
    ['is in no manifest, and in use', [unit([DEPLOYMENT], [user])], [user.replaceAll('notes', 'wiki')], CALM],
    ['gets another name', [unit([external()], [external('{ name: other }')])], [user], /^BREAKS/],
    ['has no owner', [unit([external('{ creationPolicy: Orphan }')], [])], [user], CALM],
    ['gets another source', [unit([external()], [secret])], [user], CALM],
    ['goes with its user', [unit([external()], []), unit([user], [])], [], CALM],
  ])('one that %s', (_, units, untouched, expected) => {
    expect(answer(units, untouched)).toMatch(expected);
  });
});

test.each([
  [
    'LimitRange',
    'metadata: { name: a }\nspec: { limits: [{ type: Container, min: { memory: 64Mi } }] }',
    'resources: { requests: { memory: 16Mi } }',
  ],
  [
    'Namespace',
    'metadata: { name: default, labels: { pod-security.kubernetes.io/enforce: baseline } }',
    'securityContext: { privileged: true }',
  ],
])('a %s of another unit refuses new pods', (kind, fields, edit) => {
  const units = [unit([DEPLOYMENT], [changed(DEPLOYMENT, 'env: []', edit)])];
  expect(answer(units, [`apiVersion: v1\nkind: ${kind}\n${fields}`])).toMatch(/^BREAKS.*refuses every pod/);
  expect(answer(units)).toMatch(CALM);
});
