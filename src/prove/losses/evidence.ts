/** The tests of this library on which cells rest. test/prove/losses.test.ts checks each claim. */
import type { Form } from './forms';
import type { Basis, Loss, LossRow, Outcome } from './table';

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
  'postgresql',
  'postgresql with failover',
  'synchronous postgresql',
  'valkey',
  'valkey with sentinel',
  'zookeeper',
];

/** The losses that real servers of a form have survived with all writes, in test/engines/record.jsonl. */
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
  'postgresql': ['pod', 'node'],
  'postgresql with failover': ['pod', 'node', 'volume'],
  'rabbitmq': ['pod', 'node', 'volume'],
  'zookeeper': ['pod', 'node', 'volume'],
};

export const REASONED: LossRow['basis'] = { writes: 'reasoning', acts: 'reasoning' };

/** For three servers that are placed as in the tests. */
export function findBasis(form: Form, loss: Loss, { writes, acts }: Outcome): LossRow['basis'] {
  if (form.unwritten) return REASONED;
  const isSearched = SEARCHED.includes(form.name) && (loss === 'pod' || loss === 'volume');
  // All recorded servers have synced each write.
  const isRecorded = RECORDED[form.name]?.includes(loss) && writes === 'kept' && !form.unsynced;
  if (!isRecorded) return isSearched ? { writes: 'search', acts: 'search' } : REASONED;
  // In the record, a node that has lost power comes back by itself.
  const ofActs: Basis = loss === 'node' && acts === 'you' ? 'reasoning' : 'record';
  return { writes: 'record', acts: ofActs };
}
