/** The ways in which servers keep writes. They are read from the pods, so the manifests of each release have them. */
import { yamlValue } from '../../manifest/yaml';
import { type HarmfulParameter, findHazards, findOpenValues, normalized, type OpenValue } from '../../images/hazards';
import { type Risk, RISKS, type Setup } from '../../images/hazards/hazard';
import { isFalse as isOff, parseNumber } from '../../images/parameters/postgresql';
import { QUORUM_ANNOTATION } from '../../manifest/annotations';
import type { Container } from '../../manifest/api/types';
import type { Sentence } from '../../manifest/diagnostic';
import { fieldAt, type Json, type JsonObject, objectOrEmpty } from '../../manifest/json';
import type { Manifests } from '../../manifest/objects';
import { perObject } from '../../manifest/per-object';
import type { Subject } from '../../subject';
import { ownEngineOf } from '../../subject/database';
import { settingsOf } from '../../subject/settings';
import { assignmentsOf, ownSetup } from '../rules/assignments';
import { patroniAmong, patroniSettings } from '../rules/given-parameters';

/** The advice that only clients can follow. */
export const FOR_CLIENTS = { wait: 'let clients send WAIT', quorum: 'let clients set insert_quorum = 2' };

/** A reason why the latest writes can be lost. */
export interface Gap {
  readonly why: Sentence;
  readonly better?: Sentence;
}

