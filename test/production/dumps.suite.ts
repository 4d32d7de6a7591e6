/** Goal: a dump gives way to a change of its table although the program has no migration yet, and then succeeds. */
import { small } from '../disasters/limits';
import { clientOf } from '../engines/mysql/busy';
import { MYSQL } from '../engines/mysql/target';
import { POSTGRESQL } from '../engines/postgresql/target';
import { untilLogged } from '../engines/postgresql/waits';
import { endedAfter } from '../engines/shared/drill';
import { Fixture } from '../fixture/fixture';
import { DUMP_GIVES_WAY, pattern } from '../messages';

const ENGINES = [
  {
    target: POSTGRESQL,
    client: 'psql -c',
    sessions: `psql -c "SELECT query FROM pg_stat_activity WHERE usename = 'backup'" | grep 'COPY public.*bulk'`,
  },
  {
    target: MYSQL,
    client: `${clientOf(MYSQL)} -e`,
    sessions: "mysql -e 'SHOW PROCESSLIST' | grep 'SQL_NO_CACHE.*bulk'",
  },
];

test.each(ENGINES)('$target.server', ({ target, client, sessions }) =>
  endedAfter(new Fixture(target, small({ props: { replicas: 1 } })), async (database) => {
    const { cluster } = database;
    await database.start();
    // The client creates its tables when it records.
    await database.stop(await database.record());
    await database.client.import(40, 40);
    cluster.provision('backups', 500);
    // The dump waits for the server until its link is slow.
    cluster.pod('shop-0').setFrozen(true);
    await cluster.type('kubectl create job slow --from=cronjob/shop-backup');
    await cluster.until('the backup runs', () => cluster.podsNamed('slow').some((pod) => pod.hasStarted('backup')));
    const [backup] = cluster.podsNamed('slow');
    backup.throttle('1mbit');
    cluster.pod('shop-0').setFrozen(false);
    await database.ask(0, sessions);
    const change = `${client} 'ALTER TABLE disasters_bulk ADD note text'`;
    expect(await database.asApplication(change)).toMatchObject({ status: 0 });
    backup.throttle();
    await untilLogged(database, backup.name, 'backup', pattern`${DUMP_GIVES_WAY}.*Wrote shop-`);
  }),
);
