/** Goal: synthesis refuses a bucket, backups or initial data that cannot work, and takes what each message advises. */
import { Duration } from 'cdk8s';
import { Probe } from 'cdk8s-plus-28';
import { Backups, Bucket, Credentials, Engine, InitialData, S3BucketOptions, ReadinessModel } from '../../src';
import { backupClaim, synthesized } from '../engines/shared/synthesized';

type Props = Partial<Parameters<typeof synthesized>[0]>;

const s3 = (options: Partial<S3BucketOptions> = {}): Bucket =>
  Bucket.s3({ name: 'backups', region: 'eu-central-1', secretName: 'store', ...options });
const to = (bucket: Bucket, options = {}): Props => ({ backups: Backups.toBucket(bucket, options) });
const from = (options = {}): Props => ({ initialData: InitialData.fromBackups(s3(), options) });

const declared = [{ name: 'shop', credentialsSecretName: 'shop' }];
const dump = (file: string, options = {}): Props => ({
  declared,
  initialData: InitialData.fromDump(s3(), file, options),
});
const server = (options: any): Props => ({ declared, initialData: InitialData.fromServer(options) });
const SCRATCH = { scratchClaim: backupClaim() };
const SEARCH = { engine: Engine.opensearch({ version: '3.4.0' }), tlsSecretName: 'certificate' };
const FAILOVER = { engine: Engine.postgresql({ version: '17' }) };
const VALKEY = { engine: Engine.valkey({ version: '9.1' }) };
const CUSTOM = Engine.custom({
  name: 'server',
  image: 'server:1',
  ports: { client: 1 },
  clientPort: 'client',
  dataPath: '/data',
  readinessModel: ReadinessModel.SELF,
  readiness: Probe.fromTcpSocket({ port: 1 }),
  securityContext: { user: 1000 },
});
const OWN_ENGINE = {
  engine: Object.assign(CUSTOM, { backup: () => ({ command: ['backup'] }) }),
  credentials: undefined,
};
const KAFKA = { engine: Engine.kafka({ version: '4.3.1' }), credentials: undefined };

function synthesize(props: Props): any[] {
  // It writes dumps.
  const engine = Engine.postgresql({ version: '17', standalone: true });
  return synthesized({
    name: 'orders',
    engine,
    replicas: 1,
    credentials: Credentials.fromSecretName('passwords'),
    ...props,
  });
}

