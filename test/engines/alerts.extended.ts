/** Goal: Prometheus accepts each alert, and the alert fires for its fault and for no other. */
import { Chart, Cron, Size, Testing } from 'cdk8s';
import { expectFiring, type Series } from './shared/promtool';
import { backupClaim } from './shared/synthesized';
import { ALERT_SESSION } from '../../src/constructs/engines/postgresql/continuous/continuous-backups';
import { BEHIND_SESSION, STOPPED_SESSION } from '../../src/manifest/follows';
import { SECTIONS } from '../../src/constructs/alerts/runbook';
import {
  Backups,
  Bucket,
  Credentials,
  type DatabaseEngine,
  Engine,
  InitialData,
  Source,
  StatefulDatabase,
} from '../../src';

const claim = backupClaim();
const existing = { credentials: Credentials.fromSecretName('passwords') };
const DATABASES = {
  orders: {
    engine: Engine.postgresql({ version: '17' }),
    backups: Backups.toClaim(claim, { verify: { schedule: Cron.weekly() } }),
  },
  rows: {
    engine: Engine.cassandra({ version: '5.0' }),
    initialData: InitialData.fromBackupsInClaim(backupClaim()),
    ...existing,
  },
  events: { engine: Engine.kafka({ version: '4.1.0' }), maxStorage: Size.gibibytes(40), ...existing },
  work: { engine: Engine.rabbitmq({ version: '4.2' }), ...existing },
};

/** The rules of `addAlerts`, for the rule tester of Prometheus. */
const RULES = {
  groups: Object.entries(DATABASES).flatMap(([name, props]) => {
    const chart = new Chart(Testing.app(), 'shop', { namespace: 'shop' });
    const common = { replicas: 3, storage: Size.gibibytes(10), metrics: true, tlsSecretName: `${name}-certificate` };
    return new StatefulDatabase(chart, name, { ...common, ...props }).addAlerts().toJson().spec.groups;
  }),
};

/** The time of the check, in minutes since 1970. */
const NOW = 27 * 60;

const GIB = 2 ** 30;
const SET = '{namespace="shop", statefulset="orders"}';
const CLAIM = '{namespace="shop", persistentvolumeclaim="data-orders-1"}';
const BACKUP = '{namespace="shop", cronjob="orders-backup"}';
const READY = `kube_statefulset_status_replicas_ready${SET}`;
const FREE = `kubelet_volume_stats_available_bytes${CLAIM}`;
const SUCCESS = `kube_cronjob_status_last_successful_time${BACKUP}`;
const ARCHIVE_FAILURES = 'pg_stat_archiver_failed_count{namespace="shop", pod="orders-0"}';
const RENEWED = 'certmanager_certificate_not_before_timestamp_seconds{name="events-certificate"}';

const OF_ORDERS = '{exported_namespace="shop", namespace="cert-manager", name="orders-certificate"}';
const EXPIRY = `certmanager_certificate_expiration_timestamp_seconds${OF_ORDERS}`;
const RENEWAL = `certmanager_certificate_renewal_timestamp_seconds${OF_ORDERS}`;
const OWN_EXPIRY =
  'x509_cert_not_after{secret_namespace="shop", secret_name="orders-certificate", secret_key="tls.crt"}';
const inDays = (days: number): number => NOW * 60 + days * 24 * 3600;

const failed = (cronJob: string): Series => ({
  [`kube_cronjob_status_last_successful_time{namespace="shop", cronjob="${cronJob}"}`]: 10,
  [`kube_cronjob_status_last_schedule_time{namespace="shop", cronjob="${cronJob}"}`]: 20,
});

const usage = (name: string, free: number | string, capacity: number | string): Series => ({
  [`kubelet_volume_stats_available_bytes{namespace="shop", persistentvolumeclaim="${name}"}`]: free,
  [`kubelet_volume_stats_capacity_bytes{namespace="shop", persistentvolumeclaim="${name}"}`]: capacity,
});

const HEALTHY: Series = {
  ...Object.fromEntries(
    Object.keys(DATABASES).map((name) => [`kube_statefulset_replicas{namespace="shop", statefulset="${name}"}`, 3]),
  ),
  [`kubelet_volume_stats_capacity_bytes${CLAIM}`]: 100,
  [`kube_cronjob_created${BACKUP}`]: 0,
  'kube_pod_container_state_started{namespace="shop", pod="events-0", container="kafka"}': 1000,
  [`kube_cronjob_status_last_schedule_time${BACKUP}`]: 3 * 3600,
  'kube_pod_spec_volumes_persistentvolumeclaims_info{namespace="shop", pod="orders-1", persistentvolumeclaim="data-orders-1"}': 1,
  [READY]: 3,
  [FREE]: 50,
  [SUCCESS]: 4 * 3600,
  [RENEWED]: 500,
};

