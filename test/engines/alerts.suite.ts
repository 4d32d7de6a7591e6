import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Chart, Cron, Size, Testing } from 'cdk8s';
import { installed } from './shared/servers';
import { backupClaim } from './shared/synthesized';
import { Credentials, Defaults, Engine, StatefulDatabase } from '../../src';

const backup = {
  schedule: Cron.daily(),
  claim: backupClaim(),
  objectStore: { path: 'bucket', secretName: 'store' },
  verify: { schedule: Cron.weekly() },
};
const existing = { credentialsSecretName: 'passwords' };
const DATABASES = {
  orders: {
    defaults: Defaults.V1_3,
    engine: Engine.postgresql({ version: '17', archive: backupClaim() }),
    credentials: Credentials.generated(),
    backup,
  },
  rows: { engine: Engine.cassandra({ version: '5.0' }), ...existing },
  events: { engine: Engine.kafka({ version: '4.1.0' }), ...existing },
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

/** The time of the check, in minutes since 1970. A number is constant until then, and `0+1` grows. */
const NOW = 27 * 60;

const SET = '{namespace="shop", statefulset="orders"}';
const CLAIM = '{namespace="shop", persistentvolumeclaim="data-orders-1"}';
const BACKUP = '{namespace="shop", cronjob="orders-backup"}';
const READY = `kube_statefulset_status_replicas_ready${SET}`;
const FREE = `kubelet_volume_stats_available_bytes${CLAIM}`;
const SUCCESS = `kube_cronjob_status_last_successful_time${BACKUP}`;
const ARCHIVE_FAILURES = 'pg_stat_archiver_failed_count{namespace="shop", pod="orders-0"}';
const RENEWED = 'certmanager_certificate_not_before_timestamp_seconds{name="events-certificate"}';

type Series = { readonly [series: string]: number | string | undefined };

const failed = (cronJob: string): Series => ({
  [`kube_cronjob_status_last_successful_time{namespace="shop", cronjob="${cronJob}"}`]: 10,
  [`kube_cronjob_status_last_schedule_time{namespace="shop", cronjob="${cronJob}"}`]: 20,
});

const HEALTHY: Series = {
  [`kube_statefulset_replicas${SET}`]: 3,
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

test.each<[string, Series, string[]]>([
  ['a healthy database', {}, []],
  ['one server down', { [READY]: 2 }, ['DatabaseServerNotReady']],
  ['two servers down', { [READY]: 1 }, ['DatabaseServerNotReady', 'DatabaseMajorityNotReady']],
  [
    'a login that does not work',
    { 'kube_deployment_status_replicas_unavailable{namespace="shop", deployment="orders-accounts"}': 1 },
    ['DatabaseAccountsNotApplied'],
  ],
  ['a volume that is 80% full', { [FREE]: 20 }, ['DatabaseVolumeFills']],
  ['an old backup', { [SUCCESS]: 60 }, ['DatabaseBackupMissing']],
  ['no backup yet', { [SUCCESS]: undefined }, ['DatabaseBackupMissing']],
  ['a suspended backup', { [`kube_cronjob_spec_suspend${BACKUP}`]: 1 }, ['DatabaseBackupMissing']],
  [
    'a backup that does not start',
    { [`kube_cronjob_next_schedule_time${BACKUP}`]: 5 * 3600 },
    ['DatabaseBackupMissing'],
  ],
  ['a failed verification', failed('orders-verify'), ['DatabaseBackupNotVerified']],
  ['no upload of the archive', failed('orders-archive'), ['DatabaseArchiveNotUploaded']],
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
  ['no certificate', { [RENEWED]: undefined }, []],
])('the alerts for %s', (_, changes, firing) => {
  const folder = mkdtempSync(join(tmpdir(), 'alerts-'));
  const series = Object.entries({ ...HEALTHY, ...changes }).filter(([, value]) => value !== undefined);
  const samples = firing.map((name) => ({ labels: `{alertname="${name}"}`, value: 1 }));
  writeFileSync(join(folder, 'rules.json'), JSON.stringify(RULES));
  writeFileSync(
    join(folder, 'test.json'),
    JSON.stringify({
      rule_files: ['rules.json'],
      tests: [
        {
          interval: '1m',
          input_series: series.map(([name, value]) => ({ series: name, values: `${value}x${NOW}` })),
          promql_expr_test: [
            { expr: 'count by (alertname) (ALERTS{alertstate="firing"})', eval_time: `${NOW}m`, exp_samples: samples },
          ],
        },
      ],
    }),
  );
  const { stdout, stderr } = spawnSync(
    join(installed('promtool'), 'usr/bin/promtool'),
    ['test', 'rules', 'test.json'],
    { cwd: folder, encoding: 'utf8' },
  );
  rmSync(folder, { recursive: true });
  expect(stdout + stderr).toContain('SUCCESS');
});
