/** https://valkey.io/topics/valkey.conf/. Most servers of others are caches, so only a `StatefulDatabase` is judged. */
import { type Hazard, type HazardTable, isLimitBelow, matches, needing, unless, type ValueTest } from './hazard';
import type { Assignment } from '../parameters/dialect';

const [isYes, isNo] = [matches(/^yes$/), matches(/^no$/)];

function normalize([written, value]: Assignment): Assignment[] {
  const name = written.toLowerCase().replace('slave', 'replica');
  const unquoted = value.replace(/["']/g, '').trim();
  // A server can have many of these lines.
  if (name === 'rename-command') return [[`${name} ${unquoted.split(/\s/)[0].toUpperCase()}`, '']];
  return [[name, unquoted]];
}

/** A cache may drop any key, or saves nothing on purpose. */
const unlessCache =
  (test: ValueTest): ValueTest =>
  (value, given) => {
    const savesNothing = given.get('save') === '' && /^no$/i.test(given.get('appendonly') ?? '');
    return test(value, given) && !savesNothing && !/^allkeys-/i.test(given.get('maxmemory-policy') ?? '');
  };

/** The commands of the scripts, of replication and of Sentinel. */
const NEEDED_COMMANDS = 'ACL|AUTH|CLIENT|CONFIG|EXEC|INFO|MULTI|PING|P?SYNC|REPLCONF|ROLE';
const FAILOVER_COMMANDS = 'PUBLISH|REPLICAOF|SLAVEOF|SUBSCRIBE|WAIT';

const SERVER: readonly Hazard[] = [
  {
    names: 'appendonly',
    risks: ['unwritten'],
    when: unlessCache(isNo),
    harm: 'a crash loses all writes since the last snapshot',
    advice: 'leave appendonly out. For a cache, write cacheMemory',
  },
  {
    names: 'appendfsync',
    when: unlessCache(isNo),
    harm: 'a power cut loses the writes of about 30 seconds',
    advice: "leave appendfsync out. For speed, write 'everysec', which loses one second",
  },
  {
    names: 'no-appendfsync-on-rewrite',
    risks: ['unsynced'],
    when: unlessCache(isYes),
    harm: 'nothing is synced during a rewrite or a backup, so a power cut then loses the writes of about 30 seconds',
  },
  {
    names: 'auto-aof-rewrite-percentage',
    when: matches(/^0$/),
    harm: 'the append-only file grows until the volume is full',
  },
  {
    names: 'aof-load-truncated',
    when: isNo,
    harm: 'a server that has crashed during a write does not start until you repair its file',
  },
  {
    names: 'dir',
    risks: ['unknown'],
    when: unlessCache(unless(/^\/data(\/|$)/)),
    harm: 'the volume is at /data, and other directories are lost with the pod',
  },
  {
    names: `rename-command.(${NEEDED_COMMANDS})`,
    risks: ['unknown'],
    harm: 'probes, accounts, replication or backups need that command',
    advice: 'leave that line out: the users of addDatabase have no administrative commands',
  },
  {
    names: 'requirepass aclfile (master|primary)(auth|user)',
    risks: ['unknown'],
    harm: 'probes, replicas and backups log in with the password of the credentials',
    advice: 'leave it out, and use credentials and addDatabase',
  },
  {
    names: 'port',
    risks: ['unknown'],
    when: unless(/^(0|6379)$/),
    harm: 'probes, replicas and backups use the port 6379',
  },
  {
    names: 'bind',
    risks: ['unknown'],
    when: unless(/\*|0\.0\.0\.0|::( |$)/),
    harm: 'probes need the loopback address, and replicas and backups need the address of the pod',
  },
  { names: 'maxclients', when: isLimitBelow(32), harm: 'probes, replicas, Sentinels and backups count as clients' },
];

const REPLICATION: readonly Hazard[] = [
  {
    names: `replicaof replica-announce-(ip|port) rename-command.(${FAILOVER_COMMANDS})`,
    harm: 'the scripts can no longer choose the primary, or point the replicas to it',
  },
  {
    names: 'replica-read-only',
    risks: ['noBackups'],
    when: isNo,
    harm: 'replicas acknowledge writes that no other server gets',
  },
  {
    names: 'replica-ignore-maxmemory',
    risks: ['noBackups'],
    when: unlessCache(isNo),
    harm: 'replicas can evict keys that the primary has, and backups read from any server',
  },
  {
    names: 'repl-timeout repl-ping-replica-period',
    when: (_, given) => Number(given.get('repl-timeout') ?? 60) <= Number(given.get('repl-ping-replica-period') ?? 10),
    harm: 'replicas give up a quiet primary between two of its pings',
    advice: 'keep repl-timeout (60) above repl-ping-replica-period (10)',
  },
];

const FAILOVER: readonly Hazard[] = [
  {
    names: 'replica-priority',
    risks: ['noFailover'],
    when: matches(/^0$/),
    harm: 'Sentinel promotes no replica, so there is no failover',
  },
  {
    names: 'replica-priority',
    risks: ['unreplicated'],
    harm: 'a replica that has restarted can be promoted before it has caught up, which loses writes',
  },
  {
    names: 'min-replicas-(to-write|max-lag)',
    risks: ['unreplicated'],
    when: unlessCache(matches(/^0$/)),
    harm: 'a primary that is cut off goes on acknowledging writes, which the failover loses',
  },
  {
    names: 'min-replicas-max-lag',
    risks: ['unreplicated'],
    when: unlessCache((value) => Number(value) > 60),
    harm: 'a primary that is cut off acknowledges writes for so many seconds, and the failover loses them',
    advice: 'write at most 60',
  },
  { names: 'syslog-ident', harm: 'the servers tell each other through this setting which has the latest writes' },
];

export const VALKEY_HAZARDS: HazardTable = {
  normalize,
  hazards: [
    ...needing(['isOwn'], SERVER),
    ...needing(['hasReplicas'], REPLICATION),
    ...needing(['hasFailover', 'hasReplicas'], FAILOVER),
  ],
};