/** Each risk of src/images/hazards is present if the server has it, by a setting or by its nature. */
export interface Form extends Readonly<Partial<Record<Risk, Gap>>> {
  /** The key in evidence.ts. */
  readonly name: string;
  /** The number of servers from which writes go on without any one of them. Absent if ordinal 0 takes all writes. */
  readonly failsOverFrom?: number;
  /** The servers that have an acknowledged write: two, a majority, two of a few that hold its shard, or all. */
  readonly copies: 'two' | 'majority' | 'shard' | 'all';
  /** Whether commits wait while only the primary is left. */
  readonly needsStandby?: boolean;
  /** With fewer servers, ordinal 0 has data that no other has. @default 2 */
  readonly redundantFrom?: number;
  /** The part of the data for which clients choose the number of copies, unless `condition` names that number. */
  readonly shard?: string;
  /** The duty of clients. */
  readonly condition?: Sentence;
  /** Present if the manifests do not show a setting that decides the number of copies. */
  readonly unread?: Gap;
  /** The harmful settings whose values the manifests leave open. */
  readonly openValues?: readonly OpenValue[];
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

interface Settings {
  readonly names: readonly string[];
  /** In lower case. */
  readonly setting: (name: string) => string | undefined;
}

interface Server extends Settings {
  readonly hasVoters: boolean;
  /** The configuration of Patroni. It is empty if the manifests do not show it. */
  readonly patroni?: JsonObject;
  readonly isStandalone: boolean;
  readonly replicas: number;
}

const ASYNCHRONOUS = 'replication is asynchronous';
const FOLLOW_LOG = 'follow the log of the emptied server';

const settingGap = (name: string, value?: string): Gap => ({
  why: `${name} is ${value}`,
  better: `remove the setting ${name}`,
});

/** A switch in Patroni's settings. */
export const isOn = (value: Json | undefined): boolean => /^(?:true|on|yes|1|quorum)$/i.test(String(value));

/** https://patroni.readthedocs.io/en/latest/replication_modes.html */
function withPatroni(patroni: JsonObject, { replicas, setting }: Server): Partial<Form> {
  const [dcs, tags] = [fieldAt(patroni, ['bootstrap', 'dcs']), objectOrEmpty(patroni.tags)];
  const { synchronous_mode: mode, synchronous_mode_strict: strict, pause } = objectOrEmpty(dcs);
  const better = "write synchronous_mode: true in bootstrap.dcs of Patroni's settings";
  const stopping = [
    isOn(tags.nofailover) && 'nofailover',
    String(tags.failover_priority) === '0' && 'failover_priority',
    isOn(pause) && 'pause',
  ].find(Boolean);
  // Our pods switch strict mode on from this number of servers. Those of release 1.7.0 and earlier never do.
  const isStrict = isOn(strict) || replicas >= Number(patroni.strict_from);
  const commit = setting('synchronous_commit');
  const needsStandby = isStrict && commit !== 'local' && !isOff(commit);
  return {
    needsStandby,
    // In strict mode, the new primary commits only with a standby of its own.
    failsOverFrom: needsStandby ? 3 : 2,
    ...(stopping && {
      noFailover: { why: `Patroni has the setting ${stopping}`, better: `remove the setting ${stopping}` },
    }),
    ...(isOn(tags.nosync) && { unreplicated: settingGap('nosync', 'true') }),
    ...(dcs === undefined && { unread: { why: "the manifests do not show Patroni's synchronous_mode", better } }),
    ...(dcs !== undefined && !isOn(mode) && { unreplicated: { why: "Patroni's synchronous_mode is off", better } }),
  };
}

function postgresql(server: Server): Form {
  const { patroni, isStandalone, setting } = server;
  const common = {
    copies: 'two',
    archiveTimeout: parseNumber(setting('archive_timeout') ?? '0', 's') || 0,
    canArchive: !isStandalone,
  } as const;
  if (patroni !== undefined) return { ...common, ...withPatroni(patroni, server), name: 'postgresql with failover' };
  const fixed = { ...common, volumeStep: FOLLOW_LOG };
  if (setting('synchronous_standby_names') && setting('synchronous_commit') !== 'local')
    return { ...fixed, name: 'synchronous postgresql' };
  return { ...fixed, name: 'postgresql', unreplicated: { why: ASYNCHRONOUS, better: 'remove standalone' } };
}

function valkey({ hasVoters, setting }: Server): Form {
  const hasLog = !isOff(setting('appendonly'));
  const savesNothing = !hasLog && setting('save') === '';
  const unsynced = { why: 'the file is not synced for each write', better: "set appendfsync: 'always'" };
  const common = {
    copies: 'two',
    unreplicated: { why: ASYNCHRONOUS, better: FOR_CLIENTS.wait },
    unsynced: setting('appendfsync') === 'always' ? undefined : unsynced,
    unwritten: hasLog ? undefined : settingGap('appendonly', 'no'),
    savesNothing,
    isCache: savesNothing || setting('maxmemory-policy')?.startsWith('allkeys-'),
  } as const;
  if (hasVoters) return { ...common, name: 'valkey with sentinel', failsOverFrom: 3 };
  return { ...common, name: 'valkey', volumeStep: FOLLOW_LOG };
}

function mysql({ hasVoters }: Server, name: string): Form {
  if (hasVoters) return voting(name);
  const unreplicated = { why: ASYNCHRONOUS, better: 'restore to a database without asynchronous' };
  return { name: `asynchronous ${name}`, copies: 'two', unreplicated, volumeStep: FOLLOW_LOG };
}

function kafka({ setting }: Server): Form {
  const unsynced = { why: 'Kafka does not sync', better: "set 'log.flush.interval.messages': '1'" };
  const unset = ['default.replication.factor', 'min.insync.replicas'].find((name) => !setting(name));
  const better = 'write default.replication.factor 3, and min.insync.replicas 2';
  return {
    ...sharded('kafka', 'with acks=all'),
    shard: 'topic',
    redundantFrom: setting('default.replication.factor') === '1' ? Infinity : 3,
    unread: unset === undefined ? undefined : { why: `${unset} is not set, and its default is 1`, better },
    unsynced: setting('log.flush.interval.messages') === '1' ? undefined : unsynced,
    withoutBackup: 'the engine has no backup',
  };
}

const cassandra = (): Form => ({
  ...sharded('cassandra', 'with LOCAL_QUORUM'),
  shard: 'keyspace',
  redundantFrom: 2,
  volumeStep: 'run nodetool removenode and repair',
});

/** A replicated table takes the settings of `merge_tree`, unless `replicated_merge_tree` has them too. */
export function unsyncedInserts(setting: Settings['setting']): Gap | undefined {
  const ofKeeper = 'keeper_server.coordination_settings.force_sync';
  if (!isOn(setting(ofKeeper) ?? true))
    return { why: `${ofKeeper} is not on`, better: `remove the setting ${ofKeeper}` };
  for (const each of ['fsync_after_insert', 'fsync_part_directory']) {
    const name = [`replicated_merge_tree.${each}`, `merge_tree.${each}`].find(
      (candidate) => setting(candidate) !== undefined && !isOn(setting(candidate)),
    );
    if (name !== undefined) return { why: `${name} is not on`, better: `remove the setting ${name}` };
    if (setting(`merge_tree.${each}`) === undefined)
      return { why: 'inserts are not synced', better: `set 'merge_tree.${each}': '1'` };
  }
  return undefined;
}

function clickhouse({ names, setting }: Server): Form {
  /** Any user can be given any profile. */
  function inProfiles(wanted: string, isHarmful: (value: string) => boolean): Gap | undefined {
    const name = names.find(
      (each) => each.startsWith('profiles.') && each.endsWith(`.${wanted}`) && isHarmful(setting(each)!),
    );
    return name === undefined ? undefined : settingGap(name, setting(name));
  }
  const alone = { why: 'one server acknowledges an insert', better: FOR_CLIENTS.quorum };
  const minority = inProfiles('insert_quorum', (value) => value !== 'auto' && !(Number(value) >= 2));
  const unwritten = inProfiles('wait_for_async_insert', (value) => !isOn(value));
  return {
    ...sharded('clickhouse', 'in replicated tables'),
    shard: 'table',
    unreplicated: setting('profiles.default.insert_quorum') === undefined ? alone : (minority ?? unwritten),
    unwritten,
    needsAll: inProfiles('insert_quorum', (value) => Number(value) > 2),
    unsynced: unsyncedInserts(setting),
    volumeStep: 'drop the replica, and create its tables again',
    withoutBackup: 'the engine has no backup',
  };
}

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
  rabbitmq: () => ({
    ...sharded('rabbitmq', 'in quorum queues'),
    shard: 'queue',
    withoutBackup: 'backups have no messages',
  }),
  raft: () => voting('raft'),
  ranges: () => sharded('ranges'),
  redis: valkey,
  valkey,
  zookeeper: () => voting('zookeeper'),
};

