/** The alerts that databases and other workloads share. */
import { Size } from 'cdk8s';
import { CAPACITY_BYTES, FREE_BYTES, ON_CLAIM, selector, serverClaims, Watched } from './series';

export interface Alert {
  readonly alert: string;
  readonly expr: string;
  readonly for: string;
  readonly summary: string;
  readonly isCritical?: boolean;
}

/** By the role of a CronJob. `for` is the time that a run may take. */
const TASK_ALERTS: { readonly [role: string]: Omit<Alert, 'expr'> | undefined } = {
  backup: { alert: 'DatabaseBackupMissing', for: '2h', summary: 'the last backup has not succeeded' },
  verify: { alert: 'DatabaseBackupNotVerified', for: '4h', summary: 'the last test of a backup has not succeeded' },
  repair: { alert: 'DatabaseRepairMissing', for: '24h', summary: 'the last repair has not succeeded' },
};

/** @param backupClaim a PVC that only Jobs mount */
export function setAlerts(watched: Watched, backupClaim?: string): Alert[] {
  const set = selector(watched, `statefulset="${watched.workload.name}"`);
  const lacksServers = `kube_statefulset_status_replicas_ready${set} < kube_statefulset_replicas${set}`;
  return [
    { alert: 'DatabaseServerNotReady', expr: lacksServers, for: '15m', summary: 'a server is not ready' },
    {
      alert: 'DatabaseMajorityNotReady',
      expr: `2 * ${lacksServers}`,
      for: '2m',
      summary: 'most servers are not ready',
      isCritical: true,
    },
    {
      alert: 'DatabaseVolumeFills',
      expr: fillingVolumes(watched, backupClaim),
      for: '5m',
      summary: 'less than a quarter of a volume is free',
    },
  ];
}

function fillingVolumes(watched: Watched, backupClaim: string | undefined): string {
  const ofServers = `${FREE_BYTES} / ${CAPACITY_BYTES} < 0.25 and ${ON_CLAIM} ${serverClaims(watched)}`;
  if (backupClaim === undefined) return ofServers;
  // The kubelet measures a volume only while a pod mounts it.
  const backups = `${selector(watched, `persistentvolumeclaim="${backupClaim}"`)}[25h]`;
  const lastFree = `last_over_time(${FREE_BYTES}${backups}) / last_over_time(${CAPACITY_BYTES}${backups})`;
  return `${ofServers} or ${ON_CLAIM} ${lastFree} < 0.25`;
}

/**
 * A PVC doubles when less than a third is free. So it stays that full only if its growth fails, or has ended.
 *
 * @param names a pattern for the names of the PVCs
 */
export function growingAlerts(watched: Watched, names: string, maxStorage: Size): Alert[] {
  const own = selector(watched, `persistentvolumeclaim=~"${names}"`);
  const filling = `${FREE_BYTES}${own} / ${CAPACITY_BYTES}${own} < 1 / 3`;
  // A file system takes up to a tenth of its volume for itself.
  const limit = Math.floor(maxStorage.toKibibytes() * 1024 * 0.9);
  const whileSize = (comparison: string): string => `${filling} and ${CAPACITY_BYTES}${own} ${comparison} ${limit}`;
  return [
    {
      alert: 'DatabaseVolumeDoesNotGrow',
      expr: whileSize('<'),
      for: '15m',
      summary: 'a volume is filling, and does not grow',
    },
    {
      alert: 'DatabaseVolumeNearLimit',
      expr: whileSize('>='),
      for: '15m',
      summary: 'a volume has reached maxStorage, and is filling',
    },
  ];
}

/** @param cronJobs the role of each, such as `backup`, with the selector of its series */
export function cronJobAlerts(cronJobs: readonly { readonly role: string; readonly own: string }[]): Alert[] {
  return cronJobs.flatMap(({ role, own }) => {
    const alert = TASK_ALERTS[role];
    if (!alert) return [];
    // A CronJob that has never succeeded has no time of success.
    const lastSuccess = `(kube_cronjob_status_last_successful_time${own} or kube_cronjob_created${own})`;
    const causes = [
      `kube_cronjob_status_last_schedule_time${own} > ${lastSuccess}`,
      `kube_cronjob_next_schedule_time${own} < time()`,
      `kube_cronjob_spec_suspend${own} == 1`,
    ];
    return { ...alert, expr: causes.join(' or ') };
  });
}

export const absentSet = (watched: Watched): string =>
  `absent(kube_statefulset_replicas${selector(watched, `statefulset="${watched.workload.name}"`)})`;

export const absenceAlert = (causes: readonly string[]): Alert => ({
  alert: 'DatabaseMetricsAbsent',
  expr: causes.join(' or '),
  for: '15m',
  summary: 'Prometheus gets no metrics, so other alerts cannot fire',
});