test.each<[string, Props, Props]>([
  ['backups is no Backups', { backups: s3() as any }, to(s3())],
  ['backups has no Bucket', to({ name: 'backups' } as any), to(s3())],
  ["the name of the bucket in backups is 's3://a'", to(s3({ name: 's3://a' })), to(s3({ name: 'a' }))],
  ["the name of the bucket in backups is 'a/b'", to(s3({ name: 'a/b' })), to(s3({ name: 'a', path: 'b' }))],
  ["the path of the bucket in backups is 'a/../b'", to(s3({ path: 'a/../b' })), to(s3({ path: '/shop/production/' }))],
  [
    'the endpoint of the bucket in backups is no URL',
    to(s3({ endpoint: 'minio.storage:9000' })),
    to(s3({ endpoint: 'https://minio.storage:9000/' })),
  ],
  [
    'the region of the bucket in backups is not set',
    to(s3({ region: undefined })),
    to(s3({ region: undefined, endpoint: 'https://minio' })),
  ],
  ["the secretName of the bucket in backups is 'A'", to(s3({ secretName: 'A' })), to(s3({ secretName: '${STORE}' }))],
  [
    "the account of the bucket in backups is 'https://a'",
    to(Bucket.azure({ name: 'backups', account: 'https://a' })),
    to(Bucket.azure({ name: 'backups', account: 'shopbackups' })),
  ],
  [
    'the retention of backups is 1 day 12 hours',
    to(s3(), { retention: Duration.hours(36) }),
    to(s3(), { retention: Duration.hours(48) }),
  ],
  [
    'the retention of backups is 0',
    to(s3(), { retention: Duration.days(0) }),
    to(s3(), { retention: Duration.days(1) }),
  ],
  ['the timeout of backups is 0', to(s3(), { timeout: Duration.seconds(0) }), to(s3(), { timeout: Duration.hours(1) })],
  ['initialData is no InitialData', { initialData: s3() as any }, from()],
  ["the name in initialData is 'Orders'", from({ name: 'Orders' }), from({ name: 'orders' })],
  ["the history in initialData is '../a'", from({ history: '../a' }), from()],
  ['the time in initialData is', from({ time: '2026-01-02 03:04' }), from({ time: '2026-01-02T03:04:05Z' })],
  ['the time in initialData is', from({ time: '2026-02-30T03:04:05Z' }), from({ time: '2026-02-28T03:04:05.5Z' })],
  [
    'the keep of backups is 0',
    { backups: Backups.toClaim(backupClaim(), { keep: 0 }) },
    { backups: Backups.toClaim(backupClaim()) },
  ],
  [
    'the claim in backups is no',
    { backups: Backups.toClaim('backups' as any) },
    { backups: Backups.toClaim(backupClaim()) },
  ],
  ['backups has no scratchClaim', { ...SEARCH, ...to(s3()) }, { ...SEARCH, ...to(s3(), SCRATCH) }],
  ['initialData has no scratchClaim', { ...SEARCH, ...from() }, { ...SEARCH, ...from(SCRATCH) }],
  ['backups has a scratchClaim', { ...FAILOVER, ...to(s3(), SCRATCH) }, { ...FAILOVER, ...to(s3()) }],
  ['initialData has a file and a time', from({ file: 'a.gz', time: '2026-01-02T03:04:05Z' }), from({ file: 'a.gz' })],
  ["the file in initialData is 'a/b.gz'", from({ file: 'a/b.gz' }), from({ file: 'b.gz' })],
  ['initialData has a history', from({ history: 'a' }), from({ namespace: 'a' })],
  [
    'initialData has a namespace',
    { ...FAILOVER, ...from({ namespace: 'a' }) },
    { ...FAILOVER, ...from({ history: 'a' }) },
  ],
  ["the file in initialData is '../a'", dump('../a'), dump('exports/my shop.sql')],
  ['has no database to import into', { initialData: dump('a').initialData }, dump('a')],
  [
    "the databases of initialData name 'old'",
    dump('a', { databases: { old: 'shop' } }),
    dump('a', { databases: { shop: 'old' } }),
  ],
  [
    'the excludeSchemas of initialData have ""',
    dump('a', { excludeSchemas: [''] }),
    dump('a', { excludeSchemas: ['a b'] }),
  ],
  [
    'initialData has excludeSchemas',
    { ...dump('a', { excludeSchemas: ['a'] }), ...VALKEY },
    dump('a', { excludeSchemas: [] }),
  ],
  ["the image of initialData is ''", dump('a', { image: '' }), dump('a', { image: 'postgres:17' })],
  ['the source of', dump('a', { databases: { shop: 'a\nb' } }), dump('a', { databases: { shop: 'a b' } })],
  ["the urlSecretName of initialData is ''", server({}), server({ urlSecretName: 'old' })],
  [
    'the egressPort of initialData is 0',
    server({ urlSecretName: 'old', egressPort: 0 }),
    server({ urlSecretName: 'old', egressPort: 6432 }),
  ],
  ['the engine valkey cannot import', { ...dump('a'), ...VALKEY }, { ...from(), ...VALKEY }],
  [
    'backups has a retention, and',
    { ...OWN_ENGINE, ...to(s3(), { retention: Duration.days(1) }) },
    { ...OWN_ENGINE, ...to(s3()) },
  ],
  ['the engine kafka has no backup', { ...KAFKA, ...to(s3()) }, KAFKA],
])('%s', (message, wrong, advised) => {
  expect(() => synthesize(wrong)).toThrow(message);
  expect(() => synthesize(advised)).not.toThrow();
});

test('a key in the endpoint stays out of the message', () => {
  expect(() => synthesize(to(s3({ endpoint: 'https://id:hunter2@minio' })))).toThrow(/^(?!.*hunter2).*is no URL/);
});
