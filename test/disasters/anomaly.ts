import { ClientConfig } from './client';
import { Database } from './database';
import { Judgement, measurementOf } from './history';
import { Target } from './target';
import { endedAfter } from '../engines/shared/drill';
import { recorded } from '../nodes/record';

/** Causes an anomaly in a new database while clients write, and records the judgement under the name of the test. */
export async function judged(
  target: Target,
  workers: Partial<ClientConfig>,
  cause: (database: Database) => Promise<void>,
): Promise<Judgement> {
  const database = new Database(target, { isEncrypted: true });
  let judgement!: Judgement;
  await endedAfter(database.cluster, (cluster) =>
    recorded(
      { table: 'anomalies', server: target.server, event: expect.getState().currentTestName! },
      () => cluster,
      async (measured) => {
        await database.start();
        const recording = await database.record(workers);
        await cause(database);
        judgement = await database.judge(recording);
        measured(measurementOf(judgement));
      },
    ),
  );
  return judgement;
}
