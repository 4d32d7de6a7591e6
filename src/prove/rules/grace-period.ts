import { found, POD, podOf, workloadTitle } from './pods';
import type { StaticRule } from './rule';
import { engineOf } from '../../images';
import type { Diagnostic } from '../../manifest/diagnostic';
import { claimNames } from '../../manifest/workloads';
import type { Pods } from '../../subject/pods';

const id = 'hygiene/grace-period';

/** Shared with the finding that a search makes, because both need the same change. */
export const WITHOUT_GRACE = {
  reason:
    'with terminationGracePeriodSeconds 0 every delete is a force delete: the pod object is gone,' +
    ' and its name free, while the process still runs',
  advice: 'write terminationGracePeriodSeconds: 30, or as long as the process takes to end',
};

/**
 * A delete request without a period uses the period of the pod (registry/core/pod/strategy.go:CheckGracefulDelete); 0
 * removes the object at once (https://github.com/kubernetes/kubernetes/issues/120671).
 */
export const gracePeriod: StaticRule = {
  id,
  title: 'a deleted pod has time to shut down',
  checkWorkload: tooShort,
  check: (subject) => {
    if (podOf(subject).terminationGracePeriodSeconds !== 0) return tooShort(subject);
    return [
      found(id, subject, [...POD, 'terminationGracePeriodSeconds'], {
        severity: 'error',
        message:
          `the pods of ${workloadTitle(subject)} have terminationGracePeriodSeconds 0:` +
          ' every delete is a force delete',
        ...WITHOUT_GRACE,
      }),
    ];
  },
};

/** Only for pods with claims: an interrupted shutdown costs nothing if the data end with the pod anyway. */
function tooShort(subject: Pods): Diagnostic[] {
  // The API server sets the default (core/v1/defaults.go:SetDefaults_PodSpec).
  const grace = podOf(subject).terminationGracePeriodSeconds!;
  const engine = podOf(subject)
    .containers.map(engineOf)
    .find((each) => grace < (each?.shutdown?.seconds ?? 0));
  if (engine?.shutdown === undefined || subject.claims.length + claimNames(podOf(subject)).length === 0) return [];
  return [
    found(id, subject, [...POD, 'terminationGracePeriodSeconds'], {
      severity: 'warning',
      message: `${engine.name} in ${workloadTitle(subject)} has ${grace} seconds to shut down, and may need more`,
      reason: engine.shutdown.otherwise,
      advice: 'write terminationGracePeriodSeconds: 120; a pod that ends earlier does not use all of it',
    }),
  ];
}
