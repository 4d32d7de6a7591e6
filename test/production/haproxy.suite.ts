/** Goal: HAProxy ends its sessions with a primary that has vanished, and leads new ones to its successor. */
import { measureFailover } from './proxy';
import { MYSQL } from '../engines/mysql/target';
import { endedAfter } from '../engines/shared/drill';
import { VALKEY } from '../engines/valkey/target';
import { Fixture } from '../fixture/fixture';

const ENGINES = [
  {
    target: VALKEY,
    ports: { server: 6379, proxy: 6380 },
    client: (host: string, port: number) =>
      `valkey-cli -e -h ${host} -p ${port} --user "$REDIS_USERNAME" -a "$REDIS_PASSWORD"`,
    write: 'set last 1',
    hold: 'blpop nothing 0',
    countHeld: "info clients | sed -n 's/^blocked_clients://p'",
  },
  {
    target: MYSQL,
    ports: { server: 3307, proxy: 3306 },
    client: (host: string, port: number) =>
      `mysql -h ${host} -P ${port} -u "$MYSQL_USER" -p"$MYSQL_PASSWORD" "$MYSQL_DATABASE" --skip-reconnect -NBe`,
    write: "'CREATE TABLE IF NOT EXISTS last (id int PRIMARY KEY); REPLACE last VALUES (1)'",
    hold: "'DO SLEEP(3600)'",
    countHeld: "'SHOW PROCESSLIST' | grep -c SLEEP",
  },
];

const SESSIONS = 20;
/** The `maxconn` of both proxies. */
const SOCKETS = 4000;

test.each(ENGINES)('$target.server', ({ target, ports, client, write, hold, countHeld }) =>
  endedAfter(new Fixture(target), async (database) => {
    const { cluster } = database;
    const run = (script: string, seconds?: number) => database.asApplication(script, seconds);
    const untilAll = (count: string) =>
      cluster.until(count, async () => Number((await run(count)).stdout) === 2 * SESSIONS);
    await database.start();
    const [primary, ...others] = (await database.roles()).map((name) => cluster.pod(name));
    const proxies = others.map(({ address }) => client(address, ports.proxy));
    for (const proxy of proxies) {
      await run(`for _ in $(seq ${SESSIONS}); do (${proxy} ${hold}; echo >> /tmp/ended) > /dev/null 2>&1 & done`);
    }
    await untilAll(`${proxies[0]} ${countHeld}`);
    for (const { address } of others) {
      const open = `for _ in {1..${SOCKETS}}; do exec {socket}<> /dev/tcp/${address}/${ports.proxy}; done`;
      const fill = `bash -ec 'ulimit -n ${SOCKETS + 50}; ${open}; sleep 600 > /dev/null 2>&1 &'`;
      expect(await run(fill)).toMatchObject({ status: 0 });
    }
    const direct = others.map(({ address }) => `${client(address, ports.server)} ${write}`).join(' || ');
    const afterAllEnded = `[ $(wc -l < /tmp/ended) = ${2 * SESSIONS} ] &&`;
    await measureFailover(
      primary,
      run,
      direct,
      proxies.map((proxy) => `${afterAllEnded} ${proxy} ${write}`),
    );
  }),
);
