/** The ways in which our engines keep writes. They are read from the pods, so manifests of 1.2.0 have them too. */
import { isFalse as isOff, parseNumber } from '../../images/parameters/postgresql';
import { QUORUM_ANNOTATION } from '../../manifest/annotations';
import type { Sentence } from '../../manifest/diagnostic';
import type { Manifests } from '../../manifest/objects';
import type { Subject } from '../../subject';
import { settingsOf } from '../../subject/settings';
import { ownEngineOf } from '../../subject/database';
import { PARAMETERS_KEY } from '../../manifest/parameters-file';

/** A reason why the latest writes can be lost. */
export interface Gap {
  readonly why: Sentence;
  readonly better?: Sentence;
}

export interface Form {
  /** The key in evidence.ts. */
  readonly name: string;
  /** The number of servers from which writes go on without any one of them. Absent if ordinal 0 takes all writes. */
  readonly failsOverFrom?: number;
  /** The servers that have an acknowledged write: two, a majority of all, or two of a few that hold its shard. */
  readonly copies: 'two' | 'majority' | 'shard';
  /** With fewer servers, ordinal 0 has data that no other has. @default 2 */
  readonly redundantFrom?: number;
  /** The duty of clients. */
  readonly condition?: Sentence;
  /** Present if a write is acknowledged before a second server has it. */
  readonly unreplicated?: Gap;
  /** Present if it is acknowledged before it is on the disk. */
  readonly unsynced?: Gap;
  /** Present if it is acknowledged while it is only in the server's memory. */
  readonly unwritten?: Gap;
  /** Present if some writes are refused while any one server is down. */
  readonly needsAll?: Gap;
  /** Present if a power cut can damage old data too. */
  readonly corrupts?: Gap;
  /** The seconds after which PostgreSQL archives a WAL segment that is not full. */
  readonly archiveTimeout?: number;
  /** The server writes no data to its volume. */
  readonly savesNothing?: boolean;
  /** The server may drop any key, so its users can do without the data. */
  readonly isCache?: boolean;
  /** The step by hand after the loss of a volume. */
  readonly volumeStep?: Sentence;
  /** Present if `backup` does not save the writes. */
  readonly withoutBackup?: Sentence;
  /** Whether the engine can archive its WAL. */
  readonly canArchive?: boolean;
}

interface Server {
  readonly hasVoters: boolean;
  readonly hasPatroni: boolean;
  readonly isStandalone: boolean;
  /** In lower case. */
  readonly setting: (name: string) => string | undefined;
}

const ASYNCHRONOUS = 'replication is asynchronous';
const FOLLOW_LOG = 'follow the log of the emptied server';

const settingGap = (name: string, value?: string): Gap => ({
  why: `${name} is ${value}`,
  better: `remove the setting ${name}`,
});

function postgresql({ hasPatroni, isStandalone, setting }: Server): Form {
  const commit = setting('synchronous_commit');
  const local = isOff(commit) || commit === 'local' ? settingGap('synchronous_commit', commit) : undefined;
  const unsafe = ['fsync', 'full_page_writes'].find((name) => isOff(setting(name)));
  const common = {
    copies: 'two',
    corrupts: unsafe === undefined ? undefined : settingGap(unsafe, 'off'),
    archiveTimeout: parseNumber(setting('archive_timeout') ?? '0', 's') || 0,
    canArchive: !isStandalone,
    unreplicated: local,
    unsynced: isOff(setting('fsync')) ? settingGap('fsync', 'off') : undefined,
    unwritten: isOff(commit) ? local : undefined,
  } as const;
  if (hasPatroni) return { ...common, name: 'postgresql with failover', failsOverFrom: 2 };
  const fixed = { ...common, volumeStep: FOLLOW_LOG };
  if (setting('synchronous_standby_names') && !local) return { ...fixed, name: 'synchronous postgresql' };
  const better = 'add failover, or synchronous_standby_names';
  return { ...fixed, name: 'postgresql', unreplicated: local ?? { why: ASYNCHRONOUS, better } };
}

function valkey({ hasVoters, setting }: Server): Form {
  const hasLog = !isOff(setting('appendonly'));
  const savesNothing = !hasLog && setting('save') === '';
  const unsynced = { why: 'the file is not synced for each write', better: "set appendfsync: 'always'" };
  const common = {
    copies: 'two',
    unreplicated: { why: ASYNCHRONOUS, better: 'let clients send WAIT' },
    unsynced: setting('appendfsync') === 'always' ? undefined : unsynced,
    unwritten: hasLog ? undefined : settingGap('appendonly', 'no'),
    savesNothing,
    isCache: savesNothing || setting('maxmemory-policy')?.startsWith('allkeys-'),
  } as const;
  if (hasVoters) return { ...common, name: 'valkey with sentinel', failsOverFrom: 3 };
  return { ...common, name: 'valkey', volumeStep: FOLLOW_LOG };
}

function mysql({ hasVoters, setting }: Server, name: string): Form {
  const flush = setting('innodb_flush_log_at_trx_commit');
  const gap = settingGap('innodb_flush_log_at_trx_commit', flush);
  const disk = { unsynced: flush === '2' ? gap : undefined, unwritten: flush === '0' ? gap : undefined };
  if (hasVoters) return { ...disk, ...voting(name) };
  const unreplicated = { why: ASYNCHRONOUS, better: 'restore to a database without asynchronous' };
  return { ...disk, name: `asynchronous ${name}`, copies: 'two', unreplicated, volumeStep: FOLLOW_LOG };
}

