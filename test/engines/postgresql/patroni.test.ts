import { join } from 'node:path';
import { spawnSync } from 'node:child_process';
import { Size, Testing, Yaml } from 'cdk8s';
import { frozenObjects } from '../../released/frozen';
import { Credentials, Engine, PostgresqlOptions, StatefulDatabase, StatefulDatabaseProps } from '../../../src';
import * as kplus from '../../../src/constructs/kplus';
import { prove } from '../../../src/prove';
import { planOf } from '../../plan/manifests';
import { read } from '../../prove/manifests';

/** The manifests of `failover`. failover.suite.ts runs them. */
const FAILOVER = { failover: {} };
const OFFICIAL = 'docker.io/library/postgres:17-trixie';
const OWN_IMAGE = { failover: { image: 'example.com/patroni:17' } };

function synth(options: Partial<PostgresqlOptions> = FAILOVER, props: Partial<StatefulDatabaseProps> = {}): any[] {
  const chart = Testing.chart();
  const engine = Engine.postgresql({ version: '17', ...options });
  new StatefulDatabase(chart, 'orders', {
    engine,
    replicas: 3,
    storage: Size.gibibytes(10),
    credentials: Credentials.fromSecretName('passwords'),
    ...props,
  });
  return Testing.synth(chart);
}
const find = (objects: any[], kind: string, name = 'orders') =>
  objects.find((each) => each.kind === kind && each.metadata.name === name);
const yaml = (objects: any[]): string => Yaml.stringify(...objects);

test('the set keeps its claims, its selector and its data folder', () => {
  const [without, with_] = [synth({}), synth()].map((objects) => {
    const { selector, serviceName, volumeClaimTemplates, template } = find(objects, 'StatefulSet').spec;
    return {
      selector,
      serviceName,
      volumeClaimTemplates,
      data: template.spec.containers[0].env.find(({ name }: any) => name === 'PGDATA'),
    };
  });
  expect(with_).toEqual(without);
});

test('a pod of a fixed primary finds its files if the ConfigMap changes before it stops, and refuses to start again', () => {
  const [without, with_] = [frozenObjects(join(__dirname, 'testdata/released-1.7.0.yaml.gz')), synth()].map(
    (objects) => find(objects, 'ConfigMap', 'orders-configuration').data,
  );
  expect(Object.keys(without).filter((name) => !(name in with_))).toEqual(['take-over.sh']);
  const { status, stderr } = spawnSync('sh', ['-c', with_['start.sh']], { encoding: 'utf8' });
  expect([status, stderr]).toEqual([1, expect.stringContaining('Take the steps of plan, or revert')]);
});

test('another number of servers restarts none, and gives the new pods their rights', () => {
  const [three, five] = [3, 5].map((replicas) => synth(FAILOVER, { replicas }));
  expect(find(five, 'StatefulSet').spec.template).toEqual(find(three, 'StatefulSet').spec.template);
  expect(find(five, 'Role').rules).toContainEqual(
    expect.objectContaining({ verbs: ['patch'], resourceNames: [0, 1, 2, 3, 4].map((n) => `orders-${n}`) }),
  );
});

test('without servers, the Role still names its pods: an empty list would allow all', () =>
  expect(
    find(synth(FAILOVER, { replicas: 0 }), 'Role').rules.filter(
      ({ resourceNames }: any) => resourceNames?.length === 0,
    ),
  ).toEqual([]));

test("the user's ServiceAccount gets the rights", () => {
  const objects = synth(FAILOVER, {
    serviceAccount: kplus.ServiceAccount.fromServiceAccountName(Testing.chart(), 'own', 'own'),
  });
  expect(find(objects, 'ServiceAccount')).toBeUndefined();
  expect(find(objects, 'RoleBinding').subjects).toEqual([{ kind: 'ServiceAccount', name: 'own' }]);
  expect(find(objects, 'StatefulSet').spec.template.spec).toMatchObject({
    serviceAccountName: 'own',
    automountServiceAccountToken: true,
  });
});

test.each(['postgres:17', 'docker.io/library/postgres:17-trixie', ''])('the image %j is refused', (image) =>
  expect(() => synth({ failover: { image } })).toThrow('the official image has no Patroni'),
);

