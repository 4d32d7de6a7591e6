/** The settings that PostgreSQL needs for a declaration or another setting. Adding them would restart a running database. */
import { PostgresqlOptions } from './options';
import { Declared, Locale, UnmetNeed } from '../../model/contract/account-support';
import { DatabaseRequest } from '../../model/contract/request-and-tasks';
import { RoleAttribute } from '../../model/options/accounts-options';
import { shortName } from '../../toolkit/images/default-image';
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
  const { version, failover, standalone, upgradeFrom, parameters = {} } = options;
  const { ssl, ssl_cert_file: certificate, synchronous_standby_names: standbys } = parameters;
  // Such as `ANY 2 (*)`. Patroni writes this setting itself.
  const synchronous = standbys && standalone ? Number(/(?<!\d)(\d+) *\(/.exec(standbys)?.[1] ?? 1) : 0;
  return [
    ...needsWalLevel(parameters.wal_level, declared),
    ...declared.locales.flatMap((locale) => needsLocale(locale, version, request)),
    ...needsLibraries(parameters.shared_preload_libraries, declared),
    ...(ssl === 'on' && certificate === undefined ? needsCertificate(request, 'ssl') : []),
    ...needsStandbys(request, 'synchronous_standby_names', synchronous),
    ...(failover?.image ? otherVersion(`postgres:${version}`, failover.image) : []),
    ...(upgradeFrom?.image ? otherVersion(`postgres:${upgradeFrom.version}`, upgradeFrom.image) : []),
  ];
}

function needsWalLevel(level: string | undefined, { attributes, publications }: Declared): UnmetNeed[] {
  if (/logical/i.test(level ?? '') || hasPlaceholder(level ?? '')) return [];
  const hasRole = attributes.includes(RoleAttribute.REPLICATION);
  if (!hasRole && publications.length === 0) return [];
  const cause = hasRole ? 'a role has the attribute REPLICATION' : 'a database has a publication';
  return [
    [
      `${cause}, and wal_level is not logical`,
      'no client can create a slot: "logical decoding requires wal_level >= logical"',
      "Write parameters: { wal_level: 'logical' } in the options of the engine, which restarts the servers",
    ],
  ];
}

/** The Dockerfile of the official image generates only en_US.UTF-8. */
function needsLocale({ provider, name }: Locale, version: string, { image }: DatabaseRequest): UnmetNeed[] {
  const wrong = `a database has the locale '${name}'`;
  const why = 'the database is not created';
  if (provider === 'icu') {
    return parseInt(version) < 15 ? [[`${wrong}, which needs PostgreSQL 15`, why, 'Write a later version']] : [];
  }
  if (!shortName(image).startsWith('postgres:') || /^(C$|C\.|en_US\.)/.test(name)) return [];
  const tag = name.replace(/[.@].*/, '').replace('_', '-');
  return [[`${wrong}, which the official image lacks`, why, `Write the locale of ICU: '${tag}'`]];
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