/** The copies of each kind of topic, and the setting that says how many of them a write needs. */
const KAFKA_COPIES = [
  ['default.replication.factor', 'min.insync.replicas'],
  ['offsets.topic.replication.factor', 'min.insync.replicas'],
  ['transaction.state.log.replication.factor', 'transaction.state.log.min.isr'],
];

function kafka({ setting }: Server): Form {
  const unsynced = { why: 'Kafka does not sync', better: "set 'log.flush.interval.messages': '1'" };
  const losing = [
    ['min.insync.replicas', '1'],
    ['default.replication.factor', '1'],
    ['unclean.leader.election.enable', 'true'],
  ].find(([name, value]) => setting(name) === value);
  const [factor, least] =
    KAFKA_COPIES.find(([copies, needed]) => Number(setting(copies)) <= Number(setting(needed) ?? 1)) ?? [];
  return {
    ...sharded('kafka', 'with acks=all'),
    redundantFrom: setting('default.replication.factor') === '1' ? Infinity : 3,
    unreplicated: losing && settingGap(losing[0], losing[1]),
    needsAll:
      factor === undefined
        ? undefined
        : { why: `${factor} is not above ${least}`, better: `keep ${factor} above ${least}` },
    unsynced: setting('log.flush.interval.messages') === '1' ? undefined : unsynced,
    withoutBackup: 'the engine has no backup',
  };
}

const cassandra = ({ setting }: Server): Form => ({
  ...sharded('cassandra', 'with LOCAL_QUORUM'),
  redundantFrom: 2,
  unsynced: setting('commitlog_sync') === 'periodic' ? settingGap('commitlog_sync', 'periodic') : undefined,
  volumeStep: 'run nodetool removenode and repair',
});

const clickhouse = (): Form => ({
  ...sharded('clickhouse'),
  unreplicated: { why: 'one server acknowledges an insert', better: 'let clients set insert_quorum = 2' },
  unsynced: { why: 'inserts are not synced' },
  volumeStep: 'drop the replica, and create its tables again',
  withoutBackup: 'the engine has no backup',
});

const voting = (name: string, condition?: Sentence): Form => ({
  name,
  condition,
  copies: 'majority',
  failsOverFrom: 3,
});

const sharded = (name: string, condition?: Sentence): Form => ({
  ...voting(name, condition),
  copies: 'shard',
  redundantFrom: 3,
});

const FORMS: { readonly [engine: string]: (server: Server, engine: string) => Form } = {
  cassandra,
  clickhouse,
  elasticsearch: () => sharded('elasticsearch', 'in indexes with a replica'),
  etcd: () => voting('etcd'),
  kafka,
  mariadb: mysql,
  mongodb: () => voting('mongodb', 'with the write concern majority'),
  mysql,
  nats: () => sharded('nats', 'in streams with three replicas'),
  opensearch: () => sharded('opensearch', 'in indexes with a replica'),
  postgresql,
  rabbitmq: () => ({ ...sharded('rabbitmq', 'in quorum queues'), withoutBackup: 'backups have no messages' }),
  redis: valkey,
  valkey,
  zookeeper: () => voting('zookeeper'),
};

/** Undefined for the sets and the engines of others. */
export function readForm(subject: Subject, manifests: Manifests): Form | undefined {
  const { metadata, spec } = subject.manifest.object;
  const engine = ownEngineOf(subject) ?? '';
  if (!Object.hasOwn(FORMS, engine)) return undefined;
  const { containers, initContainers = [] } = spec.template.spec;
  const own = containers.find(({ name }) => name === engine) ?? containers[0];
  const place = { set: subject.manifest, manifests };
  const { files } = settingsOf(own, place);
  const texts = [...containers, ...initContainers].map((container) => settingsOf(container, place).text);
  // A custom engine can have the name of one of ours.
  if (!OWN_SCRIPT.test(texts.join() + JSON.stringify(own))) return undefined;
  const patroni = initContainers.flatMap(({ env = [] }) => env).find(({ name }) => name === 'SETTINGS')?.value;
  const configurations = [...files].filter(([path]) => path.endsWith('.conf')).map(([, text]) => text);
  const args = (own.args ?? []).join('\n').replace(/^(--[\w-]+)\n(?!--)/gm, '$1=');
  // The arguments of PostgreSQL override its files. Valkey includes the user's file after its arguments.
  const sources = engine === 'postgresql' ? [...configurations, args] : [args, ...configurations];
  // The file that PostgreSQL reloads overrides the library's defaults for Patroni.
  const reloaded = [...files].filter(([path]) => path.endsWith(`/${PARAMETERS_KEY}`)).map(([, text]) => text);
  const lines = [...sources, ...(patroni === undefined ? [] : [patroni.replace(/[{},]/g, '\n'), ...reloaded])].join(
    '\n',
  );
  const server = {
    hasVoters: metadata.annotations?.[QUORUM_ANNOTATION] !== undefined,
    hasPatroni: patroni !== undefined,
    isStandalone: (own.command ?? []).some((word) => word.endsWith('/standalone.sh')),
    setting: (name: string) => lastValue(lines, name),
  };
  return FORMS[engine](server, engine);
}

/** The first line of our scripts, or a variable of ClickHouse, which may have no script. */
const OWN_SCRIPT = /From cdk8s-stateful,|KEEPER_IDENTITY/;

/** Reads `--name=value`, `name: value`, `name value` and `"name":"value"`. */
function lastValue(lines: string, name: string): string | undefined {
  const pattern = new RegExp(`^[-" ]*(?:loose[-_])?${name.replace(/[_.]/g, '[-_.]')}"?[=: ]+(.*)$`, 'gim');
  const value = [...lines.matchAll(pattern)].at(-1)?.[1];
  return value?.replace(/["']/g, '').trim().toLowerCase();
}
