/** Goal: real clients work with only what `connect` hands over, and refuse a server that they cannot verify. */
import { Testing } from 'cdk8s';
import { addDeployment, addServers, certificateFor, chartFor, rolledOut } from './charts';
import { IDLE } from '../fixture/client';
import { driversImage, PROGRAMS, VERSIONS } from './drivers/image';
import { DriverResult, recordDrivers } from './drivers/record';
import { serverImage } from './images';
import { ConnectOptions, Credentials, DatabaseEngine, Driver, Engine } from '../../src';
import { authority } from '../engines/shared/authority';
import { Cluster } from '../nodes/cluster';
import { Pod } from '../nodes/pod';

const IMAGE = 'drivers:1';
const PASSWORD = 'it\'s "a\\b" $HOME %41:/@?#&+ z';
const url = 'DATABASE_URL';

/** Each is a container of the client's pod. */
const FORMS: { readonly [name: string]: ConnectOptions } = {
  url: { url },
  node: { url, driver: Driver.NODE },
  variables: { driver: Driver.NODE },
  prisma: { url, driver: Driver.PRISMA },
  jdbc: { url, driver: Driver.JDBC },
  defaults: {},
};

const ORMS = ['drizzle-orm', 'typeorm', 'knex'];
const PG = ['pg', 'postgres', 'postgres-3'];
const SERVERS: [string, DatabaseEngine, { readonly [form: string]: readonly string[] }][] = [
  [
    'postgresql',
    Engine.postgresql({ version: '17' }),
    { node: [...PG, ...ORMS], variables: PG, prisma: ['prisma'], url: ['psycopg', 'pgx'], jdbc: ['jdbc'] },
  ],
  ['valkey', Engine.valkey({ version: '9.1' }), { node: ['ioredis', 'redis', 'bullmq', 'keyv', 'socket.io'] }],
  ['mysql', Engine.mysql({ version: '9.7', asynchronous: true }), { prisma: ['prisma'], node: ['mysql2', ...ORMS] }],
  ['mongodb', Engine.mongodb({ version: '8.0' }), { url: ['mongoose'] }],
  ['rabbitmq', Engine.rabbitmq({ version: '4.3' }), { node: ['amqplib', 'rabbitmq-client'] }],
  ['nats', Engine.nats({ version: '2.14.2' }), { variables: ['nats', '@nats-io/transport-node'] }],
  ['kafka', Engine.kafka({ version: '4.3.1' }), { variables: ['kafkajs', '@platformatic/kafka'] }],
];

let cluster: Cluster;
beforeEach(() => {
  const secrets = { shop: { password: PASSWORD }, stranger: authority('DNS:stranger') };
  cluster = new Cluster({ imageOf: (name) => (name === IMAGE ? driversImage() : serverImage(name)), secrets });
});
afterEach(() => cluster.end());

/** Kafka has passwords only with TLS. */
const hasPlainLogins = (engine: string): boolean => engine !== 'kafka';

/** With the defaults, a URL without `driver` has to suit the clients for Node too. */
const README_LINE: { readonly [engine: string]: readonly string[] } = {
  postgresql: [...PG, ...ORMS, 'prisma'],
  valkey: ['ioredis', 'redis', 'bullmq', 'keyv', 'socket.io'],
  mysql: ['mysql2', ...ORMS],
  rabbitmq: ['amqplib', 'rabbitmq-client'],
  nats: ['nats', '@nats-io/transport-node'],
};

/** A server with a client: without a certificate, with the user's, and with its own. */
function deploy(engine: DatabaseEngine, forms: readonly string[]): void {
  const chart = chartFor(cluster);
  const replicas = engine.applicationName === 'nats' ? 3 : 1;
  for (const [name, tlsSecretName] of [['plain'], ['secure', 'certificate'], ['issued']]) {
    const volumeMounts = [{ name: 'stranger', mountPath: '/etc/stranger' }];
    const client = addDeployment(chart, `client-${name}`, {
      containers: forms.map((form) => ({ name: form, image: IMAGE, command: IDLE, volumeMounts })),
      volumes: [{ name: 'stranger', secret: { secretName: 'stranger' } }],
    });
    if (name === 'plain' && !hasPlainLogins(engine.applicationName)) continue;
    const servers = addServers(chart, name, engine, { tlsSecretName, replicas, tls: name !== 'plain' });
    const shop = servers.addDatabase('shop', { credentials: Credentials.fromSecretName('shop') });
    for (const form of forms) shop.connect(client, { ...FORMS[form], containers: [form] });
    if (tlsSecretName) cluster.setSecret(tlsSecretName, certificateFor(servers));
  }
  cluster.enforcesPolicies = true;
  cluster.applyAsUser(Testing.synth(chart));
}

