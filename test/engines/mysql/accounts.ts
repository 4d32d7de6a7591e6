import { Access } from '../../../src';
import { AccountsSubject, AccountsTrial, SET } from '../shared/accounts';

/** The client of an application, and the further tests, for all forms of MySQL and MariaDB. */
export function mysqlAccounts(program: 'mariadb' | 'mysql'): Pick<AccountsSubject, 'client' | 'more'> {
  const login = `MYSQL_PWD="$MYSQL_PASSWORD" ${program} -h "$MYSQL_HOST" -P "$MYSQL_PORT" -u "$MYSQL_USER" "$MYSQL_DATABASE"`;
  const sql = (statement: string) => `${login} -NBe '${statement}'`;
  const count = sql('SELECT COUNT(*) FROM items');
  const write = sql('INSERT INTO items () VALUES ()');
  // In Galera, CREATE TABLE IF NOT EXISTS aborts the transactions of other clients on that table.
  const create = `{ ${count} || ${sql('CREATE TABLE items (id serial PRIMARY KEY)')}; } > /dev/null 2>&1`;

  const more = (trial: AccountsTrial) =>
    test('the passwords of the servers change, and lowered access is taken back', async () => {
      const { cluster } = trial;
      const stringData = { 'password': 'new: "one\'s\n', 'replication-password': "new: a\\b'" };
      const restarts = trial.servers.map((each) => each.restarts);
      cluster.kubectl(['patch', 'secret', `${SET}-credentials`, '--patch', JSON.stringify({ stringData })]);
      trial.apply({
        more: (servers) => ({ clerk: servers.database('shop').addRole('clerk', { access: Access.READ_ONLY }) }),
      });
      await cluster.untilSucceeds('root has it', () =>
        trial.run('writer', count, { MYSQL_USER: 'root', MYSQL_PASSWORD: stringData.password.trim() }),
      );
      await cluster.until('the role cannot write', async () =>
        (await trial.run('clerk', write)).stderr.includes('INSERT command denied'),
      );
      expect({ failed: trial.lines('failed'), restarts: trial.servers.map((each) => each.restarts) }).toEqual({
        failed: [],
        restarts,
      });
    });
  return { client: { create, write, count, password: 'MYSQL_PASSWORD' }, more };
}
