import { policyFindings } from './policies';
import { protectionFindings, strayMarkers } from './protection';
import { misspeltRequests } from './spelling';
import { GUARDS_SINCE } from '../../../manifest/guards/names';
import type { Subject } from '../../../subject';
import { takesSeveralPods } from '../../../manifest/guards/objects';
import type { StaticRule } from '../rule';
import { type GuardFinding, ORDER_GUARD, PROTECTION, stateOf, titleOf } from './finding';

const id = 'hygiene/guards';

/** A guard that is not enforced gives no error in the cluster, so its owner would rely on it. */
export const guards: StaticRule = {
  id,
  title: 'the API server enforces each guard that the StatefulSet asks for',
  check: (subject, manifests, units = []) =>
    [
      ...unavailable(subject),
      ...severalAtOnce(subject),
      ...misspeltRequests(subject, manifests),
      ...protectionFindings(subject, manifests),
      ...strayMarkers(subject, manifests),
      ...policyFindings(subject, manifests, units),
    ].map((finding) => ({ rule: id, where: subject.manifest.at('metadata', 'name'), ...finding })),
};

const unavailable = (subject: Subject): GuardFinding[] =>
  [
    ...(stateOf(subject, 'order') === 'unavailable' ? [ORDER_GUARD] : []),
    ...(stateOf(subject, 'deletionProtection') === 'unavailable' ? [PROTECTION] : []),
  ].map((guard) => ({
    severity: 'error',
    message: `${titleOf(guard, subject)} is not available on Kubernetes ${subject.kubernetes.version}`,
    reason: `ValidatingAdmissionPolicy is stable from 1.${GUARDS_SINCE} on, so nothing enforces the guard`,
    advice: 'upgrade the cluster first, or remove the guards',
  }));

function severalAtOnce(subject: Subject): GuardFinding[] {
  if (
    ['off', 'unavailable'].includes(stateOf(subject, 'order')) ||
    !takesSeveralPods(subject.manifest.object.spec.updateStrategy)
  )
    return [];
  return [
    {
      severity: 'error',
      message: `${titleOf(ORDER_GUARD, subject)} is not in force`,
      reason: 'its updateStrategy lets the controller delete several pods before the guard sees the first of them stop',
      advice: 'write updateStrategy: {type: RollingUpdate, rollingUpdate: {maxUnavailable: 1}}',
    },
  ];
}
