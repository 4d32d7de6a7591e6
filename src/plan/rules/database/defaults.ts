/** A StatefulDatabase gets another version of its defaults. */
import { describeLostClients } from './lost-clients';
import { ruleFor } from '../rule';
import { settingOf } from '../../../images/settings';
import type { Manifests } from '../../../manifest/objects';
import { settingsIn } from '../../../prove/rules/data-mounts';
import type { Subject } from '../../../subject';
import { serverPods } from '../../../subject/pod-groups';
import { databaseFacts, type Edit, ownEngineOf } from '../../changes/own-database';
import type { Consequence, Detail } from '../../report';
import { detail } from '../details';

/** The version of a set without the annotation. */
const FIRST_VERSION = '1.2';

/** A default, and the engines that get it. Without engines, all do. */
type Added = readonly [text: string, engines?: readonly string[]];

const POSTGRESQL = ['postgresql'];
const VALKEY = ['valkey', 'redis'];
const MYSQL = ['mysql', 'mariadb'];

/** The defaults that each version adds to the one before, the oldest first. */
const ADDED: { readonly [version: string]: readonly Added[] } = {
  [FIRST_VERSION]: [],
  1.3: [
    ['requests of CPU and memory for each container without them'],
    ["the servers' kinds of limits, nodes, pull secrets and ids for the database's other pods"],
    ['a timeout of 23 hours for backups without backup.timeout'],
    ['a CronJob that uploads the archive, if there is one and an object store', POSTGRESQL],
    ['for the accounts Deployment, the right to watch the Secrets that it may read'],
    ['for migrations, the right to read pods, with which they wait for their turn'],
    ["a timeout for clients, no entry without a grant, and the owner's settings for migrations", POSTGRESQL],
    ['time zones, and triggers and functions for owners', MYSQL],
    ['all keys for the database of addDatabase, and with Sentinel a proxy and a plain URL', VALKEY],
    ['native sidecars under Istio and Linkerd'],
    [
      'a Job with a Role that writes the bootstrap marker, so that the database does not start empty (see mayStartEmpty)',
    ],
  ],
  1.4: [
    ['without clients, a NetworkPolicy that admits only connected workloads'],
    ['a ConfigMap with the scripts that were in the commands of containers'],
    ['with metrics, a label of their Service by which the ServiceMonitor selects it'],
    ['for the pods of Jobs, the labels of the database, and annotations that keep autoscalers from evicting them'],
    ['with a PVC for backups, a Job that mounts it once, so that it is not Pending'],
    ['with defaultDeny and serviceAccount, a way to the identity agent for pods that use an object store'],
    ["failover unless the server is standalone, with Patroni's image and a Role for the servers", POSTGRESQL],
    ['for a standalone server, no clients while its volume is full', POSTGRESQL],
    ['a maxmemory of 40% of the memory limit instead of 75%: with more data, it evicts or refuses writes', VALKEY],
    ['a replication buffer of an eighth of that limit, and for a cache writes without a replica', VALKEY],
    ['with asynchronous, the purge of binary logs beyond a fifth of the storage', MYSQL],
    ['in a group, the rejection of transactions beyond a sixteenth of the memory limit, also below 150 MB', ['mysql']],
    ['20 connections that no single account can take, and logs of a fiftieth of the storage', MYSQL],
    ['6 connections that only backups, migrations and metrics can take, and a larger max_wal_size', POSTGRESQL],
    ['for migrations, the right to list pods, with which they wait for a running backup', [...POSTGRESQL, ...MYSQL]],
    ['a cache of half of the memory beyond 1 GiB, and on new volumes an oplog of a tenth of the storage', ['mongodb']],
    ['without a memory limit, a heap that follows the request', ['cassandra', 'kafka', 'opensearch', 'elasticsearch']],
    ['a limit for the hints of each peer, of a tenth of the storage', ['cassandra']],
    ['a limit of seven days for the largest log tables', ['clickhouse']],
    ['without databases, a loop in each server that applies addDatabase', ['rabbitmq', 'nats']],
    ['without databases, the image with a shell', ['nats']],
    ['with credentials, an authorizer: a user that admin has created needs ACLs', ['kafka']],
    ['an hourly purge of the logs', ['zookeeper']],
  ],
};

/** The settings that the defaults can lower, so that the server evicts or refuses what it has taken so far. */
const LIMITS = [
  'maxmemory',
  'max_user_connections',
  'group_replication_transaction_size_limit',
  'storage.wiredTiger.engineConfig.cacheSizeGB',
  'MAX_HEAP_SIZE',
  'KAFKA_HEAP_OPTS',
  'ES_JAVA_OPTS',
  'OPENSEARCH_JAVA_OPTS',
];

/** Nothing if a version is of a later release than this one. */
function addedBetween(from: string, to: string, engine: string): string[] {
  if (!Object.hasOwn(ADDED, from)) return [];
  const versions = Object.keys(ADDED);
  const added = versions.slice(versions.indexOf(from) + 1, versions.indexOf(to) + 1).flatMap((each) => ADDED[each]);
  return added.filter(([, engines]) => engines?.includes(engine) ?? true).map(([text]) => text);
}

function limitOf(set: Subject, manifests: Manifests, name: string): string {
  const [server] = serverPods(set).spec.containers;
  const settings = settingsIn(set, manifests, server);
  // The start scripts of MySQL and MariaDB have settings as `NAME=VALUE`, and take more as arguments.
  const passed = [...settings.files.values(), settings.command].join(' ');
  const assigned = [...passed.matchAll(new RegExp(`${name}=(\\w+)`, 'g'))].at(-1)?.[1];
  return settingOf(settings, [name])?.value ?? assigned ?? "the server's default";
}

function describeLimits({ before, after, surroundings }: Edit): Detail[] {
  return LIMITS.flatMap((name) => {
    const [from, to] = [limitOf(before, surroundings.before, name), limitOf(after, surroundings.after, name)];
    return from === to ? [] : [detail('limit', `${name}: ${from} -> ${to}`)];
  });
}

export const defaults = ruleFor(['updated'], (change): Consequence | undefined => {
  const facts = databaseFacts(change);
  const before = facts.before.defaults ?? FIRST_VERSION;
  const after = facts.after.defaults ?? FIRST_VERSION;
  if (before === after) return undefined;
  const engine = ownEngineOf(change.after)!;
  const details = [
    detail('defaults', `${before} -> ${after}`),
    ...addedBetween(before, after, engine).map((line) => detail('adds', line)),
    ...addedBetween(after, before, engine).map((line) => detail('removes', line)),
    ...describeLimits(change),
    ...describeLostClients(change),
  ];
  return { rule: 'defaults', headline: 'CHANGES', fails: false, details };
});
