/** Goal: the line that chooses speed takes effect. It prints the throughputs that the engine's page quotes. */
import { loadavg } from 'node:os';
import { patroniRoles } from './replication';
import { POSTGRESQL } from './target';
import { untilAnswer } from './waits';
import { median } from '../../../benchmarks/table';
import { snippet } from '../../docs/manual';
import { Fixture } from '../../fixture/fixture';

const ROUNDS = 5;
const SECONDS = 5;
const CLIENTS = [1, 16];

const databases: Fixture[] = [];
afterAll(() => Promise.all(databases.map((database) => database.end())));

/** Returns a function that measures the transactions per second of this many clients. */
async function start(options: object, commit: string): Promise<(clients: number) => Promise<number>> {
  const database = new Fixture(POSTGRESQL, { options });
  databases.push(database);
  await database.start();
  const [primary] = await patroniRoles(database);
  await untilAnswer(database, primary, 'SHOW synchronous_commit', commit);
  await database.ask(primary, 'pgbench -U postgres --initialize --quiet --scale=5 shop');
  return async (clients) => {
    const command = `pgbench -U postgres --builtin=simple-update --protocol=prepared --no-vacuum -c ${clients} -T ${SECONDS} shop`;
    const { status, stdout, stderr } = await database.run(primary, command);
    expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
    return Number(/^tps = ([\d.]+)/m.exec(stdout)![1]);
  };
}

test('pgbench commits with the default, and with the line that chooses speed', async () => {
  const line = new Function(`return { ${snippet('reference/engines/postgresql', 'choose-speed')} };`)();
  const [byDefault, withLine] = await Promise.all([start({}, 'on'), start(line, 'local')]);
  for (const clients of CLIENTS) {
    const rounds: [number, number][] = [];
    for (let round = 0; round < ROUNDS; round++) rounds.push([await byDefault(clients), await withLine(clients)]);
    const [slow, fast] = [0, 1].map((at) => median(rounds.map((round) => round[at])).toFixed(0));
    const ratios = rounds.map(([first, second]) => second / first).sort((a, b) => a - b);
    const [least, middle, most] = [ratios[0], median(ratios), ratios.at(-1)!].map((ratio) => ratio.toFixed(2));
    process.stdout.write(
      `Speed: ${clients} clients: ${slow} and ${fast} commits a second, ratio ${middle} (${least} to ${most}),` +
        ` at a load average of ${loadavg()[0].toFixed(1)}\n`,
    );
  }
});
