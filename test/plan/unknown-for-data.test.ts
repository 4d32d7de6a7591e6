import { SET, changed, planOf, setPlanOf } from './manifests';
import { PLAIN } from '../../src/report/format/palette';
import { planSummary } from '../../src/report/plan/summary';
import { randomFrom } from '../cluster/problems';

type Edit = readonly [from: string, to: string];
const edited = (text: string, edits: readonly Edit[]): string =>
  edits.reduce((all, [from, to]) => changed(all, from, to), text);
const summaryOf = (old: string, written: string): string => planSummary(planOf(old, written), PLAIN).join(' ');
const inPod = (field: string): Edit => ['      containers:', `      ${field}\n      containers:`];
const inContainer = (field: string): Edit => ['          env:', `          ${field}\n          env:`];

const ONE = changed(SET, 'replicas: 3', 'replicas: 1');
const HARMLESS: readonly Edit[] = [
  ['64Mi', '128Mi'],
  inPod('priorityClassName: high'),
  inContainer('readinessProbe: {tcpSocket: {port: 80}}'),
];
const UNKNOWN: readonly Edit[] = [
  ['server:1.0', 'server:2.0'],
  ['value: fast', 'value: slow'],
  ['mountPath: /data', 'mountPath: /data, subPath: a'],
  inContainer('args: [--wipe]'),
  inPod('securityContext: {runAsUser: 7}'),
  inPod('initContainers: [{name: a, image: "a:1", volumeMounts: [{name: data, mountPath: /d}]}]'),
];

/** Goal: one change with an unknown effect is named, whatever harmless changes come with it. */
test.each(Array.from({ length: 12 }, (_, seed) => seed))('the effect on data, with changes %i', (seed) => {
  const next = randomFrom(Math.imul(seed + 1, 2654435761));
  const harmless = HARMLESS.filter((_, index) => index === seed % HARMLESS.length || next(2) === 0);
  expect(summaryOf(ONE, edited(ONE, harmless))).not.toContain('the effect on the data');
  const summary = summaryOf(ONE, edited(ONE, [...harmless, UNKNOWN[seed % UNKNOWN.length]]));
  expect(summary).toContain('Not known: the effect on the data of db');
});

const server = (image: string, folder: string): string =>
  edited(ONE, [
    ['example.com/server:1.0', image],
    ['/data', folder],
  ]);
const [MYSQL, POSTGRES] = [server('mysql:8.4.1', '/var/lib/mysql'), server('postgres:18.1', '/var/lib/postgresql')];

test('a version that the rules for upgrades cover has a known effect', () => {
  expect(summaryOf(POSTGRES, changed(POSTGRES, '18.1', '18.2'))).not.toContain('the effect on the data');
});

test('a restart of a database without a volume loses its data', () => {
  const old = edited(MYSQL.split('  volumeClaimTemplates')[0], [inPod('volumes: [{name: data, emptyDir: {}}]')]);
  for (const each of [
    old,
    edited(old, [
      ['StatefulSet', 'Deployment'],
      ['  serviceName: db\n', ''],
    ]),
  ]) {
    const written = changed(each, '64Mi', '128Mi');
    expect(JSON.stringify(planOf(each, written))).toContain('the data of each pod are lost when it is replaced');
    expect(summaryOf(each, written)).toContain('1 database may lose data');
  }
});

test('RabbitMQ in a Deployment finds its data only with a fixed host name', () => {
  const old = edited(server('rabbitmq:4.1.3', '/var/lib/rabbitmq').split('  volumeClaimTemplates')[0], [
    ['StatefulSet', 'Deployment'],
    ['  serviceName: db\n', ''],
    inPod('volumes: [{name: data, persistentVolumeClaim: {claimName: a}}]'),
  ]);
  const isLost = (text: string): boolean =>
    JSON.stringify(planOf(text, changed(text, '64Mi', '128Mi'))).includes('starts with an empty one');
  expect([isLost(old), isLost(edited(old, [inPod('hostname: mq')]))]).toEqual([true, false]);
});

test('Redis forgets its snapshot when the append-only file is turned on, and keeps less when it is turned off', () => {
  const off = server('redis:7.4.1', '/data');
  const on = edited(off, [inContainer('args: [--appendonly, "yes"]')]);
  const rules = [planOf(off, on), planOf(on, off)].map((plan) =>
    plan.sets[0].consequences.flatMap(({ rule, fails }) => (fails ? rule : [])),
  );
  expect(rules).toEqual([['engine-setting'], ['parameters']]);
});

const CHOWN = inPod(
  'initContainers: [{name: a, image: "a:1", securityContext: {runAsUser: 0}, volumeMounts: [{name: data, mountPath: /d}]}]',
);
const as = (context: string): Edit => inPod(`securityContext: {${context}}`);

test.each<[string, string, Edit[], boolean]>([
  ['another user', MYSQL, [as('runAsUser: 1000')], true],
  ['the user of the image', MYSQL, [as('runAsUser: 999')], false],
  ['another user with an fsGroup', MYSQL, [as('runAsUser: 1000, fsGroup: 1000')], false],
  ['another user after chown', MYSQL, [as('runAsUser: 1000'), CHOWN], false],
  [
    'another user of PostgreSQL, which has to own its directory',
    POSTGRES,
    [as('runAsUser: 1000, fsGroup: 1000')],
    true,
  ],
  [
    'another user of MongoDB, which has to own its files',
    server('mongo:8.0.4', '/data/db'),
    [as('runAsUser: 1000, fsGroup: 1000')],
    true,
  ],
  [
    'an fsGroup without the entry point',
    edited(POSTGRES, [inContainer('command: [postgres]')]),
    [as('fsGroup: 999')],
    true,
  ],
])('file-owner: %s', (_, old, edits, breaks) => {
  expect(setPlanOf(old, edited(old, edits)).consequences.some(({ rule }) => rule === 'file-owner')).toBe(breaks);
});

const claim = (fields: string): string =>
  `apiVersion: v1\nkind: PersistentVolumeClaim\nmetadata: {name: a}\nspec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, ${fields}}`;
const NULL = 'storageClassName: null';

test.each([
  [NULL, NULL, 'refused'],
  ['', NULL, 'refused'],
  [NULL, '', 'refused'],
  [NULL, 'storageClassName: standard', 'configured'],
  ['', '', 'unchanged'],
  [`${NULL}, volumeName: disk`, `${NULL}, volumeName: disk`, 'unchanged'],
])('a claim with {%s}, applied with {%s}, is %s', (old, written, outcome) => {
  const [plan] = planOf(claim(old), claim(written)).objects;
  expect(plan.outcome).toBe(outcome);
  expect(plan.instead?.[0].includes('write the class that kubectl get pvc a shows') ?? false).toBe(
    outcome === 'refused',
  );
});

test('an old Deployment with a map as the name of a volume has a plan', () => {
  const withVolume = (volumeName: string): string => `apiVersion: apps/v1
kind: Deployment
metadata: {name: shop}
spec:
  selector: {matchLabels: {app: shop}}
  template:
    metadata: {labels: {app: shop}}
    spec:
      containers: [{name: shop, image: shop:1}]
      volumes: [{name: ${volumeName}, persistentVolumeClaim: {claimName: files}}]
`;
  expect(planOf(withVolume('{a: b}'), withVolume('data')).objects).toMatchObject([{ outcome: 'created' }]);
});