interface Group {
  readonly engine: string;
  readonly form: string;
  readonly clients: readonly string[];
}

/** `works`, `hangs` or the error of each client, with this replacement in all variables. */
async function attempt({ engine, form, clients }: Group, pod: Pod, from = /^$/, to = ''): Promise<string[]> {
  const { stdout: environment } = await cluster.exec(pod.name, form, ['printenv']);
  const variables = environment
    .trim()
    .split('\n')
    .map((line) => line.replace(from, to));
  const run = (command: readonly string[]) => cluster.exec(pod.name, form, ['env', ...variables, ...command], 150);
  if (!PROGRAMS[clients[0]]) {
    const { status, stdout, stderr } = await run(['node', 'node.js', engine, ...clients]);
    if (status !== 0) throw new Error(stderr);
    return JSON.parse(stdout.trim().split('\n').at(-1)!);
  }
  const results = await Promise.all(clients.map((client) => run(['timeout', '45', ...PROGRAMS[client]])));
  return results.map(({ status, stderr }) => ({ 0: 'works', 124: 'hangs' })[status!] ?? stderr);
}

const HOST = /secure-(read-write|client)/;

test.each(SERVERS)('the clients of %s', async (engine, server, clientsByForm) => {
  const usual = engine === 'nats' ? 'defaults' : 'url';
  deploy(server, [...new Set([...Object.keys(clientsByForm), ...(README_LINE[engine] ? [usual] : [])])]);
  const issued = await rolledOut(cluster, 'client-issued');
  const plain = await rolledOut(cluster, 'client-plain');
  const secure = await rolledOut(cluster, 'client-secure');
  secure.setUnreachable([plain.address]);
  const groups = Object.entries(clientsByForm).map(([form, clients]) => ({ engine, form, clients }));
  const unanswered = await Promise.all(groups.map((group) => attempt(group, secure, HOST, plain.address)));

  const results: DriverResult[] = [];
  const surprises: string[] = [];
  for (const [position, group] of groups.entries()) {
    const withoutTls = hasPlainLogins(engine) ? await attempt(group, plain) : undefined;
    const withTls = await attempt(group, secure);
    const [byDefault, otherIssuer] = await Promise.all([
      attempt(group, issued),
      attempt(group, issued, /issued-authority/g, 'stranger'),
    ]);
    const [otherAuthority, otherName] = await Promise.all([
      attempt(group, secure, /secure-authority/g, 'stranger'),
      attempt(group, secure, HOST, `$&.${cluster.namespace}`),
    ]);
    for (const [index, client] of group.clients.entries()) {
      const matches = (outcomes: readonly string[], expected: RegExp): boolean => {
        const isExpected = expected.test(outcomes[index]);
        if (!isExpected) surprises.push(`${client} (${group.form}) is not ${expected}: ${outcomes[index]}`);
        return isExpected;
      };
      results.push({
        client: client.replace(/-\d$/, ''),
        version: VERSIONS[client].replace(/.*@/, ''),
        form: group.form,
        plain: withoutTls !== undefined && matches(withoutTls, /^works$/),
        encrypted: matches(withTls, /^works$/),
        byDefault: matches(byDefault, /^works$/) && matches(otherIssuer, /certificat|PKIX/i),
        checksAuthority: matches(otherAuthority, /certificat|PKIX/i),
        checksName: matches(otherName, /altnames|host ?name|is valid for/i),
        hasTimeLimit: /time(d )?out|ETIMEDOUT|deadline/i.test(unanswered[position][index]),
      });
    }
  }
  recordDrivers(engine, results);
  if (README_LINE[engine]) {
    const group = { engine, form: usual, clients: README_LINE[engine] };
    expect(await attempt(group, issued)).toEqual(group.clients.map(() => 'works'));
    if (engine === 'postgresql') {
      const outcomes = await attempt(group, issued, /issued-authority/g, 'stranger');
      expect(outcomes).toEqual(group.clients.map(() => expect.stringMatching(/certificat/i)));
    }
  }
  expect(surprises).toEqual([]);
});
