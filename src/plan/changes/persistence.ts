/** How much of its writes a Valkey, Redis, Kafka or ClickHouse keeps through a crash. */
import { normalized } from '../../images/hazards';
import type { Manifests } from '../../manifest/objects';
import { unsyncedInserts } from '../../prove/losses/forms';
import { assignmentsOf } from '../../prove/rules/assignments';
import { podOf } from '../../prove/rules/pods';
import { engineOf } from '../../images';
import { ownEngineOf } from '../../subject/database';
import type { Pods } from '../../subject/pods';

/** The weakest first. Each completes "the server". */
export const PERSISTENCE = [
  'saves nothing',
  'may evict any key',
  'saves only snapshots',
  'never syncs its append-only file',
  'syncs once a second',
  'acknowledges records that are not synced',
  'acknowledges inserts that are not synced',
  'syncs each write',
] as const;
type Persistence = (typeof PERSISTENCE)[number];

type Setting = (name: string) => string | undefined;

/** Undefined for other servers. */
export function persistenceOf(workload: Pods, manifests: Manifests): Persistence | undefined {
  const own = ownEngineOf(workload);
  for (const container of podOf(workload).containers) {
    if (own && container.name !== own) continue;
    const engine = (own || engineOf(container)?.name)?.toLowerCase();
    // The checker reads the settings of ClickHouse only in the files of this library.
    const read = engine === 'clickhouse' && !own ? undefined : READERS.get(engine ?? '');
    if (engine === undefined || read === undefined) continue;
    const settings = normalized(engine, assignmentsOf(workload, manifests, container));
    return read((name) => settings.get(name)?.trim().toLowerCase());
  }
  return undefined;
}

const ofKafka = (setting: Setting): Persistence =>
  setting('log.flush.interval.messages') === '1' ? 'syncs each write' : 'acknowledges records that are not synced';

const ofClickhouse = (setting: Setting): Persistence =>
  unsyncedInserts(setting) === undefined ? 'syncs each write' : 'acknowledges inserts that are not synced';

function ofValkey(setting: Setting): Persistence {
  const hasLog = setting('appendonly') === 'yes';
  if (!hasLog && setting('save') === '') return 'saves nothing';
  if (setting('maxmemory-policy')?.startsWith('allkeys-')) return 'may evict any key';
  if (!hasLog) return 'saves only snapshots';
  if (setting('appendfsync') === 'no') return 'never syncs its append-only file';
  return setting('appendfsync') === 'always' ? 'syncs each write' : 'syncs once a second';
}

const READERS = new Map([
  ['clickhouse', ofClickhouse],
  ['kafka', ofKafka],
  ['redis', ofValkey],
  ['valkey', ofValkey],
]);

/** The users of a cache can do without its data. */
export const isCache = (workload: Pods, manifests: Manifests): boolean =>
  ['saves nothing', 'may evict any key'].includes(persistenceOf(workload, manifests) ?? '');
