/**
 * Notes for a `StatefulDatabase` that can outgrow its memory or its volume. They are no findings, so that an update of
 * the library fails no run.
 */
import { NEWEST_DEFAULTS } from '../../defaults/features';
import { type Settings, settingOf } from '../../images/settings';
import type { Sentence } from '../../manifest/diagnostic';
import type { Manifests } from '../../manifest/objects';
import { bytesIn } from '../../manifest/quantity';
import type { Subject } from '../../subject';
import { serverPods } from '../../subject/pod-groups';
import { settingsIn } from '../rules/data-mounts';
import { writeInDatabase } from '../rules/database-advice';
import { hasEarlierDefaults, ownEngineOf } from '../../subject/database';

const MIB = 2 ** 20;
const IN_MEMORY = ['valkey', 'redis'];

/** A member with a higher limit has room for such a transaction beside its caches. */
const SMALL_GROUP = 1280 * MIB;

/** Without these settings, the servers size themselves by the node. */
const MEMORY_SETTINGS = new Map([
  ['cassandra', /MAX_HEAP_SIZE=/],
  ['elasticsearch', /-Xmx/],
  ['mongodb', /cacheSizeGB/],
]);

const LOG_LIMITS = new Map([
  ['cassandra', { name: 'hints for a server that is down', setting: /max_hints_size_per_host/ }],
  ['clickhouse', { name: 'the log tables, which keep all rows,', setting: /<ttl>/ }],
  ['zookeeper', { name: 'the logs of a day', setting: /autopurge\.purgeInterval=|PURGEINTERVAL=(?!24\b)/ }],
]);

interface Server {
  readonly engine: string;
  readonly settings: Settings;
  /** In bytes, or 0. */
  readonly memoryLimit: number;
}

/** @param subject runs an engine of this library */
export function noteMissingLimits(subject: Subject, manifests: Manifests): Sentence[] {
  const [container] = serverPods(subject).spec.containers;
  const server = {
    engine: ownEngineOf(subject)!,
    settings: settingsIn(subject, manifests, container),
    memoryLimit: bytesIn(container.resources?.limits?.memory ?? 0),
  };
  if (neverEvicts(server)) {
    const advice = writeInDatabase('resources: { memory: { limit: Size.gibibytes(1) } }');
    return [`without a memory limit, maxmemory-policy evicts nothing, and the cache outgrows its node: ${advice}`];
  }
  if (!hasEarlierDefaults(subject)) return [];
  const risk = findRisk(server);
  return risk === undefined ? [] : [`${risk}: ${writeInDatabase(NEWEST_DEFAULTS)}`];
}

function neverEvicts({ engine, settings }: Server): boolean {
  const policy = settingOf(settings, ['maxmemory-policy'])?.value ?? 'noeviction';
  return IN_MEMORY.includes(engine) && policy !== 'noeviction' && !settingOf(settings, ['maxmemory']);
}

/** Only what `Defaults.V1_4` changes. It leaves the user's own settings alone. */
function findRisk({ engine, settings, memoryLimit }: Server): Sentence | undefined {
  if (IN_MEMORY.includes(engine)) {
    const derived = `${Math.floor((memoryLimit / MIB) * 0.75)}mb`;
    if (settingOf(settings, ['maxmemory'])?.value !== derived) return undefined;
    return 'maxmemory is three quarters of the memory limit, so a full server is killed when it forks under writes';
  }
  if (hasUnboundedLogs(settings)) return 'binary logs have no limit by size, so they can fill the volume';
  const isSmallGroup = settings.command.includes('group_replication') && memoryLimit > 0 && memoryLimit < SMALL_GROUP;
  if (isSmallGroup && !settings.command.includes('transaction_size_limit')) {
    return 'the group accepts transactions of 150 MB, for which its members can run out of memory';
  }
  if (memoryLimit === 0 && MEMORY_SETTINGS.get(engine)?.test(settings.everything) === false) {
    return 'without a memory limit, the server takes up to half of the memory of the node';
  }
  const log = LOG_LIMITS.get(engine);
  if (log && !log.setting.test(settings.everything)) return `${log.name} can fill the volume`;
  return undefined;
}

/** The asynchronous mode of MySQL and MariaDB, with the retention that the library sets. */
function hasUnboundedLogs(settings: Settings): boolean {
  if (!settingOf(settings, ['relay_log']) || !settingOf(settings, ['log_bin'])) return false;
  const days = settingOf(settings, ['expire_logs_days'])?.value ?? '30';
  return days === '30' && !settingOf(settings, ['binlog_expire_logs_seconds']);
}
