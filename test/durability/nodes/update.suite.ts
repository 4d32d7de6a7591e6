/** Servers of 1.2.0 note no history and do not name themselves. The guards have to work beside them, and on their data. */
import { Size, Testing } from 'cdk8s';
import { mysql, postgresql, valkey } from './clients';
import { Servers } from './servers';
import { releasedLibrary } from '../../disasters/released-library';
import { deploy, endedAfter } from '../../engines/shared/drill';

const ALL = [0, 1, 2];
const { Engine, StatefulDatabase } = releasedLibrary('1.2.0');

test.concurrent.each([
  { name: 'PostgreSQL', client: postgresql({}), engine: Engine.postgresql({ version: '17' }) },
  { name: 'Valkey', client: valkey(false), engine: Engine.valkey({ version: '9.1', sentinel: false }) },
  { name: 'Sentinel', client: valkey(true), engine: Engine.valkey({ version: '9.1' }) },
  { name: 'MariaDB', client: mysql('mariadb', true), engine: Engine.mariadb({ version: '11.8', asynchronous: true }) },
  { name: 'Galera', client: mysql('mariadb', false), engine: Engine.mariadb({ version: '11.8' }) },
])('$name: a database of 1.2.0 rolls to the present scripts, and keeps its data', ({ client, engine }) =>
  endedAfter(new Servers(client), async (servers) => {
    const chart = Testing.chart();
    const storage = Size.gibibytes(1);
    new StatefulDatabase(chart, 'db', { name: 'db', engine, replicas: 3, storage, credentialsSecretName: 'db' });
    await deploy(servers.cluster, Testing.synth(chart));
    await servers.write('first', ALL);
    await servers.deploy(3);
    await servers.expectWord('first', ALL);
  }),
);
