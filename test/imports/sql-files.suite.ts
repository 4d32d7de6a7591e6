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
    session: 'psql -XAtq',
  },
  {
    engine: 'mysql',
    version: '9.7',
    open: () => new Sandbox([], installed('sid'), MYSQL_LOGIN),
    start: `mysqld --no-defaults --initialize-insecure --datadir=/tmp/data
      exec mysqld --no-defaults --mysqlx=OFF --log-bin-trust-function-creators --secure-file-priv=NULL ${MYSQL_OPTIONS}`,
    reset: `mysql ${MYSQL_CLIENT} -e 'DROP DATABASE IF EXISTS shop; CREATE DATABASE shop'`,
    ask: `mysql ${MYSQL_CLIENT} shop -e`,
    session: `mysql ${MYSQL_CLIENT} --unbuffered shop`,
  },
  {
    engine: 'mariadb',
    version: '11.8',
    open: () => new Sandbox([], installed('trixie'), MYSQL_LOGIN),
    start: `mariadb-install-db --no-defaults --force --skip-test-db --datadir=/tmp/data
      exec mariadbd --no-defaults ${MYSQL_OPTIONS}`,
    reset: `mariadb ${MYSQL_CLIENT} -e 'DROP DATABASE IF EXISTS shop; CREATE DATABASE shop'`,
    ask: `mariadb ${MYSQL_CLIENT} shop -e`,
    session: `mariadb ${MYSQL_CLIENT} --unbuffered shop`,
  },
] as const;

const released = releasedLibrary('1.5.0');

describe.each(SERVERS)('$engine', ({ engine, version, open, start, reset, ask, session }) => {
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
  function migrate(files: Files, { Credentials, Engine, StatefulDatabase } = present): Promise<string> {
    const props = {
      ...(StatefulDatabase !== present.StatefulDatabase && { defaults: '1.4' as any }),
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
    const [, script] = objects
      .flatMap((object) => Object.entries<string>(object.data ?? {}))
      .find(([key]) => /migrate(-with-retries)?\.sh$/.test(key))!;
    sandbox.write('migrate.sh', script.replaceAll('/sql/', `/tmp/${folder}/`));
    // On real servers, the role has this setting: test/application/locks.suite.ts.
    return sandbox.run(`PGOPTIONS='-c lock_timeout=1s' sh migrate.sh 2>&1 | tee migrate.log`);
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

  describe('while a transaction has read the table `busy`', () => {
    const ALTER = 'ALTER TABLE busy ADD note int;\n';
    const logged = (text: string): Promise<string> =>
      sandbox.run(`for _ in $(seq 300); do grep -qs '${text}' migrate.log && exit; sleep 0.2; done; exit 1`);

    /** Returns the function that ends the transaction. */
    async function beginReading(): Promise<() => Promise<unknown>> {
      await migrate({ '1.sql': `${CREATE}CREATE TABLE busy (id int PRIMARY KEY);` });
      await sandbox.run('rm -f release read migrate.log');
      const reader =
        sandbox.run(`{ echo 'BEGIN; SELECT count(*) FROM busy;'; until [ -e release ]; do sleep 0.2; done; } |
        ${session} > read`);
      await sandbox.run('until [ -s read ]; do sleep 0.2; done');
      return () => sandbox.run('touch release').then(() => reader);
    }

    const TRIGGER = 'CREATE TRIGGER t BEFORE INSERT ON busy FOR EACH ROW BEGIN SET NEW.id = NEW.id; END';
    test.each<[string, string, string]>([
      ['one change', ALTER, ''],
      ['changes around it', `${step('a')}${ALTER}${step('b')}`, 'ab'],
      [
        'all in one line',
        `${step('a')} /* ;\n */ ${step('b')} ${ALTER} ${step('c')}`.replace(/;\n(?! \*)/g, ';'),
        'abc',
      ],
      ['two transactions', `BEGIN; ${step('a')} COMMIT; BEGIN; ${step('b')} ${ALTER} COMMIT; ${step('c')}`, 'abc'],
      ['no transaction', `-- +goose NO TRANSACTION\n${step('a')}CREATE TABLE b (id int);\n${ALTER}${step('b')}`, 'ab'],
      ...(engine === 'postgresql'
        ? []
        : ([
            ['a variable', `SET @v = 'v';\nCREATE TABLE b (id int);\n${ALTER}UPDATE steps SET done = @v;`, 'v'],
            ['a trigger', TRIGGER, ''],
            ['a delimiter', `${step('a')}DELIMITER $$\n${TRIGGER}$$\nDELIMITER ;\n${step('b')}`, 'ab'],
          ] as [string, string, string][])),
    ])('a file with %s lets writes pass, and then runs each statement once', async (_, text, expected) => {
      const release = await beginReading();
      const migration = migrate({ '2.sql': text });
      try {
        await logged('tries again');
        await sandbox.run(`${ask} 'INSERT INTO busy (id) VALUES (1)'`);
      } finally {
        await release();
      }
      await migration;
      expect(await done()).toBe(expected);
    });

    test('a file that needs a temporary table stops, and repeats nothing', async () => {
      const release = await beginReading();
      const text = `${step('a')}COMMIT; CREATE TEMPORARY TABLE t (id int); ${ALTER} DELETE FROM t;`;
      await expect(migrate({ '2.sql': text }).finally(release)).rejects.toThrow('2.sql');
      expect(await done()).toBe('a');
    });

    if (engine !== 'postgresql') return;
    test('an index that is built concurrently waits beyond the timeout, and is valid', async () => {
      await migrate({ '1.sql': CREATE });
      const writer = sandbox.run(`${ask} 'DELETE FROM steps WHERE false; SELECT pg_sleep(5)'`);
      await sandbox.run(`until ${ask} 'SELECT wait_event FROM pg_stat_activity' | grep -q PgSleep; do sleep 0.1; done`);
      const log = await migrate({ '2.sql': 'CREATE INDEX CONCURRENTLY IF NOT EXISTS by_done ON steps (done)' });
      await writer;
      expect(log).not.toContain('55P03');
      expect(await sandbox.run(`${ask} "SELECT indisvalid FROM pg_index WHERE indexrelid = 'by_done'::regclass"`)).toBe(
        't',
      );
    });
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