test.each([
  [{}, ['docker.io/percona/percona-distribution-postgresql:17.12.1-4', OFFICIAL, OFFICIAL]],
  [{ patroniImage: 'mirror' }, ['mirror', OFFICIAL, OFFICIAL]],
  [{ image: 'own' }, ['own', 'own']],
])('failover %j has the images %j', (failover, images) => {
  const { initContainers, containers } = find(synth({ failover }), 'StatefulSet').spec.template.spec;
  expect([...initContainers, ...containers].map(({ image }) => image)).toEqual(images);
});

test('both images are refused', () =>
  expect(() => synth({ failover: { image: 'own', patroniImage: 'mirror' } })).toThrow('Leave one of them out'));

test.each([
  [FAILOVER, true],
  [{ ...FAILOVER, version: '16' }, false],
  [OWN_IMAGE, false],
  [{ ...OWN_IMAGE, parameters: { wal_level: 'logical', sync_replication_slots: 'on' } }, true],
])('with logical replication and %j, standbys copy logical slots: %s', (options, syncsSlots) => {
  const { spec } = find(synth({ parameters: { wal_level: 'logical' }, ...options }), 'StatefulSet').spec.template;
  const { value } = spec.initContainers.at(-1).env.find(({ name }: any) => name === 'SETTINGS');
  expect(JSON.parse(value).postgresql.parameters.sync_replication_slots === 'on').toBe(syncsSlots);
});

test('a parameter that Patroni sets is refused', () =>
  expect(() => synth({ ...FAILOVER, parameters: { synchronous_standby_names: '*' } })).toThrow(
    'Leave synchronous_standby_names out',
  ));

test('it is proved', () => expect(prove(read(yaml(synth()))).exitCode).toBe(0));

describe('plan', () => {
  const consequences = (old: any[], written: any[]) => planOf(yaml(old), yaml(written)).sets[0].consequences;
  const commands = (found: ReturnType<typeof consequences>) =>
    found
      .flatMap(({ details }) => details.flatMap((each) => each.commands ?? []))
      .filter((line) => line.startsWith('kubectl'));
  const [STANDALONE, ONE] = [{ standalone: true }, { replicas: 1 }];
  const STOP = ['statefulset orders --cascade=orphan', 'pod orders-0'].map((what) => `kubectl delete ${what}`);

  test.each([
    ['refused', {}],
    ['accepted', { podManagementPolicy: kplus.PodManagementPolicy.PARALLEL }],
  ])('stops all servers before failover is added, if the update is %s', (_, props) => {
    const found = consequences(synth(STANDALONE, { ...ONE, ...props }), synth(FAILOVER, ONE));
    expect(found).toContainEqual(expect.objectContaining({ rule: 'failover', fails: true }));
    expect(found.map(({ rule }) => rule)).not.toContain('rollout');
    expect(commands(found)).toEqual(STOP);
  });

  test('has no commands that remove failover', () => {
    const found = consequences(synth(FAILOVER, ONE), synth(STANDALONE, ONE));
    expect(found).toContainEqual(expect.objectContaining({ rule: 'failover', fails: true }));
    expect(commands(found)).toEqual([]);
  });

  test.each([
    ['from an image of the user', OWN_IMAGE, FAILOVER, {}],
    ['to a certificate', FAILOVER, FAILOVER, { tlsSecretName: 'certificate' }],
    ['to the image of PostGIS', FAILOVER, FAILOVER, { image: 'postgis/postgis:17-3.6' }],
    [
      'to another source of Patroni',
      FAILOVER,
      { failover: { patroniImage: 'percona/percona-distribution-postgresql:18.4-1' } },
      {},
    ],
    ['to an upgrade', FAILOVER, { ...FAILOVER, version: '18', upgradeFrom: { version: '17' } }, {}],
  ])('rolls %s', (_, before, after, props) => {
    const found = consequences(synth(before, { tls: !('tlsSecretName' in props) }), synth(after, props));
    expect(found).not.toEqual([]);
    expect(found.filter(({ fails }) => fails)).toEqual([]);
  });

  test('stops a new version without upgradeFrom', () => {
    const found = consequences(synth(), synth({ ...FAILOVER, version: '18' })).filter(({ fails }) => fails);
    expect(JSON.stringify(found)).toContain("add upgradeFrom: { version: '17' }");
  });

  test('rolls a new image, and warns that its tag shows no C library', () =>
    expect(
      consequences(synth(), synth({ failover: { image: 'example.com/patroni:17.1' } })).map(({ rule }) => rule),
    ).toEqual(['collation', 'platform', 'rollout']));
});
