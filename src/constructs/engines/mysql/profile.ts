import { OWN_ACCOUNTS } from './protocol';
import { delayGraph, EngineProfile, MAX_LAG_SECONDS, Series, Signals } from '../../model/contract/engine-profile';
import { Driver } from '../../model/options/connect-options';
import { script } from '../../scripts/script';

const WRITING = '(insert|replace|update|delete|load)(_select|_multi)?';

/** prometheus/mysqld_exporter names its series after the server's variables and columns, which differ in MariaDB. */
function signals(series: Series): Signals {
  const connected = series('mysql_global_status_threads_connected');
  const status = (column: string): string => series(`mysql_slave_status_${column}`, 'channel_name=""');
  const members = (states: string): string =>
    series('mysql_perf_schema_replication_group_member_info', `member_state=~"${states}"`);
  const lag = [
    `${status('seconds_behind_source')} > ${MAX_LAG_SECONDS}`,
    `${status('replica_io_running')} * ${status('replica_sql_running')} == 0`,
    members('RECOVERING|ERROR'),
  ];
  return {
    primary: `${series('mysql_global_variables_read_only')} == 0`,
    lag: lag.join(' or '),
    connections: `${connected} / ${series('mysql_global_variables_max_connections')}`,
    writes: { of: 'statements', counters: [series('mysql_global_status_commands_total', `command=~"${WRITING}"`)] },
    delay: delayGraph('members that recover', 'short', `count by (pod) (${members('RECOVERING')}) or 0 * ${connected}`),
  };
}

function mariadbSignals(series: Series): Signals {
  const { primary, connections, writes } = signals(series);
  const status = (column: string): string => series(`mysql_slave_status_${column}`);
  const isGalera = `${series('mysql_global_variables_wsrep_on')} == 1`;
  const lag = [
    `${status('seconds_behind_master')} > ${MAX_LAG_SECONDS}`,
    `${status('slave_io_running')} * ${status('slave_sql_running')} == 0`,
    `${series('mysql_global_status_wsrep_local_recv_queue')} > 100`,
  ];
  return {
    primary: `${primary} unless (${isGalera} and ${series('mysql_global_status_wsrep_ready')} == 0)`,
    lag: lag.join(' or '),
    connections,
    writes,
    delay: delayGraph('queued write sets', 'short', series('mysql_global_status_wsrep_local_recv_queue')),
  };
}

const importer = (client: string, dump: string): EngineProfile['restore']['importer'] => ({
  text: () => script('imports/mysql.sh', { client, dump, ...OWN_ACCOUNTS }),
  port: 3306,
  hasSchemas: false,
});

export const MYSQL_PROFILE: EngineProfile = {
  requiresCredentials: true,
  discoveryService: undefined,
  server: { memory: 512, awaitsLostData: false, restartsForCertificate: false },
  clients: { drivers: [Driver.NODE, Driver.PRISMA, Driver.JDBC], hasPooler: false },
  backups: { method: 'dumps', locksTables: true },
  restore: { checksFirst: true, isInMemory: false, importer: importer('mysql', 'mysqldump') },
  exporter: { signals },
};

export const MARIADB_PROFILE: EngineProfile = {
  ...MYSQL_PROFILE,
  restore: { ...MYSQL_PROFILE.restore, importer: importer('mariadb', 'mariadb-dump') },
  exporter: { ...MYSQL_PROFILE.exporter, signals: mariadbSignals },
};

/** Only asynchronous replicas know their lag in seconds. */
export function asynchronousProfile(name: 'mysql' | 'mariadb'): EngineProfile {
  const { exporter, ...profile } = name === 'mysql' ? MYSQL_PROFILE : MARIADB_PROFILE;
  const seconds = `mysql_slave_status_seconds_behind_${name === 'mysql' ? 'source' : 'master'}`;
  const withSeconds = (series: Series, replicas: number): Signals => ({
    ...exporter.signals(series, replicas),
    delay: delayGraph('behind the primary', 's', series(seconds)),
  });
  return { ...profile, exporter: { ...exporter, signals: withSeconds } };
}
