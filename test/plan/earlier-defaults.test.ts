/** Goal: `plan` stops the update of a database with earlier defaults, with the steps and what it loses. */
import { Size, Testing, Yaml } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { planned, program, type Props } from './database-program';
import { planOf } from './manifests';
import * as present from '../../src';
import { planText } from '../../src/report/plan/text';
import { releasedLibrary } from '../disasters/released-library';
import { reports } from '../prove/rules/database';

type Library = typeof present;
type Program = (library: Library) => Props;

const released = releasedLibrary('1.7.0');
const withEngine =
  (name: string, options: object, props: Props = {}): Program =>
  ({ Engine }: any) => ({ engine: Engine[name](options), ...props });
const FIXED_PRIMARY = withEngine('postgresql', { version: '17' });
const failover = (props?: Props) => withEngine('postgresql', { version: '17', failover: {} }, props);
const valkey = (props?: Props) => withEngine('valkey', { version: '9.1' }, props);
const limited = (gibibytes: number): Props => ({ resources: { memory: { limit: Size.gibibytes(gibibytes) } } });

/** The same program with release 1.7.0 and these defaults, and with the present code. */
function versions(props: Program, defaults?: string, isConnected = true): [string, string] {
  const [before, after] = [released, present].map((library) => {
    const credentials = library.Credentials.generated();
    const earlier = library === released && defaults && { defaults: (library.Defaults as any)[defaults] };
    return program({ credentials, ...props(library), ...earlier }, { library, isConnected });
  });
  return [before, after];
}

const updated = (...args: Parameters<typeof versions>) => planned(...versions(...args));
const linesOf = ({ lines }: { lines: string[] }, start: string) => lines.filter((line) => line.startsWith(start));

const STEPS = [
  'kubectl scale statefulset db --replicas=0 -n shop',
  'until kubectl wait pod db-0 db-1 db-2 --for=delete -n shop; do sleep 2; done',
  'kubectl delete statefulset db -n shop',
  'until kubectl get statefulset db -n shop; do sleep 2; done',
];

test.each([undefined, 'V1_3', 'V1_4'])('the defaults %s fail with the steps, until they are accepted', (defaults) => {
  const [before, after] = versions(failover(), defaults);
  const plan = planned(before, after);
  expect(plan).toMatchObject({ exitCode: 1, commands: STEPS });
  expect(linesOf(plan, 'defaults no stop')).toHaveLength(1);
  expect([...linesOf(plan, 'rollout restarts: db-'), ...linesOf(plan, 'defaults primary')]).toEqual([]);
  expect(planOf(before, after, { accept: [{ id: 'db/defaults', reason: 'stopped' }] }).exitCode).toBe(0);
});

test.each([FIXED_PRIMARY, valkey()])('the newest defaults of 1.7.0 take an ordinary rollout: %#', (props) => {
  const plan = updated(props, 'V1_7');
  expect(plan).toMatchObject({ exitCode: 0, commands: [] });
  expect(linesOf(plan, 'defaults')).toEqual([]);
});

test('a fixed primary gets the same steps once, and no way around them', () => {
  const [before, after] = versions(FIXED_PRIMARY);
  const plan = planned(before, after);
  expect(plan).toMatchObject({ exitCode: 1, commands: STEPS });
  expect(linesOf(plan, 'defaults primary: db-0 has to stop')).toHaveLength(1);
  expect(linesOf(plan, 'defaults no stop')).toEqual([]);
  expect(planText(planOf(before, after))).not.toMatch(/Defaults\.|Checked for the steps/);
  const accept = ['db/rejected', 'db/defaults'].map((id) => ({ id, reason: 'stopped' }));
  expect(planOf(before, after, { accept }).exitCode).toBe(0);
});

test('the way back stops the servers too', () => {
  const [before, after] = versions(valkey(), 'V1_4');
  expect(planned(after, before)).toMatchObject({ exitCode: 1, commands: STEPS });
});

test('a hand-written StatefulSet has no earlier defaults', () => {
  const after = program();
  expect(linesOf(planned(after.replaceAll('"cdk8s-stateful/', '"example.com/'), after), 'defaults')).toEqual([]);
});

// test/cluster-bench/plan-recipes.suite.ts types these.
test.each([
  ['whenScaled', [expect.stringMatching(/^kubectl patch statefulset db .*"whenScaled":"Retain"/), ...STEPS]],
  ['whenDeleted', STEPS.with(2, 'kubectl delete statefulset db --cascade=orphan -n shop')],
])('the steps keep the PVCs under %s: Delete', (field, commands) => {
  const props = valkey({ persistentVolumeClaimRetentionPolicy: { [field]: present.ClaimRetention.DELETE } });
  expect(updated(props).commands).toEqual(commands);
});

