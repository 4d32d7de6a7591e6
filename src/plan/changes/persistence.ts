/** How much of its writes a Valkey or Redis keeps through a crash. */
import { normalized } from '../../images/hazards';
import type { Manifests } from '../../manifest/objects';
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
  'syncs each write',
] as const;
type Persistence = (typeof PERSISTENCE)[number];

/** Undefined for other servers. */
export function persistenceOf(workload: Pods, manifests: Manifests): Persistence | undefined {
  const isValkey = (name = ''): boolean => /^(?:redis|valkey)$/i.test(name);
  const own = ownEngineOf(workload);
  const server = podOf(workload).containers.find((each) =>
    own ? isValkey(own) && each.name === own : isValkey(engineOf(each)?.name),
  );
  if (server === undefined) return undefined;
  const settings = normalized('valkey', assignmentsOf(workload, manifests, server));
  const setting = (name: string): string | undefined => settings.get(name)?.trim().toLowerCase();
  const hasLog = setting('appendonly') === 'yes';
  if (!hasLog && setting('save') === '') return 'saves nothing';
  if (setting('maxmemory-policy')?.startsWith('allkeys-')) return 'may evict any key';
  if (!hasLog) return 'saves only snapshots';
  if (setting('appendfsync') === 'no') return 'never syncs its append-only file';
  return setting('appendfsync') === 'always' ? 'syncs each write' : 'syncs once a second';
}

/** The users of a cache can do without its data. */
export const isCache = (workload: Pods, manifests: Manifests): boolean =>
  ['saves nothing', 'may evict any key'].includes(persistenceOf(workload, manifests) ?? '');
