/** The tests of this library on which cells rest. test/prove/losses.test.ts checks each claim. */
import type { Backups } from './backups';
import type { Form } from './forms';
import type { Basis, Loss, LossRow, Outcome } from '../loss-table';

/**
 * The forms that the search in test/durability has. Its faults include the loss of a pod and of a volume. Of Kafka it
 * has only the controllers, and no records.
 */
export const SEARCHED: readonly string[] = [
  'asynchronous mariadb',
  'asynchronous mysql',
  'etcd',
  'mariadb',
  'mysql',
  'postgresql with failover',
  'valkey',
  'valkey with sentinel',
  'zookeeper',
];

/** The losses that real servers of a form have survived with all writes, in test/measurements.json. */
export const RECORDED: { readonly [form: string]: readonly Loss[] } = {
  'cassandra': ['pod', 'node', 'volume'],
  // The run with a lost volume has more copies than the default.
  'elasticsearch': ['pod', 'node'],
  'etcd': ['pod', 'node', 'volume'],
  'kafka': ['pod', 'node', 'volume'],
  'mariadb': ['pod', 'node', 'volume'],
  'mongodb': ['pod', 'node', 'volume'],
  'mysql': ['pod', 'node', 'volume'],
  'nats': ['pod', 'node', 'volume'],
  'opensearch': ['pod', 'node'],
  'postgresql with failover': ['pod', 'node', 'volume'],
  'rabbitmq': ['pod', 'node', 'volume'],
  'zookeeper': ['pod', 'node', 'volume'],
};

/** The forms whose drill in test/drill has switched off a zone, and has restored a lost cluster from the bucket. */
export const DRILLED: readonly string[] = [
  'mariadb',
  'mongodb',
  'mysql',
  'postgresql with failover',
  'valkey with sentinel',
];

export const REASONED: LossRow['basis'] = { writes: 'reasoning', acts: 'reasoning' };

/** A drill has a server in each zone, and either dumps or continuous backups in a bucket. */
function isDrilled(form: Form, loss: Loss, { writes, acts }: Outcome, backups: Backups | undefined): boolean {
  if (!DRILLED.includes(form.name) || form.corrupts) return false;
  if (loss === 'zone') return writes === 'kept' && acts === 'nobody' && !form.unsynced;
  return loss === 'cluster' && (writes === 'lost since backup' || backups?.archive === 'continuous');
}

/** For three servers that are placed as in the tests. */
export function findBasis(form: Form, loss: Loss, outcome: Outcome, backups: Backups | undefined): LossRow['basis'] {
  if (form.unwritten || form.needsAll) return REASONED;
  if (isDrilled(form, loss, outcome, backups)) return { writes: 'record', acts: 'record' };
  const { writes, acts } = outcome;
  const isSearched = SEARCHED.includes(form.name) && (loss === 'pod' || loss === 'volume');
  // All recorded servers have synced each write.
  const isRecorded = RECORDED[form.name]?.includes(loss) && writes === 'kept' && !form.unsynced;
  if (!isRecorded) return isSearched ? { writes: 'search', acts: 'search' } : REASONED;
  // In the record, a node that has lost power comes back by itself.
  const ofActs: Basis = loss === 'node' && acts === 'you' ? 'reasoning' : 'record';
  return { writes: 'record', acts: ofActs };
}
