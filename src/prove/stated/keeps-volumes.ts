import { type Counted, type Description, exceptions, named, scaledTo } from './description';
import { claimNames } from '../../manifest/workloads';
import { podOf } from '../rules/pods';

/** Only the garbage collector deletes a PVC, and only if it has an owner (stateful_pod_control.go:UpdatePodClaimForRetentionPolicy). */
const WITHOUT_OWNER: Counted = { holds: true, why: 'no retention policy gives a PVC an owner, so nothing collects it' };

export const KEEPS_VOLUMES: Description = {
  trials: (_, { replicas, problem }) =>
    [
      replicas > 2 ? named('scale-down') : scaledTo(replicas - 1),
      ...['roll-image', 'delete-and-recreate', 'delete-foreground'].map(named),
    ].map((trial) =>
      problem.whenScaledDelete || problem.whenDeletedDelete ? trial : { ...trial, counted: WITHOUT_OWNER },
    ),
  worseEnd: 'minReplicas',
  whySwitchedOff: (_, subject) =>
    subject.claims.length + claimNames(podOf(subject)).length === 0 ? 'there are no volumeClaimTemplates' : undefined,
  caveats: (_, subject) =>
    exceptions(
      subject.guards.deletionProtection !== 'on' && 'a request to delete a PVC or its namespace',
      ...(podOf(subject).volumes ?? []).map(
        ({ name, ephemeral }) =>
          ephemeral !== undefined && `the PVC of the ephemeral volume ${name}, which is deleted with its pod`,
      ),
    ),
  helpedBy: ['retention'],
};
