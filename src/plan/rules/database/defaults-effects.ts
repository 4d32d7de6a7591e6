/** What other defaults take from one database, as its two manifests show it. */
import { describeLostClients } from './lost-clients';
import { settingOf } from '../../../images/settings';
import type { Manifests } from '../../../manifest/objects';
import { settingsIn } from '../../../prove/rules/data-mounts';
import type { Subject } from '../../../subject';
import { readRows } from '../../../subject/database/accounts';
import { serverPods } from '../../../subject/pod-groups';
import { databaseFacts, type Edit } from '../../changes/own-database';
import type { Detail } from '../../report';
import { detail } from '../details';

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

function valueIn(set: Subject, manifests: Manifests, name: string): string | undefined {
  const [server] = serverPods(set).spec.containers;
  if (server === undefined) return undefined;
  const settings = settingsIn(set, manifests, server);
  // The start scripts of MySQL and MariaDB have settings as `NAME=VALUE`, and take more as arguments.
  const passed = [...settings.files.values(), settings.command].join(' ');
  const assigned = [...passed.matchAll(new RegExp(`${name}=(\\w+)`, 'g'))].at(-1)?.[1];
  const value = settingOf(settings, [name])?.value ?? assigned;
  // The other options of a JVM can have passwords.
  return name.endsWith('_OPTS') ? value?.match(/-Xmx\d+\w?/)?.[0] : value;
}

const valuesOf = ({ before, after, surroundings }: Edit, name: string): (string | undefined)[] => [
  valueIn(before, surroundings.before, name),
  valueIn(after, surroundings.after, name),
];

function describeLimits(change: Edit): Detail[] {
  return LIMITS.flatMap((name) => {
    const [from = "the server's default", to = "the server's default"] = valuesOf(change, name);
    return from === to ? [] : [detail('limit', `${name}: ${from} -> ${to}`)];
  });
}

/** The library writes `maxmemory` in mebibytes. */
function describeEviction(change: Edit): Detail[] {
  const [from = Infinity, to = Infinity] = valuesOf(change, 'maxmemory').map((value) =>
    value === undefined ? undefined : Number.parseInt(value, 10),
  );
  if (!(to < from)) return [];
  return [
    detail('keep', 'with more data, a server evicts keys or refuses writes: raise the memory limit in this merge'),
  ];
}

function describeKeys(change: Edit): Detail[] {
  const withAllKeys = (version: 'before' | 'after'): string[] =>
    readRows(change[version], change.surroundings[version], 'declared')
      .filter(([kind]) => kind === 'all-keys')
      .map(([, database]) => database);
  const hadPrefix = (name: string): boolean =>
    databaseFacts(change).before.databases.includes(name) && !withAllKeys('before').includes(name);
  return withAllKeys('after')
    .filter(hadPrefix)
    .flatMap((name) => [
      detail('keys', `the logins of ${name} get all keys and channels, and not only those that begin with ${name}:`),
      detail('keep', 'write wholeServer: false in addDatabase'),
    ]);
}

function describeAuthorizer(change: Edit): Detail[] {
  const [before, after] = valuesOf(change, 'authorizer.class.name');
  if (before !== undefined || after === undefined) return [];
  return [
    detail('shuts out', 'each user that admin has created by hand: Kafka gets an authorizer, and they have no ACLs'),
    detail('keep', 'give them ACLs once the new servers run, or move them to addDatabase'),
  ];
}

export const describeDefaultsEffects = (change: Edit): Detail[] =>
  [describeLimits, describeEviction, describeKeys, describeAuthorizer, describeLostClients].flatMap((describe) =>
    describe(change),
  );
