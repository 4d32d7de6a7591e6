import { OWN_ACCOUNTS } from './protocol';
import { EngineProfile, MAX_LAG_SECONDS, Series, Signals } from '../../model/contract/engine-profile';
import { Driver } from '../../model/options/connect-options';
import { script } from '../../scripts/script';

/** prometheus/mysqld_exporter names its series after the server's variables and columns, which differ in MariaDB. */
function signals(series: Series): Signals {
  const connected = series('mysql_global_status_threads_connected');
  const status = (column: string): string => series(`mysql_slave_status_${column}`, 'channel_name=""');
  const lag = [
    `${status('seconds_behind_source')} > ${MAX_LAG_SECONDS}`,
    `${status('replica_io_running')} * ${status('replica_sql_running')} == 0`,
    series('mysql_perf_schema_replication_group_member_info', 'member_state=~"RECOVERING|ERROR"'),
  ];
  return {
    primary: `${series('mysql_global_variables_read_only')} == 0`,
    lag: lag.join(' or '),
    connections: `${connected} / ${series('mysql_global_variables_max_connections')}`,
  };
}

function mariadbSignals(series: Series): Signals {
  const { primary, connections } = signals(series);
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
  };
}

const importer = (client: string, dump: string): EngineProfile['restore']['importer'] => ({
  text: () => script('imports/mysql.sh', { client, dump, ...OWN_ACCOUNTS }),
  port: 3306,
});

export const MYSQL_PROFILE: EngineProfile = {
  requiresCredentials: true,
  server: { memory: 512, awaitsLostData: false, restartsForCertificate: false },
  clients: { drivers: [Driver.NODE, Driver.PRISMA], hasPooler: false },
  backups: { method: 'dumps', locksTables: true },
  restore: { checksFirst: true, isInMemory: false, importer: importer('mysql', 'mysqldump') },
  exporter: { isMultiTarget: true, signals },
};

export const MARIADB_PROFILE: EngineProfile = {
  ...MYSQL_PROFILE,
  restore: { ...MYSQL_PROFILE.restore, importer: importer('mariadb', 'mariadb-dump') },
  exporter: { ...MYSQL_PROFILE.exporter, signals: mariadbSignals },
};
