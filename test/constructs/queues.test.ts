/** Goal: the errors of a queue lead to `addDatabase`, and programs with `databases` get nothing new. */
import { checkServerIdentity, PeerCertificate } from 'tls';
import { Chart, Size, Testing } from 'cdk8s';
import { warningsOf } from './warnings';
import {
  Access,
  ConnectOptions,
  Credentials,
  DatabaseEngine,
  Driver,
  Engine,
  StatefulDatabase,
  StatefulDatabaseProps,
} from '../../src';
import { deployment } from '../connections/clients';
const QUEUES: [string, (options?: object) => DatabaseEngine][] = [
  ['rabbitmq', (options) => Engine.rabbitmq({ version: '4.3', ...options })],
  ['nats', (options) => Engine.nats({ version: '2.14.2', ...options })],
  ['kafka', (options) => Engine.kafka({ version: '4.3.1', ...options })],
];
const [, [, nats], [, kafka]] = QUEUES;
const SECURED = { credentials: Credentials.generated(), tlsSecretName: 'certificate' };

function servers(engine: DatabaseEngine, props: Partial<StatefulDatabaseProps> = {}) {
  const chart = Testing.chart();
  const required = { engine, replicas: 3, storage: Size.gibibytes(1) };
  return { chart, database: new StatefulDatabase(chart, 'queue', { ...required, ...props }) };
}

const podOf = (objects: any[], kind: string, name: string) =>
  objects.find((each) => each.kind === kind && each.metadata.name === name).spec.template;

describe.each(QUEUES)('%s', (_name, engine) => {
  test('a further application changes no server', () => {
    const [one, two] = [['shop'], ['shop', 'blog']].map((names) => {
      const { chart, database } = servers(engine(), SECURED);
      for (const name of names) database.addDatabase(name).connect(deployment(chart, name));
      return podOf(Testing.synth(chart), 'StatefulSet', 'queue');
    });
    expect(two).toEqual(one);
  });

  test("an application gets the password from the user's Secret through its login", () => {
    const { chart, database } = servers(engine(), SECURED);
    database.addDatabase('shop', { credentials: Credentials.fromSecretName('shop') }).connect(deployment(chart));
    expect(JSON.stringify(Testing.synth(chart))).toContain(
      '"secretKeyRef":{"key":"password","name":"queue-login-shop"}',
    );
  });

  test('has no readers', () => {
    const shop = servers(engine(), SECURED).database.addDatabase('shop');
    expect(() => shop.addReader('reports')).toThrow('Write one of Access.OWNER');
  });
});

test('the shortest Kafka has logins, and an open one says how to get them', () => {
  const { chart, database } = servers(kafka());
  database.addDatabase('shop').connect(deployment(chart));
  expect(podOf(Testing.synth(chart), 'StatefulSet', 'queue').spec.containers[0].args).toContain(
    'super.users=User:admin',
  );
  expect(() => servers(kafka({ authentication: false })).database.addDatabase('shop')).toThrow(
    'leave authentication out',
  );
});

test('Node accepts the certificate of Kafka at the name of each broker', () => {
  const { chart, database } = servers(kafka(), SECURED);
  database.addDatabase('shop').connect(deployment(chart));
  const subjectaltname = database.certificateNames.map((name) => `DNS:${name}`).join(', ');
  const errorAt = (host: string) => checkServerIdentity(host, { subject: {}, subjectaltname } as PeerCertificate);
  const hosts = ['queue-client', 'queue-0.queue-headless', 'queue-2.queue-headless'];
  expect(hosts.filter(errorAt)).toEqual([]);
});

test('a client of Kafka in another namespace is told the names that resolve there', () => {
  const LISTENERS = 'CLIENT://$(POD_HOST).shop.svc:9092';
  const warnings = (options: object) =>
    warningsOf(() => {
      const app = Testing.app();
      const required = { engine: kafka(options), replicas: 3, storage: Size.gibibytes(1) };
      const chart = new Chart(app, 'shop', { namespace: 'shop' });
      const database = new StatefulDatabase(chart, 'queue', { ...required, ...SECURED });
      database.addDatabase('blog').connect(deployment(new Chart(app, 'blog', { namespace: 'blog' })));
    });
  expect(warnings({})).toContain(`configuration: { 'advertised.listeners': '${LISTENERS}' }`);
  expect(warnings({ configuration: { 'advertised.listeners': LISTENERS } })).toBe('');
});

test('a search engine that loads no renewal needs only addCertificate', () => {
  const { chart, database } = servers(Engine.opensearch({ version: '2.18.0' }), {
    credentials: Credentials.generated(),
  });
  expect(() => Testing.synth(chart)).toThrow('Call addCertificate() directly after new StatefulDatabase');
  const second = servers(Engine.opensearch({ version: '2.18.0' }), { credentials: Credentials.generated() });
  second.database.addCertificate();
  expect(Testing.synth(second.chart).map(({ kind }) => kind)).toContain('Certificate');
  expect(database.certificateNames).toEqual(second.database.certificateNames);
});

test('one server of NATS, which would never be ready, is refused', () => {
  expect(() => servers(nats(), { replicas: 1 })).toThrow('Write replicas: 3, and on a single node also antiAffinity');
});

test('a user of NATS has one account', () => {
  const { database } = servers(nats());
  const { owner } = database.addDatabase('shop');
  expect(() => database.addDatabase('blog').grant(owner, Access.OWNER)).toThrow("Give 'blog' a role of its own");
  expect(() => database.addDatabase('wiki', { user: 'shop' })).toThrow("Give 'wiki' a role of its own");
});

test('NATS in an image without a shell cannot reload its accounts', () => {
  expect(() => servers(nats(), { image: 'mirror/nats:2.14.2' }).database.addDatabase('shop')).toThrow("has 'alpine'");
  expect(servers(nats(), { image: 'mirror/nats:2.14.2-alpine' }).database.addDatabase('shop').name).toBe('shop');
});

describe('drivers', () => {
  function connect(options: ConnectOptions) {
    const { chart, database } = servers(nats());
    const warnings = warningsOf(() => database.addDatabase('shop').connect(deployment(chart), options));
    const { env } = podOf(Testing.synth(chart), 'Deployment', 'api').spec.containers[0];
    return { warnings, names: env.map(({ name }: any) => name) };
  }

  test("Node gets NATS's login beside a URL, and a warning", () => {
    expect(connect({ url: 'BUS', driver: Driver.NODE })).toEqual({
      warnings: expect.stringContaining('Leave url out'),
      names: ['BUS_PASSWORD', 'BUS', 'NATS_USER', 'NATS_PASSWORD', 'NODE_EXTRA_CA_CERTS'],
    });
    expect(connect({ driver: Driver.NODE })).toEqual({
      warnings: '',
      names: ['NATS_URL', 'NATS_USER', 'NATS_PASSWORD', 'NATS_CA', 'NODE_EXTRA_CA_CERTS'],
    });
  });

  test('a family that has not run gets a warning', () => {
    expect(connect({ driver: Driver.PRISMA }).warnings).toContain('has run against nats');
  });
});
