import { found } from './pods';
import type { StaticRule } from './rule';
import type { Diagnostic } from '../../manifest/diagnostic';
import { GUARDS_SINCE, PROTECTED_CLAIMS } from '../../manifest/guards/names';
import { claimPatternsOf } from '../../manifest/guards/objects';
import type { Subject } from '../../subject';
import type { GuardState } from '../../subject/guards';

const id = 'hygiene/guards';

/** A guard that is not enforced gives no error in the cluster, so its owner would rely on it. */
export const guards: StaticRule = {
  id,
  title: 'the API server enforces each guard that the StatefulSet asks for',
  check: (subject) => [
    ...notEnforced(subject, 'the order guard', subject.guards.order, () => ({
      reason: 'its updateStrategy lets the controller delete several pods before the guard sees the first of them stop',
      advice: 'write updateStrategy: {type: RollingUpdate, rollingUpdate: {maxUnavailable: 1}}',
    })),
    ...notEnforced(subject, 'the deletion protection', subject.guards.deletionProtection, () => ({
      reason: 'its marker does not list all of its PVCs, so the API server deletes the others',
      advice: `give the marker the annotation ${PROTECTED_CLAIMS}: ${claimPatternsOf(subject.manifest.raw).join(' ')}`,
    })),
  ],
};

interface Cause {
  readonly reason: string;
  readonly advice: string;
}

const NO_POLICIES: Cause = {
  reason:
    'its policies and bindings are not among the files, were edited, or do not select it, so the proof is without it',
  advice:
    'add the objects that `cdk8s-stateful explain guards` prints; if the cluster has them,' +
    ' write guardPolicies: true in the cluster profile',
};

function notEnforced(subject: Subject, guard: string, state: GuardState, unsuitable: () => Cause): Diagnostic[] {
  if (state === 'on' || state === 'off') return [];
  const title = `${guard} of StatefulSet ${subject.name}`;
  const finding =
    state === 'unavailable'
      ? {
          severity: 'error' as const,
          message: `${title} is not available on Kubernetes ${subject.kubernetes.version}`,
          reason: `ValidatingAdmissionPolicy is stable from 1.${GUARDS_SINCE} on, so nothing enforces the guard`,
          advice: 'upgrade the cluster first, or remove the guards',
        }
      : {
          severity: 'warning' as const,
          message: `${title} is not known to be enforced`,
          ...(state === 'no policies' ? NO_POLICIES : unsuitable()),
        };
  return [found(id, subject, ['metadata', 'name'], finding)];
}