/** The reason is the setting alone where the table of losses adds its effect. */
function gapOf({ name, value, text, harm, advice }: HarmfulParameter, risk: Risk): Gap {
  const isAboutWrites = ['corrupts', 'unwritten', 'unsynced', 'unreplicated'].includes(risk);
  const setting = value === undefined ? text : `${name} is ${value.toLowerCase()}`;
  const better = advice.startsWith('leave') ? `remove the setting ${name}` : advice;
  return { why: isAboutWrites ? setting : `${setting}: ${harm}`, better };
}

/** Adds the risks of the server's settings to the form that `shape` makes from them. */
function withSettings(
  { engine, container, setup }: { readonly engine: string; readonly container: Container; readonly setup: Setup },
  shape: (settings: Settings) => Form,
  subject: Subject,
  manifests: Manifests,
): Form {
  const assignments = assignmentsOf(subject, manifests, container);
  const values = normalized(engine, assignments);
  const hazards = findHazards(engine, assignments, setup);
  const gaps = RISKS.flatMap((risk) => {
    const hazard = hazards.find(({ risks }) => risks.includes(risk));
    return hazard === undefined ? [] : [[risk, gapOf(hazard, risk)] as const];
  });
  return {
    ...shape({ names: [...values.keys()], setting: (name) => values.get(name)?.trim().toLowerCase() }),
    ...Object.fromEntries(gaps),
    openValues: findOpenValues(engine, assignments, setup),
  };
}

