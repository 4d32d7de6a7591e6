import { Cron, Duration, Size, Testing } from 'cdk8s';
import { backedUp, backupClaim, synthesized } from './shared/synthesized';
import {
  Backups,
  Credentials,
  DatabaseEngine,
  Engine,
  InitialData,
  StatefulDatabase,
  StatefulDatabaseProps,
} from '../../src';
import * as kplus from '../../src/constructs/kplus';

/** The manifests of backups, restores and repairs. The suites `operation.suite.ts` run them with real servers. */
const synthesize = (engine: DatabaseEngine, props: Partial<StatefulDatabaseProps> = {}): any[] =>
  synthesized({ name: 'db', engine, replicas: 3, ...props });

const SECRETS = { credentials: Credentials.fromSecretName('passwords'), tlsSecretName: 'certificate' };
const restore = (claim = backupClaim()) => ({
  initialData: InitialData.fromBackupsInClaim(claim, { file: 'db-20260102T030000Z.tar' }),
});
const specOf = (objects: any[], wanted: string): any => objects.find(({ kind }) => kind === wanted)?.spec;
const podOf = (objects: any[]): any => specOf(objects, 'StatefulSet').template.spec;
const variable = (objects: any[], wanted: string): string | undefined =>
  podOf(objects).containers[0].env.find(({ name }: any) => name === wanted)?.value;

/** The ports that the NetworkPolicy opens to the pods of a task. */
const portsOf = (objects: any[], role: string): number[] =>
  specOf(objects, 'NetworkPolicy')
    .ingress.find(({ from }: any) => from[0].podSelector.matchLabels?.['app.kubernetes.io/name'] === role)
    .ports.map(({ port }: any) => port);

test.each<[string, DatabaseEngine, Partial<StatefulDatabaseProps>, number[], number[]]>([
  ['etcd', Engine.etcd({ version: '3.7.1' }), {}, [2379], [2379, 2378, 8080]],
  ['Cassandra', Engine.cassandra({ version: '5.0' }), SECRETS, [9042, 7010], [9042, 7010]],
  ['OpenSearch', Engine.opensearch({ version: '3.4.0' }), SECRETS, [9200], [9200]],
  ['Elasticsearch', Engine.elasticsearch({ version: '9.2.3' }), SECRETS, [9200], [9200]],
])(
  'the backup of %s has the name that the alert expects, and its tasks can reach their ports',
  (_, engine, secrets, ofBackup, ofRestore) => {
    const objects = synthesize(engine, { ...secrets, ...backedUp(), ...restore(), clients: [] });
    expect(objects.filter(({ kind }) => kind === 'CronJob').map(({ metadata }) => metadata.name)).toContain(
      'db-backup',
    );
    expect([portsOf(objects, 'backup'), portsOf(objects, 'restore')]).toEqual([ofBackup, ofRestore]);
  },
);

describe('the options of backups and restores', () => {
  const claim = backupClaim();

  const verify = { schedule: Cron.weekly() };
  const postgresql = (props: Partial<StatefulDatabaseProps>) =>
    synthesize(Engine.postgresql({ version: '17' }), { ...SECRETS, ...props });
  const cronJobs = (objects: any[]) => objects.filter(({ kind }) => kind === 'CronJob');

  test('a verification has a deadline, and neither a password nor a way to the servers', () => {
    const objects = postgresql({ backups: Backups.toClaim(claim, { verify }), clients: [] });
    const { spec } = cronJobs(objects)[1].spec.jobTemplate;
    expect(spec.activeDeadlineSeconds).toBe(82_800);
    expect(JSON.stringify(spec)).not.toContain('secretKeyRef');
    expect(JSON.stringify(specOf(objects, 'NetworkPolicy'))).not.toContain('verify');
  });

  test('a restore has its resources', () => {
    const objects = postgresql({
      initialData: InitialData.fromBackupsInClaim(claim, { resources: { memory: { limit: Size.mebibytes(700) } } }),
    });
    expect(specOf(objects, 'Job').template.spec.containers[0].resources).toEqual({
      limits: { memory: '700Mi' },
      requests: { cpu: '100m' },
    });
  });

  const engine = Engine.cassandra({ version: '5.0' });
  test.each<[string, Partial<StatefulDatabaseProps>]>([
    ['the timeout of backups is 0', { backups: Backups.toClaim(claim, { timeout: Duration.seconds(0) }) }],
    ['cannot verify its backups', { engine, backups: Backups.toClaim(claim, { verify }) }],
    [
      'a file and a namespace',
      { initialData: InitialData.fromBackupsInClaim(claim, { file: 'a', namespace: 'production' }) },
    ],
    [
      "the namespace in initialData is 'production/orders'",
      { initialData: InitialData.fromBackupsInClaim(claim, { namespace: 'production/orders' }) },
    ],
  ])('are refused: %s', (message, props) => {
    expect(() => postgresql(props)).toThrow(message);
  });
});