describe('clients', () => {
  const shutOut = (plan: { lines: string[] }) => linesOf(plan, 'defaults shuts out: ');
  const beside = (others: string, [before, after]: string[]) => planned(before + others, after + others);

  test('one that names the Service fails by a rule of its own', () => {
    const { lines } = beside(reports('db-read-write.shop', 'finance'), versions(failover()));
    expect(lines).toContainEqual(expect.stringMatching(/^network-policy client: Deployment reports/));
  });

  test('one that only reads a login is named, until it is in clients', () => {
    const reader = reports('').replace('"env":', '"envFrom":[{"secretRef":{"name":"db-login-shop"}}],$&');
    const [before, after] = versions(failover());
    expect(shutOut(beside(reader, [before, after]))).toEqual([
      'defaults shuts out: Deployment reports, which reads the Secret db-login-shop',
      expect.stringContaining('every other pod'),
    ]);
    const clients = [kplus.Pods.select(Testing.chart(), 'reports', { labels: { app: 'reports' } })];
    expect(shutOut(beside(reader, [before, program({ clients })]))).toEqual([expect.stringContaining('every other')]);
  });

  test('those of a load balancer are named', () => {
    const { lines } = updated(failover({ clientServices: { type: kplus.ServiceType.LOAD_BALANCER } }));
    expect(lines).toContain('defaults shuts out: outside clients of the Service db-read-write');
  });

  test('none is named if the database was closed before', () => {
    expect(shutOut(updated(failover({ clients: [] })))).toEqual([]);
  });

  test.each([
    ['V1_3', 1],
    ['V1_4', 0],
  ])("Kafka's users need ACLs after the defaults %s: %i", (defaults, count) => {
    const kafka = withEngine('kafka', { version: '4.3.1' }, { tlsSecretName: 'tls' });
    expect(linesOf(updated(kafka, defaults, false), 'defaults shuts out: each user that admin')).toHaveLength(count);
  });
});

test("Valkey's logins get all keys, unless they had them or the program keeps the prefix", () => {
  const keys = (plan: { lines: string[] }) => linesOf(plan, 'defaults keys: the logins of shop get all keys');
  const [before, after] = versions(valkey());
  expect(keys(planned(before, after))).toHaveLength(1);
  expect(keys(planned(before, program(valkey()(present), { shop: { wholeServer: false } })))).toEqual([]);
  expect(keys(updated(valkey(), 'V1_3'))).toEqual([]);
});

test('a lower maxmemory asks for a higher limit, until the merge has that', () => {
  const advice = (plan: { lines: string[] }) => linesOf(plan, 'defaults keep: with more data');
  const [before, after] = versions(valkey(limited(1)));
  expect(advice(planned(before, after))).toHaveLength(1);
  expect(advice(planned(before, program(valkey(limited(2))(present))))).toEqual([]);
  expect(advice(updated(valkey()))).toEqual([]);
});

const TLS = { tlsSecretName: 'tls' };

test.each<[string, string, Props, string]>([
  ['valkey', '9.1', limited(1), 'maxmemory: 768mb -> 409mb'],
  ['mysql', '9.7', limited(1), 'group_replication_transaction_size_limit: 150000000 -> 67108864'],
  ['mariadb', '11.8', {}, "max_user_connections: the server's default -> 151"],
  ['mongodb', '8.0', limited(4), 'storage.wiredTiger.engineConfig.cacheSizeGB: 2 -> 1.5'],
  ['cassandra', '5.0', {}, "MAX_HEAP_SIZE: the server's default -> 768M"],
  ['kafka', '4.3.1', TLS, "KAFKA_HEAP_OPTS: the server's default -> -Xmx1024m"],
  ['elasticsearch', '9.2.3', TLS, "ES_JAVA_OPTS: the server's default -> -Xmx"],
  ['opensearch', '3.4.0', TLS, "OPENSEARCH_JAVA_OPTS: the server's default -> -Xmx"],
])('the limit of %s is named with its values', (name, version, props, limit) => {
  const { lines } = updated(withEngine(name, { version }, props), undefined, false);
  expect(lines).toContainEqual(expect.stringContaining(`defaults limit: ${limit}`));
  expect(lines.join()).not.toContain('Patroni');
});

test('the move from the option databases to addDatabase does not reopen the login of the superuser', () => {
  const manifests = (library: any, options: object): string => {
    const chart = Testing.chart();
    const db = new library.StatefulDatabase(chart, 'db', {
      defaults: library.Defaults.V1_7,
      engine: library.Engine.postgresql({ version: '17', ...options }),
      replicas: 3,
      storage: Size.gibibytes(1),
      credentials: library.Credentials.fromSecretName('passwords'),
    });
    if (library === present) db.addDatabase('shop', { credentials: present.Credentials.fromSecretName('shop') });
    return Yaml.stringify(...Testing.synth(chart));
  };
  const before = manifests(released, { databases: [{ name: 'shop', credentialsSecretName: 'shop' }] });
  const textAfter = (options: object): string => planText(planOf(before, manifests(present, options)));
  expect(textAfter({})).toMatch(/BREAKS[^]*add superuserAccess: false/);
  expect(textAfter({ superuserAccess: false })).not.toContain('over the network again');
});
