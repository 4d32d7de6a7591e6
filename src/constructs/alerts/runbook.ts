/** Leads from each alert to its section of docs/how-to/on-call.md. test/docs/on-call.test.ts holds the two together. */
import { diagnosePipe } from '../../diagnose/live/kinds';

const PAGE = 'https://github.com/cdk8s-stateful/cdk8s-stateful/blob/main/docs/how-to/on-call.md';

interface Section {
  readonly anchor: string;
  readonly alerts: readonly string[];
  readonly effect: string;
}

export const SECTIONS: readonly Section[] = [
  { anchor: 'no-primary', alerts: ['DatabaseNoPrimary', 'DatabaseMajorityNotReady'], effect: 'Writes may be failing' },
  {
    anchor: 'a-pod-or-a-rollout-is-stuck',
    alerts: ['DatabaseServerNotReady', 'DatabasePoolerDown'],
    effect: 'A pod does not serve its clients',
  },
  {
    anchor: 'a-volume-is-full',
    alerts: [
      'DatabaseVolumeFills',
      'DatabaseVolumeDoesNotGrow',
      'DatabaseVolumeNearLimit',
      'DatabasePublishersBlocked',
      'DatabaseSlotBehind',
    ],
    effect: 'A full volume stops writes. Do not delete files by hand',
  },
  {
    anchor: 'backups-fail',
    alerts: ['DatabaseBackupMissing', 'DatabaseBackupNotVerified', 'DatabaseArchiveFails', 'DatabaseNotRestorable'],
    effect: 'The latest data may not be restorable',
  },
  { anchor: 'a-standby-lags', alerts: ['DatabaseCopiesBehind'], effect: 'The latest writes have fewer copies' },
  {
    anchor: 'a-follower-lags',
    alerts: ['DatabaseNotFollowing', 'DatabaseFollowerBehind'],
    effect: 'The follower lacks the latest writes',
  },
  {
    anchor: 'logins-are-refused',
    alerts: [
      'DatabaseAccountsNotApplied',
      'DatabaseConnectionsNearLimit',
      'DatabaseCertificateNotLoaded',
      'DatabaseCertificateExpires',
    ],
    effect: 'New connections may fail, now or soon',
  },
  {
    anchor: 'another-job-fails',
    alerts: ['DatabaseInitialDataFailed', 'DatabaseRepairMissing'],
    effect: 'The work of a Job is not done',
  },
  { anchor: 'metrics-are-missing', alerts: ['DatabaseMetricsAbsent'], effect: 'The database may be healthy' },
];

/** The first command is the same for each engine. It has no `$` and no `{{`, which Flux and Helm would replace. */
export function runbookAnnotations(
  alert: string,
  namespace: string | undefined,
  page: string = PAGE,
): { description: string; runbook_url: string } {
  const { anchor, effect } = SECTIONS.find(({ alerts }) => alerts.includes(alert))!;
  const command = diagnosePipe(namespace ? ` -n ${namespace}` : '');
  return {
    description: `${effect}. First run${namespace ? '' : ', in the namespace of the database'}: ${command}`,
    runbook_url: `${page}#${anchor}`,
  };
}