describe('etcd', () => {
  const etcd = (configuration = {}, shellImage?: string) =>
    Engine.etcd({ version: '3.7.1', configuration, shellImage });

  test('a backup restarts no server', () => {
    expect(podOf(synthesize(etcd(), backedUp()))).toEqual(podOf(synthesize(etcd())));
  });

  test.each(['data-dir', 'initial-cluster'])('servers with their own %s get no token and no init container', (name) => {
    const {
      initContainers,
      containers: [{ args }],
    } = podOf(synthesize(etcd({ [name]: 'own' })));
    expect(initContainers).toBeUndefined();
    expect(args.join()).not.toContain('POD_NAMESPACE');
  });

  test('a restore uses the token of the user, and refuses another folder', () => {
    const { initContainers } = podOf(synthesize(etcd({ 'initial-cluster-token': 'own' }), restore()));
    expect(initContainers.at(-1).env).toContainEqual({ name: 'FOUNDING_NAME', value: 'own' });
    expect(() => synthesize(etcd({ 'data-dir': '/var/lib/etcd/own' }), restore())).toThrow(
      "its configuration has 'data-dir'",
    );
  });

  test('shellImage replaces BusyBox everywhere', () => {
    expect(JSON.stringify(synthesize(etcd({}, 'mirror/shell:1'), { ...backedUp(), ...restore() }))).not.toContain(
      '"image":"busybox',
    );
  });
});

describe('Cassandra', () => {
  const cassandra = (options = {}) => Engine.cassandra({ version: '5.0', ...options });

  test('is repaired every week, unless it has one server or the user repairs', () => {
    const repairOf = (replicas: number, options = {}) =>
      specOf(synthesize(cassandra(options), { ...SECRETS, replicas }), 'CronJob');
    expect(repairOf(3).schedule).toBe('0 3 * * 0');
    expect(repairOf(3, { repairSchedule: Cron.daily() }).schedule).toBe('0 0 * * *');
    expect(repairOf(0).suspend).toBe(true);
    expect([repairOf(1), repairOf(3, { repair: false })]).toEqual([undefined, undefined]);
  });

  test('a name that is too long for the CronJob of repairs is shortened', () => {
    const names = ['a', 'b'].map(
      (last) =>
        synthesize(cassandra(), { ...SECRETS, name: 'x'.repeat(45) + last }).find(({ kind }) => kind === 'CronJob')
          .metadata.name,
    );
    for (const name of names) expect(name).toMatch(/^x{36}-[\da-f]{8}-repair$/);
    expect(names[0]).not.toBe(names[1]);
  });

  test('a cluster name of the user is used as it is', () => {
    expect(
      variable(synthesize(cassandra({ configuration: { cluster_name: 'own' } }), SECRETS), 'NEW_CLUSTER_NAME'),
    ).toBeUndefined();
  });

  test('a backup is refused if the rows are in other folders', () => {
    const engine = cassandra({ configuration: { data_file_directories: '[/other]' } });
    expect(() => synthesize(engine, { ...SECRETS, ...backedUp() })).toThrow("has 'data_file_directories'");
  });
});

describe('a search engine', () => {
  const engine = Engine.opensearch({ version: '3.4.0', configuration: { 'path.repo': '/own' } });

  test('mounts each claim once, and keeps the repositories of the user', () => {
    const claimsOf = (objects: any[]) =>
      podOf(objects).volumes.flatMap(({ persistentVolumeClaim: claim }: any) => claim?.claimName ?? []);
    const same = synthesize(engine, { ...SECRETS, ...backedUp(), ...restore() });
    expect([claimsOf(same), variable(same, 'path.repo')]).toEqual([
      ['backups'],
      '/own,/claims/backups/.snapshots-of-db',
    ]);
    const other = kplus.PersistentVolumeClaim.fromClaimName(Testing.chart(), 'old', 'old');
    expect(claimsOf(synthesize(engine, { ...SECRETS, ...backedUp(), ...restore(other) }))).toEqual(['backups', 'old']);
  });

  test('refuses a claim that only one node can mount', () => {
    const create = (mode: kplus.PersistentVolumeAccessMode) => () => {
      const chart = Testing.chart();
      const claim = new kplus.PersistentVolumeClaim(chart, 'backups', {
        accessModes: [mode],
        storage: Size.gibibytes(1),
      });
      new StatefulDatabase(chart, 'db', {
        engine,
        replicas: 3,
        storage: Size.gibibytes(1),
        ...SECRETS,
        backups: Backups.toClaim(claim),
      });
    };
    expect(create(kplus.PersistentVolumeAccessMode.READ_WRITE_ONCE)).toThrow('has the access modes ReadWriteOnce');
    expect(create(kplus.PersistentVolumeAccessMode.READ_WRITE_MANY)).not.toThrow();
  });
});
