/**
 * Goal: the limit on the engine's page is real. Sentinels that call an old address replace a primary that still serves.
 * After a restart of all pods, it is chance whether an election falls into that time. Here, one is forced.
 */
import { VALKEY } from './target';
import { judged } from '../../disasters/anomaly';
import { Database, hostOf } from '../../disasters/database';
import { valkeyShell } from '../../edits/subjects';

/** Replaces a pod, and returns the address that it had. */
async function oldAddressOf(database: Database, pod: string): Promise<string> {
  const { address } = database.cluster.pod(pod);
  await database.cluster.delete(pod);
  await database.settled();
  return address;
}

async function electBesideThePrimary(database: Database): Promise<void> {
  const { cluster } = database;
  const [primary, ...replicas] = await database.roles();
  const address = await oldAddressOf(database, replicas[0]);
  const corrections = replicas.map((pod) => cluster.pod(pod).misdirect(hostOf(primary), address));
  // The Sentinels resolve the name again, while the replicas keep their connections.
  await database.ask(primary, valkeyShell('send_command 127.0.0.1 6379 client kill type normal'));
  await cluster.until('the primary is replaced', () => cluster.pod(primary).log('sentinel').includes('+switch-master'));
  for (const correct of corrections) correct();
}

test('Valkey loses answered writes if Sentinel replaces a primary that still serves, even with WAITAOF', async () => {
  const { lost } = await judged(VALKEY, { pause: 10 }, electBesideThePrimary);
  expect(lost.length).toBeGreaterThan(0);
});
