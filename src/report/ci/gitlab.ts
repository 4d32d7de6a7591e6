import { type Alerts, type Digest, fingerprintsOf, relative, sentences } from './alerts';
import { editedAt } from '../../manifest/diagnostic';
import { stableJson } from '../json';

const SEVERITIES = { error: 'major', warning: 'minor', note: 'info' } as const;

/**
 * A code quality report (docs.gitlab.com, "Code Quality": a part of the format of CodeClimate). Merge requests show its
 * new findings. Accepted findings are left out, because the format cannot mark them.
 */
export function codeQuality({ alerts }: Alerts, digest: Digest): string {
  const open = alerts.filter(({ accepted }) => accepted === undefined);
  const fingerprints = fingerprintsOf(open, digest);
  return stableJson(
    open.flatMap((alert, i) => {
      const { rule, level, where } = alert;
      if (where === undefined) return [];
      return {
        check_name: rule,
        description: sentences(alert),
        fingerprint: fingerprints[i],
        location: { path: relative(editedAt(where).file), lines: { begin: editedAt(where).line } },
        severity: SEVERITIES[level],
      };
    }),
  );
}