const FAULTS: [title: string, changes: Series, firing: string[]][] = [
  ['a healthy database', {}, []],
  ['one server down', { [READY]: 2 }, ['DatabaseServerNotReady']],
  ['two servers down', { [READY]: 1 }, ['DatabaseServerNotReady', 'DatabaseMajorityNotReady']],
  [
    'a login that does not work',
    { 'kube_deployment_status_replicas_unavailable{namespace="shop", deployment="orders-accounts"}': 1 },
    ['DatabaseAccountsNotApplied'],
  ],
  ['a volume that is 80% full', { [FREE]: 20 }, ['DatabaseVolumeFills']],
  [
    'a backup claim that was full when it was last mounted',
    usage(claim.name, '20x240', '100x240'),
    ['DatabaseVolumeFills'],
  ],
  ['a backup claim with room', usage(claim.name, '50x240', '100x240'), []],
  [
    'a full archive',
    {
      ...usage('wal', 20, 100),
      'kube_pod_spec_volumes_persistentvolumeclaims_info{namespace="shop", pod="orders-0", persistentvolumeclaim="wal"}': 1,
    },
    ['DatabaseVolumeFills'],
  ],
  ['a volume that has room to grow', usage('data-events-0', 4 * GIB, 10 * GIB), []],
  ['a volume that does not grow', usage('data-events-0', 3 * GIB, 10 * GIB), ['DatabaseVolumeDoesNotGrow']],
  ['a filling volume at its limit', usage('data-events-0', 12 * GIB, 39 * GIB), ['DatabaseVolumeNearLimit']],
  ['a volume at its limit with room', usage('data-events-0', 19 * GIB, 39 * GIB), []],
  ['a full claim of something else', usage('other', 20, 100), []],
  ['no kube-state-metrics', { [`kube_statefulset_replicas${SET}`]: undefined }, ['DatabaseMetricsAbsent']],
  [
    'a memory alarm',
    { 'rabbitmq_alarms_memory_used_watermark{namespace="shop", pod="work-0"}': 1 },
    ['DatabasePublishersBlocked'],
  ],
  ['an old backup', { [SUCCESS]: 60 }, ['DatabaseBackupMissing']],
  ['no backup yet', { [SUCCESS]: undefined }, ['DatabaseBackupMissing']],
  ['a suspended backup', { [`kube_cronjob_spec_suspend${BACKUP}`]: 1 }, ['DatabaseBackupMissing']],
  [
    'a backup that does not start',
    { [`kube_cronjob_next_schedule_time${BACKUP}`]: 5 * 3600 },
    ['DatabaseBackupMissing'],
  ],
  ['a failed verification', failed('orders-verify'), ['DatabaseBackupNotVerified']],

  [
    'a failed restore',
    { 'kube_job_failed{namespace="shop", job_name="rows-restore-0a1b2c3d", condition="true"}': 1 },
    ['DatabaseInitialDataFailed'],
  ],
  [
    'a restore that runs',
    { 'kube_job_failed{namespace="shop", job_name="rows-restore-0a1b2c3d", condition="false"}': 1 },
    [],
  ],
  ['a failed repair', failed('rows-repair'), ['DatabaseRepairMissing']],
  ['the backup of another database', failed('orders-2-backup'), []],
  ['an archive that fails', { [ARCHIVE_FAILURES]: '0+1' }, ['DatabaseArchiveFails']],
  ['an archive that has failed long ago', { [ARCHIVE_FAILURES]: 7 }, []],
  [
    'copies that are behind',
    { 'kafka_partition_underReplicated{namespace="shop", pod="events-1"}': 2 },
    ['DatabaseCopiesBehind'],
  ],
  [
    'blocked publishers',
    { 'rabbitmq_alarms_free_disk_space_watermark{namespace="shop", pod="work-0"}': 1 },
    ['DatabasePublishersBlocked'],
  ],
  ['a renewed certificate', { [RENEWED]: 2000 }, ['DatabaseCertificateNotLoaded']],
  ['a certificate whose renewal is overdue', { [EXPIRY]: inDays(13), [RENEWAL]: 1 }, ['DatabaseCertificateExpires']],
  ['a certificate that has a month left', { [EXPIRY]: inDays(30), [RENEWAL]: 1 }, []],
  ['a certificate for a day, before its renewal', { [EXPIRY]: inDays(0.9), [RENEWAL]: inDays(0.6) }, []],
  ['a certificate that is not issued yet', { [EXPIRY]: 0, [RENEWAL]: 0 }, []],
  ['a certificate of another namespace', { [EXPIRY.replace('"shop"', '"test"')]: inDays(1) }, []],
  ['a certificate without cert-manager', { [OWN_EXPIRY]: inDays(13) }, ['DatabaseCertificateExpires']],
  ['no certificate', { [RENEWED]: undefined }, []],
];

