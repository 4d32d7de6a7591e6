/** The settings that PostgreSQL needs for a declaration or another setting. Adding them would restart a running database. */
import { PostgresqlOptions } from './options';
import { Declared, UnmetNeed } from '../../model/contract/account-support';
import { DatabaseRequest } from '../../model/contract/request-and-tasks';
import { RoleAttribute } from '../../model/options/accounts-options';
import { needsCertificate, needsStandbys, otherVersion } from '../../toolkit/server/needs';
import { hasPlaceholder } from '../../validation/placeholders';

/** Extensions whose library of the same name has to be preloaded, by the installation steps of each. */
const PRELOADED = [
  'citus',
  'pg_cron',
  'pg_squeeze',
  'pg_stat_monitor',
  'pg_stat_statements',
  'pgaudit',
  'pglogical',
  'timescaledb',
  'vchord',
];

export function unmetNeeds(options: PostgresqlOptions, request: DatabaseRequest, declared: Declared): UnmetNeed[] {
  const { version, failover, upgradeFrom, parameters = {} } = options;
  const { ssl, ssl_cert_file: certificate, synchronous_standby_names: standbys } = parameters;
  // Such as `ANY 2 (*)`. Patroni writes this setting itself.
  const synchronous = standbys && !failover ? Number(/(\d+) *\(/.exec(standbys)?.[1] ?? 1) : 0;
  return [
    ...needsWalLevel(parameters.wal_level, declared),
    ...needsLibraries(parameters.shared_preload_libraries, declared),
    ...(ssl === 'on' && certificate === undefined ? needsCertificate(request, 'ssl') : []),
    ...needsStandbys(request, 'synchronous_standby_names', synchronous),
    ...(failover?.image ? otherVersion(`postgres:${version}`, failover.image) : []),
    ...(upgradeFrom?.image ? otherVersion(`postgres:${upgradeFrom.version}`, upgradeFrom.image) : []),
  ];
}

function needsWalLevel(level: string | undefined, { attributes }: Declared): UnmetNeed[] {
  if (!attributes.includes(RoleAttribute.REPLICATION) || /logical/i.test(level ?? '') || hasPlaceholder(level ?? ''))
    return [];
  return [
    [
      'a role has the attribute REPLICATION, and wal_level is not logical',
      'it cannot create a slot: "logical decoding requires wal_level >= logical"',
      "Write parameters: { wal_level: 'logical' } in the options of the engine, which restarts the servers",
    ],
  ];
}

function needsLibraries(written: string | undefined, { extensions }: Declared): UnmetNeed[] {
  const missing = PRELOADED.filter((name) => extensions.includes(name) && !written?.includes(name));
  if (missing.length === 0 || hasPlaceholder(written ?? '')) return [];
  const libraries = [written, ...missing].filter(Boolean).join(',');
  return [
    [
      `a database has the extension ${missing.join(', ')}, and shared_preload_libraries lacks it`,
      'the extension cannot be created or used',
      `Write parameters: { shared_preload_libraries: '${libraries}' } in the options of the engine, which restarts the servers`,
    ],
  ];
}
