/** The sections of a report about PVCs without a backup, and about the recovery points of Deployments. */
import { thousands } from '../../base/format';
import type { Report, UncoveredClaim } from '../../prove/report';
import { wrap } from '../format/layout';

export const UNCOVERED_TITLE = 'No known backup covers these PVCs';

export const UNCOVERED_ADVICE =
  'Add backups, or declare a volume with the annotation cdk8s-stateful/disposable or cdk8s-stateful/backed-up-elsewhere.';

/** The others are counted. `--verbose` and the JSON have all. */
const LISTED = 20;

export function uncoveredClaimLines({ uncoveredClaims = [] }: Report, most = LISTED): string[] {
  const hasNamespaces = new Set(uncoveredClaims.map(({ namespace }) => namespace)).size > 1;
  const lineOf = ({ claim, namespace, size, workload, isPartlyCovered }: UncoveredClaim): string =>
    `${hasNamespaces ? `${namespace}/` : ''}${claim}, ${size ?? 'of unknown size'}, ${workload ? `of ${workload}` : 'of no workload'}` +
    (isPartlyCovered ? ', except for immutablePaths' : '');
  const rest = uncoveredClaims.length - most;
  return [
    ...uncoveredClaims.slice(0, most).map(lineOf),
    ...(rest > 0 ? [`and ${thousands(rest)} more, which --verbose lists`] : []),
  ];
}

export function uncoveredClaimsText(report: Report, most?: number): string[] {
  const lines = uncoveredClaimLines(report, most).flatMap((line) => wrap(line, '  - ', '    '));
  return lines.length === 0 ? [] : [`${UNCOVERED_TITLE}:`, ...lines, ...wrap(UNCOVERED_ADVICE, '  '), ''];
}

export const RECOVERY_POINTS_TITLE = 'Recovery points of Deployments';

export function recoveryPointsText({ recoveryPoints = [] }: Report): string[] {
  const lines = recoveryPoints.flatMap((line) => wrap(line, '  - ', '    '));
  return lines.length === 0 ? [] : [`${RECOVERY_POINTS_TITLE}:`, ...lines, ''];
}
