/** Adds the objects of `guards` to a workload. None of them changes the pod template. */
import { ApiObject, Lazy } from 'cdk8s';
import { requireSince } from './checks/dropped-fields';
import { StatefulWorkloadProps } from './options/stateful-workload-props';
import { GUARDS_SINCE, ORDER_GUARD_LABEL } from '../../manifest/guards/names';
import {
  claimPatternsOf,
  GuardedSet,
  GuardObject,
  orderGuardObjects,
  protectionMarker,
  protectionObjects,
} from '../../manifest/guards/objects';
import * as kplus from '../kplus';
import { editRendered, renderedWithoutEdits } from '../render/phases';
import { refuse } from '../validation/refuse';

export function addGuards(workload: kplus.Workload, props: StatefulWorkloadProps): void {
  const { order, deletionProtection, installedPolicies } = props.guards ?? {};
  if (!order && !deletionProtection) return;
  const why = 'the guards are not available there, because the API server has no stable ValidatingAdmissionPolicy';
  requireSince(workload, props.kubernetes, GUARDS_SINCE, 'the property guards', why);
  const set: GuardedSet = {
    name: workload.name,
    namespace: workload.metadata.namespace,
    matchLabels: workload.matchLabels,
  };
  if (order) {
    requireOneAtATime(workload, props);
    workload.metadata.addLabel(ORDER_GUARD_LABEL, 'true');
    if (!installedPolicies) addPolicies(workload, 'OrderGuard', orderGuardObjects(set));
  }
  if (deletionProtection) {
    requireRetention(workload, props);
    addMarker(workload);
    if (!installedPolicies) addPolicies(workload, 'DeletionProtection', protectionObjects(set));
  }
}

function addPolicies(workload: kplus.Workload, id: string, objects: readonly GuardObject[]): void {
  for (const [index, written] of objects.entries()) {
    // Resolvers and patches change an object in place, and all workloads share the specs of the policies.
    const object = new ApiObject(workload, `${id}-${index}`, JSON.parse(JSON.stringify(written)));
    // A chart gives its namespace to cluster-scoped objects too.
    editRendered(object, 'complete', ({ metadata }) => delete metadata.namespace);
    ApiObject.of(workload).addDependency(object);
  }
}

function addMarker(workload: kplus.Workload): void {
  function produce(): string {
    const claims = claimPatternsOf(renderedWithoutEdits(ApiObject.of(workload)));
    if (claims.length > 0) return claims.join(' ');
    return refuse(
      workload,
      'there is deletionProtection, and the pods have no PVC',
      'no data would be protected',
      'Leave deletionProtection out',
    );
  }
  const marker = protectionMarker(workload.name, Lazy.any({ produce }));
  new ApiObject(workload, 'DeletionProtection', {
    ...marker,
    metadata: { ...marker.metadata, namespace: workload.metadata.namespace },
  });
}

function requireOneAtATime(workload: kplus.Workload, { updateStrategy }: StatefulWorkloadProps): void {
  const isRecreate = updateStrategy?.type === 'Recreate';
  if (!isRecreate && (updateStrategy?.options.maxUnavailable?.value ?? 1) === 1) return;
  refuse(
    workload,
    `there is guards.order, and updateStrategy has ${isRecreate ? 'the type Recreate' : 'another maxUnavailable than 1'}`,
    'the controller would delete several pods at once, before the guard sees the first of them stop',
    'Leave updateStrategy out, or guards.order',
  );
}

function requireRetention(workload: kplus.Workload, props: StatefulWorkloadProps): void {
  if (!Object.values(props.persistentVolumeClaimRetentionPolicy ?? {}).includes('Delete')) return;
  refuse(
    workload,
    'there is deletionProtection, and persistentVolumeClaimRetentionPolicy deletes PVCs',
    'the API server would refuse that deletion, and a pod that returns could wait for it for ever',
    'Leave persistentVolumeClaimRetentionPolicy out, or deletionProtection',
  );
}
