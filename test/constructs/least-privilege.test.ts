/** Goal: no container of a database holds a token or a key that its job does not need, and the user's keep theirs. */
import { Cron, Size, Testing } from 'cdk8s';
import { engineOf } from '../engines/shared/descriptor';
import { ENGINES } from '../engines';
import { warningsOf } from './warnings';
import { Backups, Bucket, Engine, StatefulDatabase, StatefulDatabaseProps } from '../../src';
import * as kplus from '../../src/constructs/kplus';
import { backupClaim } from '../engines/shared/synthesized';

const BUCKET = Bucket.s3({ name: 'backups', region: 'eu-central-1', secretName: 'writer' });
const POSTGRESQL = Engine.postgresql({ version: '17' });
const MYSQL = Engine.mysql({ version: '9.7' });
const VALKEY = Engine.valkey({ version: '9.1' });
const TOKEN_PATH = '/var/run/secrets/kubernetes.io/serviceaccount';

function synthesize(props: Partial<StatefulDatabaseProps>, edit?: (database: StatefulDatabase) => unknown): any[] {
  const chart = Testing.chart();
  const database = new StatefulDatabase(chart, 'db', {
    engine: POSTGRESQL,
    replicas: 3,
    storage: Size.gibibytes(10),
    tlsSecretName: 'tls',
    backups: Backups.toBucket(BUCKET),
    ...props,
  });
  edit?.(database);
  return Testing.synth(chart);
}

function podsOf(objects: any[]): { [name: string]: any } {
  const pods = objects.map(({ metadata, spec }) => [metadata.name, (spec?.jobTemplate?.spec ?? spec)?.template?.spec]);
  return Object.fromEntries(pods.filter(([, pod]) => pod));
}

describe("Patroni's token", () => {
  /** As the admission plugin ServiceAccount decides. */
  function holders({ automountServiceAccountToken, containers, initContainers, volumes }: any): string[] {
    const hasToken = ({ volumeMounts = [] }: any) => {
      const mount = volumeMounts.find(({ mountPath }: any) => mountPath === TOKEN_PATH);
      return mount ? volumes.find(({ name }: any) => name === mount.name).projected : automountServiceAccountToken;
    };
    return [...initContainers, ...containers].filter(hasToken).map(({ name }) => name);
  }

  test.each([
    [true, 'agent'],
    [false, 'metrics'],
  ])('with metrics %s, it is for Patroni and the sidecar %s', (metrics, name) => {
    const objects = synthesize({ metrics }, ({ workload }) => workload.addContainer({ name, image: 'agent:1' }));
    expect(holders(podsOf(objects).db)).toEqual(['prepare', 'postgresql', name]);
  });
});

describe("the servers' key", () => {
  const filesIn = (pod: any) => pod.volumes.find(({ secret }: any) => secret?.secretName === 'tls').secret.items;

  test.each([
    POSTGRESQL,
    MYSQL,
    VALKEY,
    Engine.mariadb({ version: '11.8' }),
    Engine.mongodb({ version: '8.0' }),
    Engine.rabbitmq({ version: '4.3' }),
    Engine.nats({ version: '2.14' }),
    Engine.cassandra({ version: '5.0' }),
    Engine.opensearch({ version: '3.4.0' }),
  ])('is in no other pod of $applicationName', (engine) => {
    const checksLogins = !['cassandra', 'opensearch'].includes(engine.applicationName);
    const backups = Backups.toClaim(backupClaim());
    const objects = synthesize({ engine, backups }, (each) => checksLogins && each.addDatabase('shop'));
    const { db, ...others } = podsOf(objects);
    const clients = Object.values(others).filter((pod) => JSON.stringify(pod).includes('"secretName":"tls"'));
    expect(filesIn(db)).toBeUndefined();
    expect(clients).toContain(others['db-backup']);
    for (const pod of clients) expect(filesIn(pod)).toEqual([{ key: 'ca.crt', path: 'ca.crt' }]);
  });

  test('is not in the backup under another name either', () => {
    const objects = synthesize({ tlsSecretKeys: { 'ca.crt': 'root', 'tls.crt': 'cert', 'tls.key': 'key' } });
    expect(filesIn(podsOf(objects)['db-backup'])).toEqual([{ key: 'root', path: 'ca.crt' }]);
  });
});

