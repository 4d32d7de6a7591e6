import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { load } from 'js-yaml';
import { installed } from './shared/servers';
import { snippet } from '../docs/manual';

/** Tests the alerts of docs/how-to/run-a-database.md with the rule tester of Prometheus. */
const { spec: RULES } = load(snippet('how-to/run-a-database', 'alerts')) as any;

/** The time of the check, in minutes since 1970. Each series is constant until then. */
const NOW = 27 * 60;

const SET = '{namespace="shop", statefulset="orders"}';
const CLAIM = '{namespace="shop", persistentvolumeclaim="data-orders-1"}';
const BACKUP = '{namespace="shop", cronjob="orders-backup"}';
const READY = `kube_statefulset_status_replicas_ready${SET}`;
const FREE = `kubelet_volume_stats_available_bytes${CLAIM}`;
const SUCCESS = `kube_cronjob_status_last_successful_time${BACKUP}`;
const REPAIRED = 'kube_cronjob_status_last_successful_time{namespace="shop", cronjob="orders-repair"}';
const RENEWED = 'certmanager_certificate_not_before_timestamp_seconds{name="orders-certificate"}';

type Series = { readonly [series: string]: number | undefined };

const HEALTHY: Series = {
  [`kube_statefulset_replicas${SET}`]: 3,
  [`kubelet_volume_stats_capacity_bytes${CLAIM}`]: 100,
  [`kube_cronjob_created${BACKUP}`]: 0,
  'kube_pod_container_state_started{namespace="shop", pod="orders-0", container="postgresql"}': 1000,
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
  [
    'a failed verification',
    { 'kube_job_failed{namespace="shop", job_name="orders-verify-1", condition="true"}': 1 },
    ['DatabaseBackupNotVerified'],
  ],
  [
    'no upload of the archive',
    { 'kube_cronjob_created{namespace="shop", cronjob="orders-archive"}': 0 },
    ['DatabaseArchiveNotUploaded'],
  ],
  ['a repair a week ago', { [REPAIRED]: -6 * 86400 }, []],
  ['a repair nine days ago', { [REPAIRED]: -8 * 86400 }, ['DatabaseRepairMissing']],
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
          input_series: series.map(([name, value]) => ({ series: name, values: `${value}+0x${NOW}` })),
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
