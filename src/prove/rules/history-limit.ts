import { found } from './pods';
import type { StaticRule } from './rule';
import { ifRunning } from './running-set';

const id = 'hygiene/history-limit';

/** See Profile.negativeHistoryLimitPanics. */
export const historyLimit: StaticRule = {
  id,
  title: 'revisionHistoryLimit does not crash the controller manager',
  check: (subject) => {
    const { manifest, name, profile } = subject;
    const { version } = subject.kubernetes;
    const limit = manifest.object.spec.revisionHistoryLimit;
    if (limit >= 0 || !profile.negativeHistoryLimitPanics) return [];
    return [
      found(id, subject, ['spec', 'revisionHistoryLimit'], {
        severity: 'error',
        message:
          `revisionHistoryLimit ${limit} of StatefulSet ${name} makes the controller manager of` +
          ` Kubernetes ${version} panic`,
        reason:
          'it starts again and panics again, so that no controller of the cluster does its work (kubernetes#129018)',
        // The field can be changed only in versions that do not have this bug.
        advice: ifRunning('orphan', 'write revisionHistoryLimit: 10, or leave it out'),
      }),
    ];
  },
};