test.each(FAULTS)('the alerts for %s', (_, changes, firing) => {
  expectFiring(RULES, { ...HEALTHY, ...changes }, firing, NOW);
});

const POOLER = '{namespace="shop", deployment="db-pooler"}';
const [POOLERS, READY_POOLERS] = [
  `kube_deployment_spec_replicas${POOLER}`,
  `kube_deployment_status_replicas_available${POOLER}`,
];
const SESSIONS = (name: string): string =>
  `pg_stat_activity_count{namespace="shop", service="db-metrics", pod="db-0", application_name="${name}"}`;

const PRODUCTION_FAULTS: typeof FAULTS = [
  ['one ready pooler', { [POOLERS]: 2, [READY_POOLERS]: 1 }, []],
  ['no ready pooler', { [POOLERS]: 2, [READY_POOLERS]: 0 }, ['DatabasePoolerDown']],
  ['a pooler that is scaled to zero', { [POOLERS]: 0, [READY_POOLERS]: 0 }, []],
  ['the session that reports a gap in the bucket', { [SESSIONS(ALERT_SESSION)]: 1 }, ['DatabaseNotRestorable']],
  ['another session', { [SESSIONS('psql')]: 1 }, []],
];

test.each(PRODUCTION_FAULTS)('the alerts of a pooler and a bucket for %s', (_, changes, firing) => {
  const database = new StatefulDatabase(new Chart(Testing.app(), 'shop', { namespace: 'shop' }), 'db', {
    engine: Engine.postgresql({ version: '17' }),
    replicas: 1,
    storage: Size.gibibytes(10),
    metrics: true,
    backups: Backups.toBucket(Bucket.s3({ name: 'backups', path: 'production', region: 'eu', secretName: 'store' })),
  });
  database.addDatabase('shop');
  database.addPooler();
  database.addMonitor();
  const healthy = {
    'kube_statefulset_replicas{namespace="shop", statefulset="db"}': 1,
    'up{namespace="shop", service="db-metrics", pod="db-0"}': 1,
    'pg_replication_is_replica{namespace="shop", service="db-metrics", pod="db-0"}': 0,
  };
  expectFiring(database.addAlerts().toJson().spec, { ...healthy, ...changes }, firing, 20);
});

const [NO_PRIMARY, BEHIND, CONNECTIONS] = ['DatabaseNoPrimary', 'DatabaseCopiesBehind', 'DatabaseConnectionsNearLimit'];

/** A series as `ORDINAL NAME LABELS`, its healthy value, and perhaps another value with the alert that it fires. */
type Sample = [series: string, healthy: number | undefined, faulty?: number, alert?: string];

const MYSQL_CONNECTIONS: Sample[] = [
  ['0 mysql_global_variables_max_connections', 151],
  ['0 mysql_global_status_threads_connected', 100, 140, CONNECTIONS],
];

