/** Goal: a server that copies another one gets each change of the schema that is made meanwhile. */
import { mariadbImage } from './images';
import { Credentials, Engine } from '../../../src';
import { ask, deploy, withCluster } from '../shared/drill';
import { synthesized } from '../shared/synthesized';

const PROPS = { imageOf: mariadbImage, secrets: { passwords: { password: 'secret' } } };
const OTHERS = ['db-0', 'db-1'];
const VIEWS = `mariadb -NBe "SELECT table_name FROM information_schema.tables WHERE table_schema = 'shop' ORDER BY 1"`;

/** Views are files outside of InnoDB, so mariadb-backup does not notice that it has missed one. */
const CREATE_VIEWS = `number=0
  while [ ! -e /tmp/stop ]; do
    number=$((number + 1))
    echo "CREATE VIEW \\\`$HOSTNAME $number\\\` AS SELECT 1;"
    sleep 0.03
  done | mariadb --force shop`;

test('a server that has lost its volume gets the views that are created during its state transfer', () =>
  withCluster(PROPS, async (cluster) => {
    // A mode of the user must not replace that of the library.
    const engine = Engine.mariadb({ version: '11.8', configuration: { wsrep_mode: 'REQUIRED_PRIMARY_KEY' } });
    await deploy(
      cluster,
      synthesized({ name: 'db', engine, replicas: 3, credentials: Credentials.fromSecretName('passwords') }),
    );
    await ask(cluster, 'db-0', 'mariadb -e "CREATE DATABASE shop"');
    cluster.absent.add('db-2');
    await cluster.delete('db-2');
    cluster.loseClaim('data-db-2');

    // Galera chooses the donor. Only the statements of the other server can pass its locks.
    const writers = OTHERS.map((pod) => cluster.exec(pod, 'mariadb', ['bash', '-c', CREATE_VIEWS], 900));
    cluster.bringBack('db-2');
    const hasCopied = () => cluster.pods.get('db-2')?.log('mariadb').includes('SST received') ?? false;
    await cluster.until('db-2 has a copy', hasCopied);
    for (const pod of OTHERS) await ask(cluster, pod, 'touch /tmp/stop');
    await Promise.all(writers);
    await cluster.settled('db');

    const views = (await ask(cluster, 'db-0', VIEWS)).split('\n');
    const copied = new Set((await ask(cluster, 'db-2', VIEWS)).split('\n'));
    expect(views).toEqual(expect.arrayContaining(['db-0 100', 'db-1 100']));
    expect(views.filter((view) => !copied.has(view))).toEqual([]);
    expect(await ask(cluster, 'db-2', 'mariadb -NBe "SELECT @@wsrep_mode"')).toContain('REQUIRED_PRIMARY_KEY');
  }));