/** The form if each value that the manifests leave open turns out to be harmful. */
export function inWorstCase(form: Form): Form {
  const gaps = RISKS.flatMap((risk) => {
    const name = form.openValues?.find(({ risks }) => risks.includes(risk))?.name;
    if (name === undefined || form[risk] !== undefined) return [];
    return [
      [risk, { why: `the value of ${name} is filled in later`, better: `write the value of ${name} itself` }] as const,
    ];
  });
  const mayHaveOneCopy = form.openValues?.some(({ name }) => name === 'default.replication.factor');
  return { ...form, ...Object.fromEntries(gaps), ...(mayHaveOneCopy && { redundantFrom: Infinity }) };
}

/** The first line of our scripts, or a variable of ClickHouse, which may have no script. */
const OWN_SCRIPT = /From cdk8s-stateful,|KEEPER_IDENTITY/;

function findForm(subject: Subject, manifests: Manifests): Form | undefined {
  const { metadata, spec } = subject.manifest.object;
  const engine = ownEngineOf(subject) ?? '';
  if (!Object.hasOwn(FORMS, engine)) return undefined;
  const { containers, initContainers = [] } = spec.template.spec;
  const container = containers.find(({ name }) => name === engine) ?? containers[0];
  const place = { set: subject.manifest, manifests };
  const texts = [...containers, ...initContainers].map((each) => settingsOf(each, place).text);
  // A custom engine can have the name of one of ours.
  if (!OWN_SCRIPT.test(texts.join() + JSON.stringify(container))) return undefined;
  const server = {
    hasVoters: metadata.annotations?.[QUORUM_ANNOTATION] !== undefined,
    patroni: patroniSettings(subject) === undefined ? undefined : objectOrEmpty(yamlValue(patroniSettings(subject)!)),
    isStandalone: (container.command ?? []).some((word) => word.endsWith('/standalone.sh')),
    replicas: subject.replicas,
  };
  const shape = (settings: Settings): Form => FORMS[engine]({ ...server, ...settings }, engine);
  return withSettings({ engine, container, setup: ownSetup(subject, container) }, shape, subject, manifests);
}

const cachedForms = perObject((subject: Subject) => perObject((manifests: Manifests) => findForm(subject, manifests)));

/** Undefined for the sets and the engines of others. */
export const readForm = (subject: Subject, manifests: Manifests): Form | undefined => cachedForms(subject)(manifests);

/** The values that lose writes do so in any image. The needs of the library's scripts do not concern others. */
function ofOthers(
  server: { readonly engine: string; readonly container: Container },
  shape: (settings: Settings) => Form,
  subject: Subject,
  manifests: Manifests,
): Form {
  const setup = { isOwn: true, hasReplicas: true, hasFailover: true, image: server.container.image };
  return { ...withSettings({ ...server, setup }, shape, subject, manifests), unknown: undefined };
}

/** For a known server in a StatefulSet of others, which keeps writes as one of our engines does. */
export function formOfOthers(
  engine: string,
  container: Container,
  hasVoters: boolean,
  subject: Subject,
  manifests: Manifests,
): Form {
  const patroni = patroniAmong(settingsOf(container, { set: subject.manifest, manifests }));
  const shape = (settings: Settings): Form =>
    FORMS[engine]({ hasVoters, patroni, isStandalone: false, replicas: subject.replicas, ...settings }, engine);
  return ofOthers({ engine, container }, shape, subject, manifests);
}

/** The form that an author declares. The settings of a known server can still contradict it. */
export function declaredForm(
  needsMajority: boolean,
  server: { readonly engine: string; readonly container: Container } | undefined,
  subject: Subject,
  manifests: Manifests,
): Form {
  const form: Form = needsMajority ? voting('declared') : { name: 'declared', copies: 'all', failsOverFrom: 2 };
  return server === undefined ? form : ofOthers(server, () => form, subject, manifests);
}