const METRICS: [title: string, engine: DatabaseEngine, samples: Sample[]][] = [
  [
    'PostgreSQL',
    Engine.postgresql({ version: '17' }),
    [
      ['0 pg_replication_is_replica', 0, undefined, NO_PRIMARY],
      ['1 pg_replication_is_replica', 1],
      ['2 pg_replication_is_replica', undefined, 1, BEHIND],
      ['1 pg_replication_lag_seconds', 2, 90, BEHIND],
      ['0 pg_stat_replication_pg_wal_lsn_diff application_name="db-1"', 0, 2e9, BEHIND],
      ['0 pg_stat_replication_pg_wal_lsn_diff application_name="db-1"', 0, undefined, BEHIND],
      ['0 pg_stat_replication_pg_wal_lsn_diff application_name="Debezium"', 0],
      ['0 pg_settings_max_slot_wal_keep_size_bytes server="socket"', 1000],
      ['0 pg_replication_slot_safe_wal_size_bytes slot_name="db_1" slot_type="physical"', 100],
      ['0 pg_replication_slot_safe_wal_size_bytes slot_name="a" slot_type="logical"', 600, 400, 'DatabaseSlotBehind'],
      ['0 pg_replication_slots_safe_wal_size_bytes slot_name="b" slot_type="logical"', 600, 400, 'DatabaseSlotBehind'],
      ['0 pg_replication_slots_wal_status slot_type="logical" wal_status="lost"', undefined, 1, 'DatabaseSlotBehind'],
      ['0 pg_replication_slot_wal_status slot_type="logical" wal_status="lost"', undefined, 1, 'DatabaseSlotBehind'],
      ['0 pg_settings_max_connections server="socket"', 100],
      ['0 pg_stat_database_numbackends datname="a"', 45],
      ['0 pg_stat_database_numbackends datname="b"', 5, 45, CONNECTIONS],
    ],
  ],
  [
    'MySQL',
    Engine.mysql({ version: '8.4' }),
    [
      ['0 mysql_global_variables_read_only', 0, 1, NO_PRIMARY],
      ['1 mysql_global_variables_read_only', 1],
      ['1 mysql_slave_status_seconds_behind_source', 0, 90, BEHIND],
      ['1 mysql_slave_status_replica_io_running', 1, 0, BEHIND],
      ['1 mysql_slave_status_replica_sql_running', 1, 0, BEHIND],
      ['0 mysql_perf_schema_replication_group_member_info member_state="ONLINE"', 1],
      ['0 mysql_perf_schema_replication_group_member_info member_state="RECOVERING"', undefined, 1, BEHIND],
      ...MYSQL_CONNECTIONS,
    ],
  ],
  [
    'Galera',
    Engine.mariadb({ version: '11.8' }),
    [
      ['0 mysql_global_variables_read_only', 0],
      ['0 mysql_global_variables_wsrep_on', 1],
      ['0 mysql_global_status_wsrep_ready', 1, 0, NO_PRIMARY],
      ['0 mysql_global_status_wsrep_local_recv_queue', 3, 500, BEHIND],
      ...MYSQL_CONNECTIONS,
    ],
  ],
  [
    'asynchronous MariaDB',
    Engine.mariadb({ version: '11.8', asynchronous: true }),
    [
      ['0 mysql_global_variables_read_only', 0, undefined, NO_PRIMARY],
      ['0 mysql_global_variables_wsrep_on', 0],
      ['0 mysql_global_status_wsrep_ready', 0],
      ['1 mysql_slave_status_seconds_behind_master', 0, 90, BEHIND],
      ['1 mysql_slave_status_slave_io_running', 1, 0, BEHIND],
      ['1 mysql_slave_status_slave_sql_running', 1],
    ],
  ],
  [
    'Valkey',
    Engine.valkey({ version: '9.1' }),
    [
      ['0 redis_instance_info role="master"', 1, undefined, NO_PRIMARY],
      ['1 redis_instance_info role="slave"', 1],
      ['1 redis_master_link_up', 1, 0, BEHIND],
      ['0 redis_connected_slave_lag_seconds', 1, 30, BEHIND],
      ['0 redis_max_clients', 10000],
      ['0 redis_connected_clients', 10, 9000, CONNECTIONS],
    ],
  ],
  [
    'MongoDB',
    Engine.mongodb({ version: '8.0' }),
    [
      ['0 mongodb_myState', 1, 2, NO_PRIMARY],
      ['0 mongodb_members_optimeDate member_state="PRIMARY"', 500000],
      ['0 mongodb_members_optimeDate member_state="SECONDARY"', 490000, 400000, BEHIND],
      ['0 mongodb_ss_connections conn_type="current"', 900],
      ['0 mongodb_ss_connections conn_type="totalCreated"', 99999],
      ['0 mongodb_ss_connections conn_type="available"', 900, 100, CONNECTIONS],
    ],
  ],
  [
    'OpenSearch',
    Engine.opensearch({ version: '3.4.0' }),
    [
      ['0 elasticsearch_cluster_health_status color="green"', 1, 0, NO_PRIMARY],
      ['0 elasticsearch_cluster_health_status color="yellow"', 0, 1, BEHIND],
    ],
  ],
  [
    'etcd',
    Engine.etcd({ version: '3.6.7' }),
    [
      ['0 etcd_server_has_leader', 1, 0, NO_PRIMARY],
      ['0 etcd_server_proposals_committed_total', 9000],
      ['0 etcd_server_proposals_applied_total', 8990, 5000, BEHIND],
    ],
  ],
  [
    'ZooKeeper',
    Engine.zookeeper(),
    [
      ['0 synced_followers', 2, undefined, NO_PRIMARY],
      ['0 synced_followers', 2, 1, BEHIND],
    ],
  ],
  [
    'Kafka',
    Engine.kafka({ version: '4.1.0' }),
    [
      ['0 kafka_controller_active_count', 1, 0, NO_PRIMARY],
      ['0 kafka_partition_offline', 0, 4, NO_PRIMARY],
    ],
  ],
  [
    'NATS',
    Engine.nats({ version: '2.14.2' }),
    [
      ['0 jetstream_server_total_streams is_meta_leader="true"', 0, undefined, NO_PRIMARY],
      ['1 jetstream_server_total_streams is_meta_leader="false"', 0],
      ['0 gnatsd_varz_max_connections', 65536],
      ['0 gnatsd_varz_connections', 10, 60000, CONNECTIONS],
    ],
  ],
  [
    'RabbitMQ',
    Engine.rabbitmq({ version: '4.2' }),
    [
      ['0 rabbitmq_process_max_fds', 1024],
      ['0 rabbitmq_process_open_fds', 50, 1000, CONNECTIONS],
      ['0 erlang_vm_port_limit', 65536],
      ['1 rabbitmq_process_max_fds', 1048576],
      ['1 rabbitmq_process_open_fds', 1000, 64000, CONNECTIONS],
      ['1 erlang_vm_port_limit', 65536],
    ],
  ],
  [
    'ClickHouse',
    Engine.clickhouse({ version: '25.8' }),
    [
      ['0 ClickHouseMetrics_ReadonlyReplica', 0, 2, NO_PRIMARY],
      ['0 ClickHouseAsyncMetrics_ReplicasMaxAbsoluteDelay', 0, 90, BEHIND],
    ],
  ],
];

