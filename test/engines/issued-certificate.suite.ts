/** Goal: servers with a certificate that their database issues lose no write while it is renewed, or its CA replaced. */
import { X509Certificate } from 'node:crypto';
import { ELASTICSEARCH } from './elasticsearch/target';
import { OPENSEARCH } from './opensearch/target';
import { snippets } from '../docs/manual';
import { Fixture } from '../fixture/fixture';
import { survives } from '../fixture/judge';
import { commandsOfRefusal } from '../refusals/advice';
import { readSecret } from '../fixture/secrets';
import { hostOf } from '../fixture/target';
import { MARIADB } from './mariadb/target';
import { POSTGRESQL } from './postgresql/target';
import { VALKEY } from './valkey/target';
import { withDatabase } from './shared/steps';
import { withOpenssl } from './shared/renewal';

const STEPS = snippets('how-to/run-a-database', 'sh', 'kubectl patch secret search-issued-ca').map(({ text }) =>
  text.replaceAll('search-', 'shop-'),
);

describe.each([OPENSEARCH, ELASTICSEARCH])('$descriptor.title', (target) => {
  let database: Fixture;
  beforeAll(() => (database = new Fixture(target, { props: { tlsSecretName: undefined } })).start());
  afterAll(() => database.end());

  const issued = () => readSecret(database.cluster, 'shop-issued-certificate');

  /** Waits until each server shows the certificate of the Secret, to clients and to the other servers. */
  async function loaded(): Promise<void> {
    const { cluster, pods } = database;
    const { serialNumber } = new X509Certificate(issued()['tls.crt']);
    for (const address of pods.flatMap((pod) => [9200, 9300].map((port) => `${cluster.pod(pod).address}:${port}`))) {
      const show = `openssl s_client -connect ${address} < /dev/null | openssl x509 -noout -serial`;
      await cluster.until(`${address} shows it`, async () =>
        (await withOpenssl(cluster, show)).stdout.includes(serialNumber),
      );
    }
  }

  async function changed(key: string, act: () => Promise<unknown>): Promise<void> {
    const before = issued()[key];
    await act();
    await database.cluster.until(`${key} has changed`, () => issued()[key] !== before);
  }

  test('a lifetime of minutes', async () => {
    const { cluster, runs } = database;
    const lasts = (seconds: number) =>
      cluster.type(`kubectl set env deployment/shop-accounts -c passwords CERTIFICATE_SECONDS=${seconds}`);
    const renewTwice = async () => {
      await lasts(240);
      await cluster.type('kubectl rollout status deployment/shop-accounts');
      await changed('tls.crt', () => cluster.type('kubectl delete secret shop-issued-certificate'));
      await cluster.until('it is issued again', () => issued()['tls.crt'] !== undefined);
      await loaded();
      const { validToDate } = new X509Certificate(issued()['tls.crt']);
      await cluster.until('the first one has expired', () => Date.now() > validToDate.getTime());
      await changed('tls.crt', () => lasts(365 * 86_400));
      await loaded();
    };
    await survives(database, 'the certificate is renewed', renewTwice, { table: 'disasters' });
    expect(database.runs).toEqual(runs);
  });

  test('a lost CA is replaced with the steps of its refusal and of the manual', async () => {
    const { cluster, runs } = database;
    const old = issued()['ca.crt'];
    await cluster.type('kubectl delete secret shop-issued-ca');
    const [pod] = cluster.podsNamed('shop-accounts-');
    const [begin] = await commandsOfRefusal(cluster, 'ca-unusable', pod.name);
    await changed('ca.crt', () => cluster.type(begin));
    await cluster.type(STEPS[0]);
    const hasFiles = (name: string) => database.run(name, 'cat config/certificates/ca.crt');
    for (const name of database.pods)
      await cluster.until(`${name} trusts both`, async () => (await hasFiles(name)).stdout === issued()['ca.crt']);
    await changed('tls.crt', () => cluster.type(STEPS[1]));
    await loaded();
    await changed('ca.crt', () => cluster.type(STEPS[2]));
    expect([issued()['ca.crt'].includes(old), database.runs]).toEqual([false, runs]);
    // The new pod has only the new CA, and the others have to accept it.
    await cluster.delete('shop-2');
    await database.settled();
  });
});

test.each([
  { title: 'PostgreSQL', target: POSTGRESQL },
  { title: 'Valkey', target: VALKEY },
  { title: 'an asynchronous replica', target: MARIADB, options: { asynchronous: true } },
])('$title offers a certificate that lasts minutes', ({ target, options }) =>
  withDatabase(
    target,
    { options, props: { replicas: options ? 2 : 3 }, connect: { withTls: {} } },
    async (database) => {
      const { cluster, client, pods, runs } = database;
      const current = () => new X509Certificate(readSecret(cluster, 'shop-issued-certificate')['tls.crt']);
      const isServed = async () => {
        const serials = await Promise.all(pods.map((pod) => client.ask<string>('served', { server: hostOf(pod) })));
        return serials.every((serial) => serial === current().serialNumber);
      };
      const outliveOne = async () => {
        await cluster.type('kubectl set env deployment/shop-accounts -c passwords CERTIFICATE_SECONDS=300');
        await cluster.type('kubectl rollout status deployment/shop-accounts');
        await cluster.type('kubectl delete secret shop-issued-certificate');
        await cluster.until('it is issued again', () => 'tls.crt' in readSecret(cluster, 'shop-issued-certificate'));
        const { validToDate, serialNumber } = current();
        await cluster.until('the servers show it', isServed);
        await cluster.until('it is renewed', () => current().serialNumber !== serialNumber);
        await cluster.until('the servers show the next one', isServed);
        await cluster.until('the first one has expired', () => Date.now() > validToDate.getTime());
      };
      await survives(database, 'the issued certificate is renewed', outliveOne, { table: 'disasters' });
      expect(database.runs).toEqual(runs);
    },
  ),
);
