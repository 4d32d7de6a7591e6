/** Goal: the command on an engine's page opens a shell of the administrator, and servers accept the page's statements. */
import { execSync } from 'child_process';
import { snippet } from './manual';
import { Credentials, DatabaseEngine, Engine } from '../../src';
import { mariadbImage } from '../engines/mariadb/images';
import { mongodbImage } from '../engines/mongodb/images';
import { mysqlImage } from '../engines/mysql/images';
import { postgresqlImage } from '../engines/postgresql/images';
import { withCluster } from '../engines/shared/drill';
import { synthesized } from '../engines/shared/synthesized';
import { valkeyImage } from '../engines/valkey/images';
import { Cluster } from '../nodes/cluster';
import { Image } from '../nodes/image';

const SQL = 'SELECT 4700 + 11;\n';

function withServers(
  engine: DatabaseEngine,
  imageOf: (name: string) => Image,
  replicas: number,
  check: (cluster: Cluster) => Promise<void>,
) {
  const keyfile = execSync(snippet('reference/engines/mongodb', 'openssl'), { encoding: 'utf8' });
  return withCluster(
    { imageOf, secrets: { shop: { 'password': 'secret', 'replication-password': 'other', keyfile } } },
    async (cluster) => {
      cluster.apply(synthesized({ name: 'shop', engine, replicas, credentials: Credentials.fromSecretName('shop') }));
      await cluster.settled('shop');
      await check(cluster);
    },
  );
}

test.concurrent.each([
  [
    'MySQL',
    Engine.mysql({ version: '8.4' }),
    mysqlImage,
    snippet('reference/engines/mysql', 'kubectl exec -it shop-0 -- mysql'),
    SQL,
  ],
  [
    'asynchronous MySQL',
    Engine.mysql({ version: '8.4', asynchronous: true }),
    mysqlImage,
    snippet('reference/engines/mysql', 'kubectl exec -it shop-0 -- env'),
    SQL,
  ],
  [
    'MariaDB',
    Engine.mariadb({ version: '11.8' }),
    mariadbImage,
    snippet('reference/engines/mariadb', 'kubectl exec -it'),
    SQL,
  ],
  [
    'MongoDB',
    Engine.mongodb({ version: '8.0' }),
    mongodbImage,
    snippet('reference/engines/mongodb', 'kubectl exec -it'),
    'secret\n4710 + db.adminCommand({ listDatabases: 1 }).ok\n',
  ],
])('%s', async (_, engine, imageOf, command, input) => {
  // The second line is typed after the prompt for the password.
  const typed = `while read -r line; do sleep 10; echo "$line"; done | ${command}`;
  await withServers(engine, imageOf, 1, async (cluster) => {
    expect(await cluster.type(typed, input)).toContain('4711');
  });
});

test.each([
  [
    'PostgreSQL',
    Engine.postgresql({ version: '17' }),
    postgresqlImage,
    'psql -h /var/run/postgresql -U postgres',
    /^REINDEX$.*^ALTER DATABASE$/ms,
    [
      snippet('reference/engines/postgresql', 'REINDEX'),
      ';',
      snippet('reference/engines/postgresql', 'ALTER DATABASE', { '...': 'postgres' }),
    ],
  ],
  [
    'Valkey',
    Engine.valkey({ version: '9.1' }),
    valkeyImage,
    'valkey-cli --no-auth-warning -a secret',
    /^OK\n[12]\n1\n[12]\n$/,
    ['SET a b', snippet('reference/engines/valkey', 'WAIT '), snippet('reference/engines/valkey', 'WAITAOF')],
  ],
])('statements of %s', async (_, engine, imageOf, shell, answers, lines) => {
  await withServers(engine, imageOf, 3, async (cluster) => {
    expect(await cluster.type(`kubectl exec -qi shop-0 -- ${shell}`, `${lines.join('\n')}\n`)).toMatch(answers);
  });
});
