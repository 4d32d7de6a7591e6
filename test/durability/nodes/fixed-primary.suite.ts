/** The runs that the search finds for sets whose primary is ordinal 0, if a guard is missing. Each step goes on from the last. */
import { mysql, postgresql, valkey } from './clients';
import { Servers } from './servers';
import { snippet } from '../../docs/manual';
import { endedAfter } from '../../engines/shared/drill';
import { pause } from '../../nodes/processes';

const ALL = [0, 1, 2];

/** Names the step in its error. */
async function step(title: string, run: () => Promise<void>): Promise<void> {
  try {
    await run();
  } catch (cause) {
    throw new Error(`This step failed: ${title}`, { cause });
  }
}

test.concurrent.each([
  { name: 'PostgreSQL', client: postgresql({ parameters: { synchronous_standby_names: 'ANY 1 (*)' } }) },
  { name: 'Valkey', client: valkey(false) },
  { name: 'MariaDB', client: mysql('mariadb', true) },
  { name: 'MySQL', client: mysql('mysql', true) },
])('$name: a primary that is behind stays closed, and the printed commands open it', ({ name, client }) =>
  endedAfter(new Servers(client), (servers) => loseVolumes(name, servers)),
);

async function loseVolumes(name: string, servers: Servers): Promise<void> {
  let takeOvers = 0;
  await servers.deploy(3);
  await servers.write('first', ALL);

  /** Types the first command in the log of db-0. Afterwards, all servers have this word and get a new one. */
  async function takeOver(word: string): Promise<void> {
    const [command] = await servers.staysClosed(0, 'primary-behind');
    await servers.cluster.type(command);
    await servers.expectWord(word, [0]);
    await servers.write(`after-${++takeOvers}`, ALL);
    await servers.expectWord(word, ALL);
    await servers.cluster.settled('db');
  }

  await step('all pods stop, and the primary loses its volume', async () => {
    await servers.stop(...ALL);
    servers.cluster.loseClaim('data-db-0');
    servers.start(...ALL);
    await takeOver('first');
  });

  if (name.startsWith('M')) {
    await step('the chosen replica loses its volume before its dump is loaded', async () => {
      await servers.stop(0);
      servers.cluster.loseClaim('data-db-0');
      servers.start(0);
      const [command] = await servers.staysClosed(0, 'primary-behind');
      expect(await servers.cluster.type(command)).toContain('Copying db-2');
      await servers.stop(2);
      servers.cluster.loseClaim('data-db-2');
      await servers.staysClosed(0, 'take-over-waits');
      servers.start(2);
      await takeOver('first');
    });
  }

  await step('the primary returns from an older snapshot', async () => {
    await servers.stop(0);
    servers.cluster.copyClaim('data-db-0', 'snapshot');
    servers.start(0);
    await servers.write('newer', ALL);
    // Valkey notes its progress every five seconds.
    await pause(10);
    await servers.stop(0);
    servers.cluster.loseClaim('data-db-0');
    servers.cluster.copyClaim('snapshot', 'data-db-0');
    servers.start(0);
    await takeOver('newer');
  });

  await step('two servers lose their volumes while the third is away', async () => {
    await servers.stop(...ALL);
    servers.cluster.loseClaim('data-db-0');
    servers.cluster.loseClaim('data-db-1');
    servers.start(0, 1);
    await servers.cluster.until('db-1 is ready', () => servers.cluster.areReady('db-1'));
    await pause(5);
    await servers.staysClosed(0, 'replicas-silent');
    servers.start(2);
    await takeOver('newer');
  });

  await step('the replica with the last write is away, and keeps it if the others go on without it', async () => {
    await servers.stop(1);
    await servers.write('last', [0, 2]);
    await servers.stop(0, 2);
    servers.cluster.loseClaim('data-db-0');
    servers.start(0, 1);
    const override = (await servers.staysClosed(0, 'take-over-waits')).at(-1)!;
    const without = snippet('how-to/recover-a-database', 'without ').replace('orders', 'db');
    await expect(servers.cluster.type(override.replace(without, ''))).rejects.toThrow('take-over-waits');
    await servers.cluster.type(override);
    await servers.write('without', [0, 1]);

    servers.start(2);
    if (name === 'Valkey') {
      await servers.expectWord('without', [2]);
      expect(await servers.run(2, 'grep -rl last /data/set-aside')).toMatchObject({ status: 0 });
      return;
    }
    await servers.refusal(2, 'other-history');
    await servers.cluster.delete('db-2');
    await servers.expectWord('last', [2]);
    await servers.giveUp(2);
    await servers.expectWord('without', [2]);
  });

  await step('a take-over prefers the history of an opened snapshot to a longer one that was given up', async () => {
    const { cluster } = servers;
    await servers.stop(0);
    cluster.copyClaim('data-db-0', 'second-snapshot');
    servers.start(0);
    await servers.write('abandoned', ALL);
    if (name === 'PostgreSQL') {
      const moreLog =
        'DO \\$\\$BEGIN FOR i IN 1..4 LOOP PERFORM pg_switch_wal(), txid_current(); COMMIT; END LOOP; END\\$\\$';
      expect(await servers.run(0, `psql -U postgres -c "${moreLog}"`)).toMatchObject({ status: 0 });
    }
    for (const word of ['abandoned-2', 'abandoned-3']) {
      await cluster.delete('db-0');
      await servers.write(word, ALL);
    }
    await pause(10);
    await servers.stop(0);
    cluster.loseClaim('data-db-0');
    cluster.copyClaim('second-snapshot', 'data-db-0');
    servers.start(0);
    await cluster.type((await servers.staysClosed(0, 'primary-behind')).at(-1)!);
    if (name.startsWith('M')) {
      // The primary needs an answer of db-2, which the controller starts only after db-1 is ready.
      await servers.refusal(1, 'other-history');
      await cluster.until('db-1 is not ready', () => !cluster.areReady('db-1'));
      await servers.stop(0, 2);
      cluster.loseClaim('data-db-0');
      cluster.copyClaim('second-snapshot', 'data-db-0');
      servers.start(0, 2);
      await cluster.type((await servers.staysClosed(0, 'primary-behind')).at(-1)!);
    }
    // Valkey's replicas set their data aside, and follow.
    if (name !== 'Valkey') await servers.giveUp(1);
    await servers.write('chosen', [0, 1]);
    await servers.stop(0);
    cluster.loseClaim('data-db-0');
    servers.start(0);
    await cluster.type((await servers.staysClosed(0, 'primary-behind'))[0]);
    await servers.expectWord('chosen', [0]);
    if (name !== 'Valkey') await servers.giveUp(2);
    await servers.expectWord('chosen', ALL);
  });

  await step('all pods restart, and the primary opens by itself', async () => {
    await servers.stop(...ALL);
    servers.start(...ALL);
    await servers.write('restarted', ALL);
  });

  await step(
    'an administrator starts empty, and the replicas keep their data until their claims are deleted',
    async () => {
      await servers.stop(...ALL);
      servers.cluster.loseClaim('data-db-0');
      servers.start(...ALL);
      await servers.cluster.type((await servers.staysClosed(0, 'primary-behind')).at(-1)!);
      for (const ordinal of [1, 2]) {
        await servers.refusal(ordinal, 'other-history');
        await servers.expectWord('first', [ordinal]);
        await servers.giveUp(ordinal);
      }
      await servers.write('anew', ALL);
    },
  );
}