describe('the secretName of verify', () => {
  const verify = { schedule: Cron.weekly(), secretName: 'reader' };

  test.each([
    ['db', POSTGRESQL],
    ['db-backup', MYSQL],
  ])('leaves the key that deletes to %s', (writer, engine) => {
    const pods = podsOf(synthesize({ engine, backups: Backups.toBucket(BUCKET, { verify }) }));
    const holders = (secret: string) => Object.keys(pods).filter((name) => JSON.stringify(pods[name]).includes(secret));
    expect([holders('"writer"'), holders('"reader"')]).toEqual([[writer], ['db-verify']]);
  });

  test.each([
    ['a PVC', Backups.toClaim(backupClaim(), { verify })],
    [
      'a cloud identity',
      Backups.toBucket(Bucket.s3({ name: 'backups', region: 'eu-central-1', serviceAccountName: 'cloud' }), { verify }),
    ],
  ])('is refused with %s', (_, backups) => {
    expect(() => synthesize({ backups })).toThrow('Leave the secretName of verify out');
  });
});

test.each(ENGINES)('the exporter of $name has no password of the servers, and none of their files', (descriptor) => {
  const { containers, volumes } = podsOf(
    synthesize({ engine: engineOf(descriptor), backups: undefined, metrics: true }),
  ).db;
  const { env = [], volumeMounts = [] } = containers.find(({ name }: any) => name === 'metrics') ?? {};
  const keys = env.flatMap(({ valueFrom }: any) => valueFrom?.secretKeyRef?.key ?? []);
  expect(keys).toEqual(descriptor.name === 'mongodb' ? ['exporter-password'] : []);
  const mounted = volumeMounts.map(({ name }: any) => volumes.find((volume: any) => volume.name === name));
  expect(mounted.filter((volume: any) => !volume?.emptyDir && !volume?.configMap?.name.endsWith('-scripts'))).toEqual(
    [],
  );
});

describe('metricsClients', () => {
  const metricsClients = [kplus.Namespaces.select(Testing.chart(), 'prometheus', { names: ['monitoring'] })];
  const admitted = (objects: any[]) =>
    objects
      .find(({ kind }) => kind === 'NetworkPolicy')
      .spec.ingress.filter(({ ports }: any) => ports?.[0]?.port === 9187)
      .flatMap(({ from }: any) => from.map(({ namespaceSelector }: any) => namespaceSelector));

  test('closes the metrics port to all others', () => {
    const monitoring = { matchLabels: { 'kubernetes.io/metadata.name': 'monitoring' } };
    expect(admitted(synthesize({ metricsClients }, (database) => database.addMonitor()))).toEqual([monitoring]);
    expect(admitted(synthesize({ metrics: true, metricsClients: [] }))).toEqual([]);
    expect(admitted(synthesize({ metrics: true }))).toEqual([]);
  });

  test.each(ENGINES)('$name admits nobody to the metrics, until the program names the readers', (descriptor) => {
    const props = { engine: engineOf(descriptor), backups: undefined, metrics: true };
    const readersOf = (objects: any[]) => {
      const [{ port }] = objects.find(({ metadata }) => metadata.name === 'db-metrics').spec.ports;
      const { ingress } = objects.find(({ kind }) => kind === 'NetworkPolicy').spec;
      return ingress.filter(({ ports }: any) => ports?.some((each: any) => each.port === port));
    };
    expect(warningsOf(() => expect(readersOf(synthesize(props))).toEqual([]))).toContain('metricsClients is not set');
    expect(warningsOf(() => expect(readersOf(synthesize({ ...props, metricsClients }))).toHaveLength(1))).not.toContain(
      'metricsClients',
    );
  });
});
