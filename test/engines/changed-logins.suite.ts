/**
 * Goal: the servers repair a declared login that somebody has changed by hand, and `diagnose` names writes that are
 * refused. runbooks/diagnose-one-server.suite.ts has the cases of PostgreSQL.
 */
import { MARIADB } from './mariadb/target';
import { MONGODB } from './mongodb/target';
import { MYSQL } from './mysql/target';
import { ONE_SERVER, PASSWORD } from './shared/revocations';
import { withDatabase } from './shared/steps';
import { valkeyCommand } from './valkey/sentinel';
import { VALKEY } from './valkey/target';
import { Access, Credentials } from '../../src';
import type { Fixture, Target } from '../fixture/fixture';
import { untilDiagnosis } from '../runbooks/diagnosed';

interface Engine {
  readonly target: Target;
  readonly logIn: (user: string) => string;
  /** By the user whom each change locks out. */
  readonly changes: { readonly [user: string]: string };
  readonly writes?: { readonly stop: string; readonly resume: string };
}

function ofMysql(target: Target): Engine {
  const client = target.descriptor.name;
  const sql = (text: string): string => `${client} -e "${text}"`;
  return {
    target,
    logIn: (user) =>
      `MYSQL_PWD=${PASSWORD} ${client} --no-defaults -S /run/mysqld/mysqld.sock -u ${user} -e 'DO 1' shop`,
    changes: {
      changed: sql("ALTER USER changed IDENTIFIED BY 'by hand'"),
      expired: sql('ALTER USER expired PASSWORD EXPIRE'),
      locked: sql('ALTER USER locked ACCOUNT LOCK'),
      dropped: sql('DROP USER dropped'),
    },
    writes: { stop: sql('SET GLOBAL read_only = ON'), resume: sql('SET GLOBAL read_only = OFF') },
  };
}

const mongosh = (code: string): string => `HOME=/tmp mongosh --quiet -u root -p "$PASSWORD" admin --eval '${code}'`;

const ENGINES: readonly Engine[] = [
  ofMysql(MYSQL),
  ofMysql(MARIADB),
  {
    target: MONGODB,
    logIn: (user) =>
      `HOME=/tmp mongosh --quiet -u ${user} -p ${PASSWORD} admin --eval 'db.getSiblingDB("shop").items.findOne()'`,
    changes: {
      changed: mongosh('db.changeUserPassword("changed", "by-hand")'),
      dropped: mongosh('db.dropUser("dropped")'),
    },
  },
  {
    target: VALKEY,
    logIn: (user) => `valkey-cli -e --no-auth-warning --user ${user} --pass ${PASSWORD} acl whoami | grep -x ${user}`,
    changes: {
      changed: valkeyCommand('acl setuser changed resetpass'),
      locked: valkeyCommand('acl setuser locked off'),
      dropped: valkeyCommand('acl deluser dropped'),
    },
    writes: {
      stop: valkeyCommand('config set min-replicas-to-write 5'),
      resume: valkeyCommand('config set min-replicas-to-write 0'),
    },
  },
];

const untilState = (database: Fixture, wanted: string) =>
  untilDiagnosis(database, 'all is well', ({ sets: [{ state }] }) => state === wanted);

test.each(ENGINES)('$target.descriptor.title', ({ target, logIn, changes, writes }) => {
  const users = Object.keys(changes);
  const credentials = Credentials.fromSecretName('login');
  const declare: Parameters<Fixture['deploy']>[0] = {
    declare: (servers) => {
      const shop = servers.addDatabase('shop');
      for (const user of users) shop.addRole(user, { access: Access.READ_WRITE, credentials });
    },
  };
  return withDatabase(target, { ...ONE_SERVER, ...declare }, async (database) => {
    const logsIn = async (user: string): Promise<boolean> => (await database.run(0, logIn(user))).status === 0;
    for (const user of users) {
      expect([user, await logsIn(user)]).toEqual([user, true]);
      await database.ask(0, changes[user]);
      expect([user, await logsIn(user)]).toEqual([user, false]);
    }
    for (const user of users) await database.cluster.until(`${user} logs in`, () => logsIn(user));
    await untilState(database, 'SETTLED');
    if (writes === undefined) return;

    await database.ask(0, writes.stop);
    await untilState(database, 'STUCK');
    expect(await database.cluster.type(`kubectl logs deployment/${database.name}-accounts -c check`)).toContain(
      '(writes-refused)',
    );
    await database.ask(0, writes.resume);
    await untilState(database, 'SETTLED');
  });
});