describe.each(METRICS)('the metrics of %s', (title, engine, samples) => {
  const chart = new Chart(Testing.app(), 'shop', { namespace: 'shop' });
  const common = { replicas: 3, storage: Size.gibibytes(10), metrics: true, tlsSecretName: 'certificate' };
  const database = new StatefulDatabase(chart, 'db', { ...common, engine, ...(title !== 'etcd' && existing) });
  const alerts = database.addAlerts();
  database.addMonitor();

  function expectAlerts(values: readonly Sample[], firing: string[]): void {
    const series: { [name: string]: number | undefined } = {
      'kube_statefulset_replicas{namespace="shop", statefulset="db"}': 3,
    };
    for (const [text, value] of values) {
      const [ordinal, name, ...labels] = text.split(' ');
      series[`${name}{${['namespace="shop"', 'service="db-metrics"', `pod="db-${ordinal}"`, ...labels].join()}}`] =
        value;
    }
    expectFiring(alerts.toJson().spec, series, firing, 20);
  }

  test('fire nothing while they are healthy', () => expectAlerts([['0 up', 1], ...samples], []));

  test.each(samples.filter(([, , , alert]) => alert))('%s from %s to %s fires %s', (...[series, , faulty, alert]) => {
    expectAlerts([['0 up', 1], ...samples, [series, faulty]], [alert!]);
  });

  test.each([0, undefined])('are absent, and show no lost primary, if up is %s', (up) => {
    expectAlerts([['0 up', up]], ['DatabaseMetricsAbsent']);
  });
});

const OF_FOLLOWER: [string, string[]][] = [
  ['psql', []],
  [STOPPED_SESSION, ['DatabaseNotFollowing']],
  [BEHIND_SESSION, ['DatabaseFollowerBehind']],
];

test.each(OF_FOLLOWER)('a follower without a primary, and with the session %s, fires %s', (session, firing) => {
  const follower = new StatefulDatabase(new Chart(Testing.app(), 'shop', { namespace: 'shop' }), 'orders', {
    engine: Engine.postgresql({ version: '17' }),
    replicas: 2,
    storage: Size.gibibytes(10),
    metrics: true,
    metricsClients: [],
    follows: Source.backups(Bucket.s3({ name: 'backups', region: 'eu-central-1', secretName: 'store' })),
  });
  const server = 'namespace="shop", pod="orders-0", service="orders-metrics"';
  const series = {
    [`kube_statefulset_replicas${SET}`]: 2,
    [READY]: 2,
    [`up{${server}}`]: 1,
    [`pg_replication_is_replica{${server}}`]: 1,
    [`pg_stat_activity_count{${server}, application_name="${session}"}`]: 1,
  };
  expectFiring(follower.addAlerts().toJson().spec, series, firing, 20);
});

test('each alert fires in one of these tests', () => {
  const fired = [
    ...[...FAULTS, ...PRODUCTION_FAULTS].flatMap(([, , firing]) => firing),
    ...OF_FOLLOWER.flatMap(([, firing]) => firing),
    ...METRICS.flatMap(([, , samples]) => samples.map(([, , , alert]) => alert)),
  ];
  expect(SECTIONS.flatMap(({ alerts }) => alerts).filter((alert) => !fired.includes(alert))).toEqual([]);
});
