/** Adds the objects of `guards` to a workload. None of them changes the pod template. */
import { ApiObject, Lazy } from 'cdk8s';
import { Construct, IConstruct } from 'constructs';
import { requireSince } from './checks/dropped-fields';
import { Guards } from './options/guards';
import { StatefulWorkloadProps } from './options/stateful-workload-props';
import { GUARDS_SINCE, ORDER_GUARD_LABEL } from '../../manifest/guards/names';
import {
  claimPatternsOf,
  GuardedSet,
  GuardObject,
  markerWaveOf,
  orderGuardObjects,
  protectionMarker,
  protectionObjects,
} from '../../manifest/guards/objects';
import { meant } from '../../manifest/nearest';
import * as kplus from '../kplus';
import { editRendered, renderedWithoutEdits } from '../render/phases';
import { refuse, warn } from '../validation/refuse';

const MARKER = 'DeletionProtection';

/** The apps that have GuardPolicies. */
const sharing = new WeakSet<IConstruct>();
/** By app, the policies that its workloads have written for themselves. */
const ownPolicies = new WeakMap<IConstruct, ApiObject[]>();

/** From now on, no workload of this app has policies of its own. */
export function sharePolicies({ node: { root } }: IConstruct): void {
  sharing.add(root);
  for (const { node } of ownPolicies.get(root) ?? []) node.scope!.node.tryRemoveChild(node.id);
  ownPolicies.delete(root);
}

export function addGuards(workload: kplus.Workload, props: StatefulWorkloadProps): void {
  requireOptions(workload, props.guards!);
  const { order, deletionProtection, installedPolicies } = props.guards ?? {};
  if (!order && !deletionProtection) return;
  const why = 'the guards are not available there, because the API server has no stable ValidatingAdmissionPolicy';
  requireSince(workload, props.kubernetes, GUARDS_SINCE, 'the property guards', why);
  const set: GuardedSet = {
    name: workload.name,
    namespace: workload.metadata.namespace,
    matchLabels: workload.matchLabels,
  };
  const writesPolicies = !installedPolicies && !sharing.has(workload.node.root);
  if (order) {
    requireOneAtATime(workload, props);
    workload.metadata.addLabel(ORDER_GUARD_LABEL, 'true');
    if (writesPolicies) addOwnPolicies(workload, 'OrderGuard', orderGuardObjects(set));
  }
  if (deletionProtection) {
    requireRetention(workload, props);
    addMarker(workload, ApiObject.of(workload));
    if (writesPolicies) addOwnPolicies(workload, 'DeletionProtection', protectionObjects(set));
  }
}

/** For the StatefulSet of another library. `prove` checks that its fields suit the guards. */
export function guardWithSharedPolicies(set: ApiObject, guards: Guards): void {
  requireOptions(set, guards);
  const { order, deletionProtection, installedPolicies } = guards;
  if (order) set.metadata.addLabel(ORDER_GUARD_LABEL, 'true');
  if (deletionProtection && set.node.tryFindChild(MARKER) === undefined) addMarker(set, set);
  if (installedPolicies || (!order && !deletionProtection)) return;
  const message =
    `the StatefulSet ${set.name} has guards, and the app has no GuardPolicies, so no guard would be in force.` +
    " Add new GuardPolicies(platformChart, 'guards'), or write installedPolicies: true";
  set.node.addValidation({ validate: () => (sharing.has(set.node.root) ? [] : [message]) });
}

export const addPolicies = (scope: Construct, id: string, objects: readonly GuardObject[]): ApiObject[] =>
  objects.map((written, index) => {
    // Resolvers and patches change an object in place, and all constructs share the specs of the policies.
    const object = new ApiObject(scope, `${id}-${index}`, JSON.parse(JSON.stringify(written)));
    // A chart gives its namespace to cluster-scoped objects too.
    editRendered(object, 'complete', ({ metadata }) => delete metadata.namespace);
    return object;
  });

function addOwnPolicies(workload: kplus.Workload, id: string, objects: readonly GuardObject[]): void {
  const { root } = workload.node;
  const added = addPolicies(workload, id, objects);
  ApiObject.of(workload).addDependency(...added);
  if (!ownPolicies.has(root)) ownPolicies.set(root, []);
  ownPolicies.get(root)!.push(...added);
}

const OPTIONS: readonly (keyof Guards)[] = ['order', 'deletionProtection', 'installedPolicies'];

/** JavaScript has no compiler that would notice these mistakes. */
function requireOptions(workload: Construct, guards: Guards): void {
  const example = 'guards: { order: true, deletionProtection: true }';
  if (typeof guards !== 'object' || Array.isArray(guards)) {
    refuse(workload, `guards is ${JSON.stringify(guards)}`, 'no guard would be in force', `Write ${example}`);
  }
  for (const option of OPTIONS.filter((each) => `${guards[each]}` === 'false' && guards[each])) {
    warn(workload, `guards.${option} is the string 'false'`, 'it counts as true', 'Write true or false without quotes');
  }
  const [unknown] = Object.entries(guards).find(([key, value]) => value && !OPTIONS.some((each) => each === key)) ?? [];
  if (unknown === undefined) return;
  const option = meant(unknown, OPTIONS) ?? OPTIONS.find((each) => unknown.startsWith(each));
  refuse(
    workload,
    `guards has the unknown option ${unknown}`,
    'it would have no effect',
    option ? `Write ${option}` : `Write only ${OPTIONS.join(', ')}`,
  );
}

function addMarker(scope: Construct, set: ApiObject): void {
  function produce(): string {
    const claims = claimPatternsOf(renderedWithoutEdits(set));
    if (claims.length > 0) return claims.join(' ');
    return refuse(
      scope,
      'there is deletionProtection, and the pods have no PVC',
      'no data would be protected',
      'Leave deletionProtection out',
    );
  }
  const wave = Lazy.any({ produce: () => markerWaveOf(renderedWithoutEdits(set)) });
  const marker = protectionMarker(set.name, Lazy.any({ produce }), wave);
  new ApiObject(scope, MARKER, {
    ...marker,
    metadata: { ...marker.metadata, namespace: set.metadata.namespace },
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
    'Leave persistentVolumeClaimRetentionPolicy out. If you leave deletionProtection out instead, a cluster keeps the protection until you release it, as `plan` prints',
  );
}
