/** Goal: the defaults for the images, the zones and the updates of servers have their effects. */
import { Chart, Cron, Size, Testing } from 'cdk8s';
import { Topology } from 'cdk8s-plus-28';
import { Backups, Bucket, Engine, StatefulDatabase, StatefulDatabaseProps, Zones } from '../../src';
import { allContainers, podSpec } from '../../src/manifest/workloads';
import { ENGINES } from '../engines';
import { variantsOf } from '../engines/shared/variants';

type Props = Partial<StatefulDatabaseProps>;

function synthesize(props: Props): any[] {
  const chart = new Chart(Testing.app(), 'chart', { namespace: 'shop' });
  const engine = Engine.postgresql({ version: '17' });
  const usual = { engine, replicas: 3, storage: Size.gibibytes(10), clients: [] };
  new StatefulDatabase(chart, 'db', { ...usual, ...props });
  return Testing.synth(chart);
}

const specOf = (props: Props): any => synthesize(props).find(({ kind }) => kind === 'StatefulSet').spec;
const imagesOf = (objects: any[]): string[] =>
  [...new Set(objects.flatMap((object) => allContainers(podSpec(object)).map(({ image }) => image!)))].sort();

describe('images', () => {
  const backups = Backups.toBucket(Bucket.s3({ name: 'backups', region: 'eu-central-1', secretName: 'key' }), {
    verify: { schedule: Cron.weekly() },
  });
  /** The rule of containers/image, which CRI-O uses: the part before the first slash has a dot or a colon. */
  const isShort = (image: string): boolean => !/^[^/]*[.:][^/]*\//.test(image);
  const OF_THE_APPLICATION = /^(shop|api):/;

  test.each(ENGINES.map((descriptor) => [descriptor.name, descriptor] as const))(
    'of %s have their registry, in each mode and with all features',
    (_, descriptor) => {
      const images = imagesOf(variantsOf(descriptor).flatMap(({ objects }) => objects)).filter(
        (image) => !OF_THE_APPLICATION.test(image),
      );
      expect(images).not.toEqual([]);
      expect(images.filter(isShort)).toEqual([]);
    },
  );

  test('of an upgrade with continuous backups and zones', () => {
    const engine = Engine.postgresql({ version: '18', upgradeFrom: { version: '17' } });
    const props = { engine, backups, zones: Zones.fromNode() };
    expect(imagesOf(synthesize(props))).toEqual([
      'docker.io/curlimages/curl:8.23.0',
      'docker.io/library/haproxy:3.2',
      'docker.io/library/postgres:17-trixie',
      'docker.io/library/postgres:18-trixie',
      'docker.io/percona/percona-distribution-postgresql:17.12.1-4',
    ]);
  });

  test('of dumps in a bucket', () => {
    expect(imagesOf(synthesize({ engine: Engine.mongodb({ version: '8.0' }), backups }))).toContain(
      'docker.io/rclone/rclone:1.76.1',
    );
  });

  test('that the program names stay as they are written', () => {
    const objects = synthesize({
      engine: Engine.postgresql({ version: '17', failover: { patroniImage: 'our/patroni:4' } }),
      image: 'postgres:17-bookworm',
      accounts: { image: 'curlimages/curl:8.20.0', opensslImage: 'our/openssl:3' },
      zones: Zones.fromNode({ image: 'curlimages/curl:8.16.0' }),
    });
    expect(imagesOf(objects)).toEqual([
      'curlimages/curl:8.16.0',
      'curlimages/curl:8.20.0',
      'our/openssl:3',
      'our/patroni:4',
      'postgres:17-bookworm',
    ]);
    const engine = Engine.postgresql({ version: '17', failover: { image: 'with-patroni:17' } });
    expect(imagesOf(synthesize({ engine }))).toContain('with-patroni:17');
  });
});

describe('zones', () => {
  const spreadOf = (props: Props): any => specOf(props).template.spec.topologySpreadConstraints;

  test.each([1, 3])('are a preference of %i servers', (replicas) => {
    expect(spreadOf({ replicas })).toMatchObject([
      { topologyKey: 'topology.kubernetes.io/zone', whenUnsatisfiable: 'ScheduleAnyway', maxSkew: 1 },
    ]);
  });

  test("give way to the program's own constraints, also to none", () => {
    expect(spreadOf({ topologySpreadConstraints: [{ topology: Topology.ZONE }] })).toMatchObject([
      { whenUnsatisfiable: 'DoNotSchedule' },
    ]);
    expect(spreadOf({ topologySpreadConstraints: [] }) ?? []).toEqual([]);
  });
});

test('the order guard changes no field of the spec', () => {
  const guarded = specOf({ guards: { order: true, installedPolicies: true } });
  expect(guarded.minReadySeconds).toBeUndefined();
  expect(guarded).toEqual(specOf({ guards: { order: false } }));
});

test.each<[object, string[]]>([
  [{}, ['ON']],

  [{ asynchronous: true }, []],
  [{ configuration: { sql_generate_invisible_primary_key: 'OFF' } }, ['OFF']],
])('MySQL with %j  generates primary keys: %j', (options, values) => {
  const { args } = specOf({ engine: Engine.mysql({ version: '9.7', ...options }) }).template.spec.containers[0];
  expect(args.filter((arg: string) => arg.includes('invisible'))).toEqual(
    values.map((value) => `--sql_generate_invisible_primary_key=${value}`),
  );
});
