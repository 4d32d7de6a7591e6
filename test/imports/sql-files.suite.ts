/** Goal: the Job of `addSqlMigration` applies folders as their tools do, and runs no statement twice, on real servers. */
import { join } from 'node:path';
import { Size } from 'cdk8s';
import { loopbackAddress, Sandbox } from './sandbox';
import * as present from '../../src';
import { manifestsOf } from '../connections/clients';
import { CREATE, Files, foldersFor, step } from '../connections/sql-folders';
import { releasedLibrary } from '../disasters/released-library';
import { installed } from '../engines/shared/servers';

const HOST = loopbackAddress();
const MYSQL_OPTIONS = `--datadir=/tmp/data --socket=/tmp/socket --pid-file=/tmp/pid --bind-address=${HOST} --init-file=/tmp/init.sql`;
const MYSQL_LOGIN = {
  MYSQL_HOST: HOST,
  MYSQL_USER: 'app',
  MYSQL_PASSWORD: 'secret',
  MYSQL_PWD: 'secret',
  MYSQL_DATABASE: 'shop',
};
const MYSQL_CLIENT = '--user=app --default-character-set=utf8mb4 -N';

const SERVERS = [
  {
    engine: 'postgresql',
    version: '17',
    open: () =>
      new Sandbox([join(installed('postgresql-on-host'), 'programs/bin')], '/', {
        PGHOST: HOST,
        PGUSER: 'app',
        PGDATABASE: 'shop',
      }),
    start: `initdb -D data -U app -E UTF8 --no-sync; echo 'host all all all trust' >> data/pg_hba.conf
      exec postgres -D data -h ${HOST} -k '' -c fsync=off -c dynamic_shared_memory_type=mmap`,
    reset: 'dropdb --if-exists shop; createdb shop',
    ask: 'psql -XAtc',
  },
  {
    engine: 'mysql',
    version: '9.7',
    open: () => new Sandbox([], installed('sid'), MYSQL_LOGIN),
    start: `mysqld --no-defaults --initialize-insecure --datadir=/tmp/data
      exec mysqld --no-defaults --mysqlx=OFF --secure-file-priv=NULL ${MYSQL_OPTIONS}`,
    reset: `mysql ${MYSQL_CLIENT} -e 'DROP DATABASE IF EXISTS shop; CREATE DATABASE shop'`,
    ask: `mysql ${MYSQL_CLIENT} shop -e`,
  },
  {
    engine: 'mariadb',
    version: '11.8',
    open: () => new Sandbox([], installed('trixie'), MYSQL_LOGIN),
    start: `mariadb-install-db --no-defaults --force --skip-test-db --datadir=/tmp/data
      exec mariadbd --no-defaults ${MYSQL_OPTIONS}`,
    reset: `mariadb ${MYSQL_CLIENT} -e 'DROP DATABASE IF EXISTS shop; CREATE DATABASE shop'`,
    ask: `mariadb ${MYSQL_CLIENT} shop -e`,
  },
] as const;

const released = releasedLibrary('1.5.0');

describe.each(SERVERS)('$engine', ({ engine, version, open, start, reset, ask }) => {
  let sandbox: Sandbox;
  let runs = 0;
  beforeAll(async () => {
    sandbox = open();
    sandbox.write('init.sql', "CREATE USER app IDENTIFIED BY 'secret';\nGRANT ALL ON shop.* TO app;\n");
    await sandbox.start(start, reset);
  });
  beforeEach(() => sandbox.run(reset));
  afterAll(() => sandbox.end());

  /** Runs the container `migrate`. It rejects with the output if the container fails. */
  function migrate(files: Files, { Credentials, Defaults, Engine, StatefulDatabase } = present): Promise<string> {
    // With these defaults, the script is in the command.
    const props = {
      defaults: Defaults.V1_3,
      credentials: Credentials.generated(),
      replicas: 1,
      storage: Size.gibibytes(10),
    };
    const objects = manifestsOf((chart) =>
      new StatefulDatabase(chart, 'db', { ...props, engine: Engine[engine]({ version }) })
        .addDatabase('shop')
        .addSqlMigration({ files }),
    );
    const { data, binaryData = {} } = objects.find((object) => object.data?.['.index']);
    const folder = `sql-${++runs}`;
    for (const [name, text] of Object.entries<string>(data)) sandbox.write(`${folder}/${name}`, text);
    for (const [name, text] of Object.entries<string>(binaryData))
      sandbox.write(`${folder}/${name}`, Buffer.from(text, 'base64'));
    const containers = objects.flatMap(({ spec }) => spec?.template?.spec.initContainers ?? []);
    const [, , script] = containers.find(({ name }) => name === 'migrate').command;
    sandbox.write('migrate.sh', script.replaceAll('/sql/', `/tmp/${folder}/`));
    return sandbox.run('sh migrate.sh');
  }

  const done = (): Promise<string> => sandbox.run(`${ask} 'SELECT done FROM steps' 2> /dev/null`);

  test.each(foldersFor(engine === 'postgresql' ? engine : 'mysql'))(
    'a folder of $tool runs once',
    async ({ files, expected }) => {
      await migrate(files);
      await migrate(files);
      expect(await done()).toBe(expected);
    },
  );

  test('a file with two transactions is not repeated, and runs again when it is corrected', async () => {
    const files = { '1.sql': CREATE, '2.sql': `BEGIN; ${step('a')} COMMIT; BEGIN; DELETE FROM missing; COMMIT;` };
    for (const cause of ['missing', '2.sql', '2.sql']) await expect(migrate(files)).rejects.toThrow(cause);
    expect(await done()).toBe('a');
    for (let run = 0; run < 2; run++) await migrate({ ...files, '2.sql': step('b') });
    expect(await done()).toBe('ab');
  });

  test('a file of one transaction is tried again', async () => {
    const files = { '1.sql': CREATE, '2.sql': `BEGIN; ${step('a')} DELETE FROM missing; COMMIT;` };
    await expect(migrate(files)).rejects.toThrow('missing');
    await sandbox.run(`${ask} 'CREATE TABLE missing (id int)'`);
    await migrate(files);
    expect(await done()).toBe('a');
  });

  test('files that release 1.5.0 has recorded do not run again', async () => {
    const files = {
      '1.sql': CREATE,
      '2.sql': `-- migrate:up\n${step('a')}-- migrate:down\n${step('b')}`,
      '3.down.sql': step('c'),
      '3.up.sql': `${step('d')} COMMIT; ${step('e')}`,
    };
    await migrate(files, released);
    await migrate({ ...files, '4.sql': step('f') });
    expect(await done()).toBe('abcdef');
  });
});
