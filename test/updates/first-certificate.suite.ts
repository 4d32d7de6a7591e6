/** Goal: a running database of 1.7.0 gets its certificate under load, and no login of an old or a new pod fails. */
import { JsonPatch } from 'cdk8s';
import { releasedLibrary } from '../disasters/released-library';
import { answerOfPlan } from '../edits/steps';
import { MARIADB } from '../engines/mariadb/target';
import { MONGODB } from '../engines/mongodb/target';
import { MYSQL } from '../engines/mysql/target';
import { POSTGRESQL } from '../engines/postgresql/target';
import { RABBITMQ } from '../engines/rabbitmq/target';
import { endedAfter } from '../engines/shared/drill';
import { backUp } from '../engines/shared/steps';
import { backedUp } from '../engines/shared/synthesized';
import { VALKEY } from '../engines/valkey/target';
import { Client } from '../fixture/client';
import { Edit } from '../fixture/example';
import { builtIn, Fixture, Target } from '../fixture/fixture';
import { judge } from '../fixture/judge';
import { CLIENT } from '../fixture/program';
import { Recording } from '../fixture/recording';
import { readSecret } from '../fixture/secrets';

/** A server that restarts closes connections, and refuses new ones. These errors have another cause. */
const FAILED_LOGIN =
  /x509|bad certificate|refused TLS|not support TLS|TLS handshake$|pg_hba|password|Access denied|AuthenticationFailed|WRONGPASS|NOAUTH|insecure transport|ACCESS_REFUSED/i;

const POOLED: Edit = {
  declare: (servers) => {
    servers.addPooler().addJsonPatch(JsonPatch.replace('/spec/replicas', 1));
    return servers.addDatabase('orders');
  },
};

/** The client of the image tries TLS by itself. That of MariaDB also verifies, without a CA. */
const logIn = (client: string): string =>
  `MYSQL_PWD=$MYSQL_PASSWORD ${client} -h "$MYSQL_HOST" -u "$MYSQL_USER" -NBe "SHOW STATUS LIKE 'Ssl_version'"`;

async function galera(database: Fixture): Promise<void> {
  const encrypts = async () => (await database.ask(0, 'cat /tmp/encryption')).includes('yes');
  // A new server gets its copy in the way of the cluster that runs.
  await database.cluster.type('kubectl delete pvc data-shop-2 --wait=false && kubectl delete pod shop-2');
  await database.settled();
  expect(await encrypts()).toBe(false);
  await database.cluster.type(`kubectl delete pod ${database.pods.join(' ')}`);
  await database.settled();
  expect(await encrypts()).toBe(true);
}

async function mongodb(database: Fixture): Promise<void> {
  const mode = `db.getSiblingDB("admin").auth("root", process.env.PASSWORD);
    quit(db.adminCommand({ getParameter: 1, tlsMode: 1 }).tlsMode === "preferTLS" ? 0 : 1)`;
  for (const pod of database.pods) await database.ask(pod, `mongosh --quiet --eval '${mode}'`);
}

type Row = [title: string, target: Target, edit: Edit, later?: (database: Fixture) => Promise<void>];
const ROWS: Row[] = [
  ['PostgreSQL', POSTGRESQL, {}],
  ['a pooler', POSTGRESQL, POOLED],
  ['MySQL', MYSQL, {}],
  ['MariaDB', MARIADB, {}, galera],
  ['an asynchronous replica', MARIADB, { options: { asynchronous: true }, props: { replicas: 2 } }],
  ['MongoDB', MONGODB, {}, mongodb],
  ['Valkey', VALKEY, {}],
  ['RabbitMQ', RABBITMQ, {}],
];

test.each(ROWS.map(([title, target, edit, later]) => ({ title, target, edit, later })))(
  '$title',
  ({ target, edit, later }) =>
    endedAfter(new Fixture(target, edit), async (database) => {
      const { cluster } = database;
      cluster.enforcesPolicies = true;
      await database.start({ library: releasedLibrary('1.7.0') });
      const { client: oldClient } = database;
      const old = await database.record();
      const objects = database.synthesize({ connect: { withTls: {} }, props: backedUp() });
      expect(answerOfPlan(database, objects)).toMatch(/^rolls/);

      // The rollout may stop before any server has the certificate.
      cluster.claim('backups');
      cluster.apply(builtIn(objects).filter(({ kind }) => kind !== 'StatefulSet'));
      await backUp(database);

      // As in the rollout of a Deployment, the old pod of the application stays until the new one works.
      cluster.apply(builtIn(objects));
      const { template } = objects.find(({ metadata }) => metadata.name === CLIENT).spec;
      const fresh = new Recording(cluster, new Client(cluster, template, oldClient.config), { workers: ['', ''] });
      await cluster.until('it is issued', () => 'tls.crt' in readSecret(cluster, 'shop-issued-certificate'));
      expect(Object.keys(readSecret(cluster, 'shop-issued-certificate'))).not.toContain('offered-ca.crt');
      await database.settled();
      await Promise.all([old.moreWrites(), fresh.moreWrites()]);
      const { name } = target.descriptor;
      if (['mysql', 'mariadb'].includes(name))
        expect(await database.asApplication(logIn(name))).toMatchObject({
          status: 0,
          stdout: expect.stringContaining('TLSv1'),
        });

      database.calls.push(...(await fresh.end()));
      await database.stop(old);
      const failed = [old, fresh].flatMap(({ failedConnections }) => failedConnections);
      expect(failed.filter((error) => FAILED_LOGIN.test(error))).toEqual([]);
      database.adopt(objects);
      await later?.(database);
      await backUp(database);
      expect(await judge(database, await database.record())).toMatchObject({ lost: [], foreign: [] });
      expect(await database.client.ask('served')).toMatch(/^[0-9A-F]+$/);
    }),
);
