import { IConstruct } from 'constructs';
import { refuse } from '../../validation/refuse';
import { KubernetesVersion } from '../options/kubernetes-version';
import { StatefulWorkloadProps } from '../options/stateful-workload-props';

/**
 * The API server silently drops these fields while their feature gates are off:
 * registry/apps/statefulset/strategy.go:dropStatefulSetDisabledFields.
 *
 * @throws if the version is given and would drop or reject a field that is set
 */
export function requireKept(where: IConstruct, { kubernetes, ...props }: StatefulWorkloadProps): void {
  if (kubernetes === undefined) return;
  requireGate(
    where,
    kubernetes,
    'MaxUnavailableStatefulSet',
    'maxUnavailable',
    props.updateStrategy?.options.maxUnavailable,
  );
  requireGate(
    where,
    kubernetes,
    'StatefulSetAutoDeletePVC',
    'persistentVolumeClaimRetentionPolicy',
    props.persistentVolumeClaimRetentionPolicy,
  );
  requireGate(where, kubernetes, 'StatefulSetStartOrdinal', 'ordinalsStart', props.ordinalsStart);
  if (props.updateStrategy?.type === 'Recreate') requireRecreate(where, kubernetes);
}

function requireRecreate(where: IConstruct, kubernetes: KubernetesVersion): void {
  if (!kubernetes._isBefore(37) && !kubernetes._isOff('StatefulSetRecreateStrategy')) return;
  refuse(
    where,
    `Kubernetes ${kubernetes} does not have the update strategy Recreate`,
    'the API server rejects the StatefulSet',
    'Leave updateStrategy out, or use Kubernetes 1.38, whose feature gate StatefulSetRecreateStrategy is on by default',
  );
}

function requireGate(
  where: IConstruct,
  kubernetes: KubernetesVersion,
  gate: string,
  field: string,
  value: unknown,
): void {
  if (value === undefined || !kubernetes._isOff(gate)) return;
  refuse(
    where,
    `Kubernetes ${kubernetes} drops ${field}`,
    `its feature gate ${gate} is off, and the API server accepts the object without the field and without a warning`,
    `Leave ${field} out, or turn the gate on in API server and controller manager and declare it: KubernetesVersion.of('${kubernetes.version}', { featureGates: { ${gate}: true } })`,
  );
}

/** @throws if the version is given and older than the minor version that a field needs */
export function requireSince(
  where: IConstruct,
  kubernetes: KubernetesVersion | undefined,
  minor: number,
  feature: string,
  consequence: string,
): void {
  if (kubernetes?._isBefore(minor)) {
    refuse(
      where,
      `${feature} needs Kubernetes 1.${minor}, and this is ${kubernetes}`,
      consequence,
      'Leave it out, or upgrade the cluster first',
    );
  }
}
