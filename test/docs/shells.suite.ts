/** Goal: the command on an engine's page opens a shell of the administrator, and servers accept the page's statements. */
import { execSync } from 'child_process';
import { snippet } from './manual';
import { Engine } from '../../src';
import { mariadbImage } from '../engines/mariadb/images';
import { mongodbImage } from '../engines/mongodb/images';
import { mysqlImage } from '../engines/mysql/images';
import { postgresqlImage } from '../engines/postgresql/images';
import { synthesized } from '../engines/shared/synthesized';
import { valkeyImage } from '../engines/valkey/images';
import { Cluster } from '../nodes/cluster';

const SQL = 'SELECT 4700 + 11;\n';

test.concurrent.each([
  ['MySQL', Engine.mysql({ version: '8.4' }), mysqlImage, snippet('reference/engines/mysql', 'kubectl exec -it shop-0 -- mysql'), SQL],
  [
    'asynchronous MySQL', Engine.mysql({ version: '8.4', asynchronous: true }), mysqlImage,
    snippet('reference/engines/mysql', 'kubectl exec -it shop-0 -- env'), SQL,
  ],
  ['MariaDB', Engine.mariadb({ version: '11.8' }), mariadbImage, snippet('reference/engines/mariadb', 'kubectl exec'), SQL],
  [
    'MongoDB', Engine.mongodb({ version: '8.0' }), mongodbImage, snippet('reference/engines/mongodb', 'kubectl exec'),
    'secret\n4710 + db.adminCommand({ listDatabases: 1 }).ok\n',
  ],
])('%s', async (_, engine, imageOf, command, input) => {
  const keyfile = execSync(snippet('reference/engines/mongodb', 'openssl'), { encoding: 'utf8' });
  const cluster = new Cluster({ imageOf, secrets: { shop: { 'password': 'secret', 'replication-password': 'other', keyfile } } });
  try {
    cluster.apply(synthesized({ name: 'shop', engine, replicas: 1, credentialsSecretName: 'shop' }));
    await cluster.settled('shop');
    // The second line is typed after the prompt for the password.
    const typed = `while read -r line; do sleep 10; echo "$line"; done | ${command}`;
    expect(await cluster.type(typed, input)).toContain('4711');
  } finally {
    await cluster.end();
  }
});

test.each([
  [
    'PostgreSQL', Engine.postgresql({ version: '17' }), postgresqlImage, 'psql -h /var/run/postgresql -U postgres', /^REINDEX$.*^ALTER DATABASE$/ms,
    [snippet('reference/engines/postgresql', 'REINDEX'), ';', snippet('reference/engines/postgresql', 'ALTER DATABASE', { '...': 'postgres' })],
  ],
  [
    'Valkey', Engine.valkey({ version: '9.1' }), valkeyImage, 'valkey-cli --no-auth-warning -a secret', /^OK\n[12]\n1\n[12]\n$/,
    ['SET a b', snippet('reference/engines/valkey', 'WAIT '), snippet('reference/engines/valkey', 'WAITAOF')],
  ],
])('statements of %s', async (_, engine, imageOf, shell, answers, lines) => {
  const cluster = new Cluster({ imageOf, secrets: { shop: { 'password': 'secret', 'replication-password': 'other' } } });
  try {
    cluster.apply(synthesized({ name: 'shop', engine, replicas: 3, credentialsSecretName: 'shop' }));
    await cluster.settled('shop');
    expect(await cluster.type(`kubectl exec -qi shop-0 -- ${shell}`, `${lines.join('\n')}\n`)).toMatch(answers);
  } finally {
    await cluster.end();
  }
});
