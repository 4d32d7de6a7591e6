import {
  BY_POD,
  delayGraph,
  EngineProfile,
  MAX_LAG_SECONDS,
  Series,
  Signals,
} from '../../../model/contract/engine-profile';
import { Driver } from '../../../model/options/connect-options';
import { script } from '../../../scripts/script';
import { ALERT_SESSION } from '../continuous/continuous-backups';
import { BEHIND_SESSION, STOPPED_SESSION } from '../../../../manifest/follows';
import { PORT } from '../paths';

/** prometheus-community/postgres_exporter: collector/pg_replication*.go, pg_stat_database.go and queries.go */
function signals(series: Series): Signals {
  const isStandby = series('pg_replication_is_replica');
  const bytesBehind = series('pg_stat_replication_pg_wal_lsn_diff');
  // A standby connects under the name of its pod. A subscriber such as Debezium must not count in its place.
  const streaming = series('pg_stat_replication_pg_wal_lsn_diff', 'application_name=~".+-[0-9]+"');
  const backends = `sum ${BY_POD} (${series('pg_stat_database_numbackends')})`;
  const standbys = `count by (namespace) (${isStandby} == 1)`;
  const lag = [
    `${series('pg_replication_lag_seconds')} > ${MAX_LAG_SECONDS}`,
    // A standby reports no lag if it has replayed all that it has received.
    `${bytesBehind} > 2^30`,
    `(${standbys} unless ${standbys} <= count by (namespace) (${streaming}))`,
  ];
  // The state of the session is a label, too.
  const hasSession = (name: string): string =>
    `sum by (namespace) (${series('pg_stat_activity_count', `application_name="${name}"`)}) > 0`;
  // Release 0.20 of the exporter has renamed these series.
  const ofSlots = (name: string, matchers: string): string =>
    `(${series(`pg_replication_slot_${name}`, matchers)} or ${series(`pg_replication_slots_${name}`, matchers)})`;
  const slotRoom = ofSlots('safe_wal_size_bytes', 'slot_type="logical"');
  const lostSlots = ofSlots('wal_status', 'slot_type="logical", wal_status="lost"');
  const slotLimit = `max ${BY_POD} (${series('pg_settings_max_slot_wal_keep_size_bytes')})`;
  const lateSlots = `2 * ${slotRoom} < on (namespace, pod) group_left () ${slotLimit}`;
  return {
    primary: `${isStandby} == 0`,
    lag: lag.join(' or '),
    connections: `${backends} / max ${BY_POD} (${series('pg_settings_max_connections')})`,
    writes: {
      of: 'rows',
      counters: ['inserted', 'updated', 'deleted'].map((how) => series(`pg_stat_database_tup_${how}`)),
    },
    delay: delayGraph('WAL to replay', 'bytes', bytesBehind, 'application_name'),
    unrestorable: hasSession(ALERT_SESSION),
    follower: { stopped: hasSession(STOPPED_SESSION), behind: hasSession(BEHIND_SESSION) },
    endangeredSlot: `count by (namespace, slot_name) (${lateSlots} or ${lostSlots})`,
    failure: {
      alert: 'DatabaseArchiveFails',
      expr: `increase(${series('pg_stat_archiver_failed_count')}[5m]) > 0`,
      summary: 'the archive takes no files, so the WAL fills the volume',
    },
  };
}

const importer = { text: () => script('imports/postgresql.sh'), port: PORT, hasSchemas: true };

export const POSTGRESQL_PROFILE: EngineProfile = {
  requiresCredentials: true,
  discoveryService: undefined,
  server: { memory: 256, awaitsLostData: false, restartsForCertificate: false },
  clients: { drivers: [Driver.NODE, Driver.PRISMA, Driver.JDBC], hasPooler: true },
  backups: { method: 'dumps', locksTables: true },
  restore: { checksFirst: true, isInMemory: false, importer },
  exporter: { signals },
};

export const PATRONI_PROFILE: EngineProfile = {
  ...POSTGRESQL_PROFILE,
  server: { ...POSTGRESQL_PROFILE.server, awaitsLostData: true },
  backups: { ...POSTGRESQL_PROFILE.backups, method: 'continuous' },
};
