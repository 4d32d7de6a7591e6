import { execFileSync } from 'node:child_process';
import { endedAfter } from '../engines/shared/drill';
import { chooseSpeed } from '../engines/shared/speed';
import { ClientConfig } from '../fixture/client';
import { Edit } from '../fixture/example';
import { Fixture, Target } from '../fixture/fixture';
import { Judgement, measurementOf } from '../fixture/history';
import { judge } from '../fixture/judge';
import { PODS } from '../fixture/target';
import { recorded } from '../nodes/record';
import { KAFKA } from '../engines/kafka/target';
import { MARIADB } from '../engines/mariadb/target';
import { NATS } from '../engines/nats/target';
import { VALKEY } from '../engines/valkey/target';
import { pause } from '../nodes/processes';

// A harness that finds nothing proves nothing. These tests undo one precaution each, and have to find the anomaly.

/** Only the writes of the last seconds are not on the disks. */
async function cutAllPower({ cluster }: Fixture): Promise<void> {
  for (const pod of PODS) execFileSync('sync', ['-f', cluster.claim(`data-${pod}`)]);
  await pause(3);
  await cluster.powerOff(...PODS);
  cluster.bringBack(...PODS);
}

/** Causes an anomaly in a new database, and records the judgement under the name of the test. */
async function judged(
  target: Target,
  options: Edit['options'],
  workers: ClientConfig,
  cause: (database: Fixture) => Promise<void>,
): Promise<Judgement> {
  const event = expect.getState().currentTestName!;
  let judgement!: Judgement;
  await endedAfter(new Fixture(target, { options, losesUnsynced: true }), (database) =>
    recorded({ table: 'anomalies', server: target.server, event }, async (measured) => {
      await database.start();
      const recording = await database.record(workers);
      await cause(database);
      judgement = await judge(database, recording);
      measured(measurementOf(judgement));
    }),
  );
  return judgement;
}

test('NATS with its default sync loses answered messages in a power cut', async () => {
  const configuration = { jetstream: '{ store_dir: /data/jetstream }' };
  const { lost } = await judged(NATS, { configuration }, {}, cutAllPower);
  expect(lost.length).toBeGreaterThan(0);
});

// The three anomalies of Galera are those of https://jepsen.io/blog/2026-03-16-mariadb-galera-cluster-12.1.2
test('Galera 10.11 loses updates without any fault, unless they read FOR UPDATE', async () => {
  const { registers } = await judged(MARIADB, { version: '10.11' }, { unlocked: true, pause: 2 }, () => pause(10));
  expect(registers.swaps).toBe('Illegal');
});

test('Galera without wsrep_sync_wait gives stale reads', async () => {
  const { registers } = await judged(MARIADB, { configuration: { wsrep_sync_wait: '0' } }, { pause: 2 }, () =>
    pause(10),
  );
  expect(registers.all).toBe('Illegal');
});

test('Galera without a sync at each commit loses answered transactions in a power cut', async () => {
  const { lost } = await judged(
    MARIADB,
    { configuration: { innodb_flush_log_at_trx_commit: '0' } },
    { pause: 10 },
    cutAllPower,
  );
  expect(lost.length).toBeGreaterThan(0);
});

test('Kafka without a sync of each record loses answered records in a power cut', async () => {
  const { lost } = await judged(KAFKA, chooseSpeed('kafka'), {}, cutAllPower);
  expect(lost.length).toBeGreaterThan(0);
});

test('Valkey with a sync each second loses answered writes in a power cut, even with WAITAOF', async () => {
  const { lost } = await judged(VALKEY, chooseSpeed('valkey'), { pause: 10 }, cutAllPower);
  expect(lost.length).toBeGreaterThan(0);
});
