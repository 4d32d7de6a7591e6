/** The runs that the search finds for sets whose primary is ordinal 0, if a guard is missing. Each step goes on from the last. */
import { giveUp, staysClosed, untilRefusal } from './refusals';
import { expectWord, write } from './words';
import { snippet } from '../../docs/manual';
import { MARIADB } from '../../engines/mariadb/target';
import { MYSQL } from '../../engines/mysql/target';
import { endedAfter } from '../../engines/shared/drill';
import { VALKEY } from '../../engines/valkey/target';
import { Fixture } from '../../fixture/fixture';
import { PODS } from '../../fixture/target';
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
  { name: 'Valkey', target: VALKEY, options: { sentinel: false } },
  { name: 'MariaDB', target: MARIADB, options: { asynchronous: true } },
  { name: 'MySQL', target: MYSQL, options: { asynchronous: true } },
])('$name: a primary that is behind stays closed, and the printed commands open it', ({ name, target, options }) =>
  endedAfter(new Fixture(target, { options }), (database) => loseVolumes(name, database)),
);

async function loseVolumes(name: string, database: Fixture): Promise<void> {
  let takeOvers = 0;
  const { cluster } = database;
  await database.deploy();
  await write(database, 'first', ALL);

  /** Types the first command in the log of shop-0. Afterwards, all servers have this word and get a new one. */
  async function takeOver(word: string): Promise<void> {
    const [command] = await staysClosed(database, 0, 'primary-behind');
    await cluster.type(command);
    await expectWord(database, word, [0]);
    await write(database, `after-${++takeOvers}`, ALL);
    await expectWord(database, word, ALL);
    await database.settled();
  }

  await step('all pods stop, and the primary loses its volume', async () => {
    await cluster.powerOff(...PODS);
    cluster.loseClaim('data-shop-0');
    cluster.bringBack(...PODS);
    await takeOver('first');
  });

  if (name.startsWith('M')) {
    await step('the chosen replica loses its volume before its dump is loaded', async () => {
      await cluster.powerOff('shop-0');
      cluster.loseClaim('data-shop-0');
      cluster.bringBack('shop-0');
      const [command] = await staysClosed(database, 0, 'primary-behind');
      expect(await cluster.type(command)).toContain('Copying shop-2');
      await cluster.powerOff('shop-2');
      cluster.loseClaim('data-shop-2');
      await staysClosed(database, 0, 'take-over-waits');
      cluster.bringBack('shop-2');
      await takeOver('first');
    });
  }

  await step('the primary returns from an older snapshot', async () => {
    await cluster.powerOff('shop-0');
    cluster.copyClaim('data-shop-0', 'snapshot');
    cluster.bringBack('shop-0');
    await write(database, 'newer', ALL);
    // Valkey notes its progress every five seconds.
    await pause(10);
    await cluster.powerOff('shop-0');
    cluster.loseClaim('data-shop-0');
    cluster.copyClaim('snapshot', 'data-shop-0');
    cluster.bringBack('shop-0');
    await takeOver('newer');
  });

  await step('two servers lose their volumes while the third is away', async () => {
    await cluster.powerOff(...PODS);
    cluster.loseClaim('data-shop-0');
    cluster.loseClaim('data-shop-1');
    cluster.bringBack('shop-0', 'shop-1');
    await cluster.until('shop-1 is ready', () => cluster.areReady('shop-1'));
    await pause(5);
    await staysClosed(database, 0, 'replicas-silent');
    cluster.bringBack('shop-2');
    await takeOver('newer');
  });

  await step('the replica with the last write is away, and keeps it if the others go on without it', async () => {
    await cluster.powerOff('shop-1');
    await write(database, 'last', [0, 2]);
    await cluster.powerOff('shop-0', 'shop-2');
    cluster.loseClaim('data-shop-0');
    cluster.bringBack('shop-0', 'shop-1');
    const override = (await staysClosed(database, 0, 'take-over-waits')).at(-1)!;
    const without = snippet('how-to/recover-a-database', 'without ').replace('orders', 'shop');
    await expect(cluster.type(override.replace(without, ''))).rejects.toThrow('take-over-waits');
    await cluster.type(override);
    await write(database, 'without', [0, 1]);

    cluster.bringBack('shop-2');
    if (name === 'Valkey') {
      await expectWord(database, 'without', [2]);
      expect(await database.run(2, 'grep -rl last /data/set-aside')).toMatchObject({ status: 0 });
      return;
    }
    await untilRefusal(database, 2, 'other-history');
    await cluster.delete('shop-2');
    await expectWord(database, 'last', [2]);
    await giveUp(database, 2);
    await expectWord(database, 'without', [2]);
  });

  await step('a take-over prefers the history of an opened snapshot to a longer one that was given up', async () => {
    await cluster.powerOff('shop-0');
    cluster.copyClaim('data-shop-0', 'second-snapshot');
    cluster.bringBack('shop-0');
    await write(database, 'abandoned', ALL);
    for (const word of ['abandoned-2', 'abandoned-3']) {
      await cluster.delete('shop-0');
      await write(database, word, ALL);
    }
    await pause(10);
    await cluster.powerOff('shop-0');
    cluster.loseClaim('data-shop-0');
    cluster.copyClaim('second-snapshot', 'data-shop-0');
    cluster.bringBack('shop-0');
    await cluster.type((await staysClosed(database, 0, 'primary-behind')).at(-1)!);
    if (name.startsWith('M')) {
      // The primary needs an answer of shop-2, which the controller starts only after shop-1 is ready.
      await untilRefusal(database, 1, 'other-history');
      await cluster.until('shop-1 is not ready', () => !cluster.areReady('shop-1'));
      await cluster.powerOff('shop-0', 'shop-2');
      cluster.loseClaim('data-shop-0');
      cluster.copyClaim('second-snapshot', 'data-shop-0');
      cluster.bringBack('shop-0', 'shop-2');
      await cluster.type((await staysClosed(database, 0, 'primary-behind')).at(-1)!);
    }
    // Valkey's replicas set their data aside, and follow.
    if (name !== 'Valkey') await giveUp(database, 1);
    await write(database, 'chosen', [0, 1]);
    await cluster.powerOff('shop-0');
    cluster.loseClaim('data-shop-0');
    cluster.bringBack('shop-0');
    await cluster.type((await staysClosed(database, 0, 'primary-behind'))[0]);
    await expectWord(database, 'chosen', [0]);
    if (name !== 'Valkey') await giveUp(database, 2);
    await expectWord(database, 'chosen', ALL);
  });

  await step('all pods restart, and the primary opens by itself', async () => {
    await cluster.powerOff(...PODS);
    cluster.bringBack(...PODS);
    await write(database, 'restarted', ALL);
  });

  await step(
    'an administrator starts empty, and the replicas keep their data until their claims are deleted',
    async () => {
      await cluster.powerOff(...PODS);
      cluster.loseClaim('data-shop-0');
      cluster.bringBack(...PODS);
      await cluster.type((await staysClosed(database, 0, 'primary-behind')).at(-1)!);
      for (const ordinal of [1, 2]) {
        await untilRefusal(database, ordinal, 'other-history');
        await expectWord(database, 'first', [ordinal]);
        await giveUp(database, ordinal);
      }
      await write(database, 'anew', ALL);
    },
  );
}
