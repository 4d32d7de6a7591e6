/** Adds the objects of `guards` to a workload. None of them changes the pod template. */
import { ApiObject, Lazy } from 'cdk8s';
import { Construct, IConstruct } from 'constructs';
import { requireSince } from './checks/dropped-fields';
import { Guards } from './options/guards';
import { StatefulWorkloadProps } from './options/stateful-workload-props';
import {
  DEFAULT_GUARDS,
  GUARDS_SINCE,
  ORDER_GUARD_LABEL,
  PROTECTED_CLAIMS,
  UNLIST_ANNOTATION,
} from '../../manifest/guards/names';
import { claimPatternsOf, markerWaveOf, protectionMarker, takesSeveralPods } from '../../manifest/guards/objects';
import { meant } from '../../manifest/nearest';
import * as kplus from '../kplus';
import { editRendered, renderedWithoutEdits } from '../render/phases';
import { refuse, warn } from '../validation/refuse';

const MARKER = 'DeletionProtection';

export type Guard = 'order' | 'deletionProtection';

/** For each StatefulSet: the guards that it has without asking, and its marker. */
const defaultGuards = new WeakMap<ApiObject, Set<Guard>>();
const markers = new WeakMap<ApiObject, ApiObject>();

/** The apps that have GuardPolicies. */
const sharing = new WeakSet<IConstruct>();

export function sharePolicies({ node: { root } }: IConstruct): void {
  sharing.add(root);
}

export function addGuards(workload: kplus.Workload, props: StatefulWorkloadProps): void {
  requireOptions(workload, props.guards!);
  const { order, deletionProtection } = props.guards!;
  if (!order && !deletionProtection) return;
  const why = 'the guards are not available there, because the API server has no stable ValidatingAdmissionPolicy';
  requireSince(workload, props.kubernetes, GUARDS_SINCE, 'the property guards', why);
  if (order) requireOneAtATime(workload, props);
  if (deletionProtection) requireRetention(workload, props);
  guard(workload, ApiObject.of(workload), props.guards!);
}

/** For the StatefulSet of another library. `prove` checks that its fields suit the guards. */
export function guardAnySet(set: ApiObject, guards: Guards): void {
  requireOptions(set, guards);
  guard(set, set, guards);
}

function guard(scope: Construct, set: ApiObject, { order, deletionProtection, installedPolicies }: Guards): void {
  if (order) set.metadata.addLabel(ORDER_GUARD_LABEL, 'true');
  if (order) defaultGuards.get(set)?.delete('order');
  if (deletionProtection && !markers.has(set)) addMarker(scope, set);
  if (deletionProtection) defaultGuards.get(set)?.delete('deletionProtection');
  if (installedPolicies || (!order && !deletionProtection)) return;
  const message =
    `the StatefulSet ${set.name} has guards, and the app has no GuardPolicies, so no guard would be in force.` +
    " Add new GuardPolicies(platformChart, 'guards'), or write installedPolicies: true";
  scope.node.addValidation({ validate: () => (sharing.has(set.node.root) ? [] : [message]) });
}

/** Nothing is refused for these guards: they wait for a cluster with the policies. */
export function addDefaultGuards(workload: kplus.Workload, guards: readonly Guard[]): void {
  const set = ApiObject.of(workload);
  const unasked = new Set(guards);
  defaultGuards.set(set, unasked);
  if (unasked.has('deletionProtection')) addMarker(workload, set);
  editRendered(set, 'complete', ({ metadata, spec }) => {
    const written = [...unasked].filter((each) => each !== 'order' || !takesSeveralPods(spec.updateStrategy));
    if (written.includes('order')) metadata.labels = { ...metadata.labels, [ORDER_GUARD_LABEL]: 'true' };
    if (written.length > 0) metadata.annotations = { ...metadata.annotations, [DEFAULT_GUARDS]: written.join(' ') };
  });
}

/** For data that turn out to be disposable. A protection that the program has asked for stays. */
export function dropDefaultProtection(set: ApiObject): void {
  if (!defaultGuards.get(set)?.delete('deletionProtection')) return;
  markers.get(set)!.node.scope!.node.tryRemoveChild(MARKER);
  markers.delete(set);
}

/** For a PVC that the pods mount only for a time. If the marker lists it, a later update may take it from the list. */
export function allowUnlisting(set: ApiObject, claim: string): void {
  const marker = markers.get(set);
  if (marker === undefined) return;
  editRendered(marker, 'complete', ({ metadata: { annotations } }) => {
    if (annotations[PROTECTED_CLAIMS].split(' ').includes(claim)) annotations[UNLIST_ANNOTATION] = claim;
  });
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
  const metadata = { ...marker.metadata, namespace: set.metadata.namespace };
  markers.set(set, new ApiObject(scope, MARKER, { ...marker, metadata }));
}

function requireOneAtATime(workload: kplus.Workload, { updateStrategy }: StatefulWorkloadProps): void {
  const { type, options } = updateStrategy ?? {};
  if (!takesSeveralPods({ type, rollingUpdate: { maxUnavailable: options?.maxUnavailable?.value } })) return;
  refuse(
    workload,
    `there is guards.order, and updateStrategy has ${type === 'Recreate' ? 'the type Recreate' : 'another maxUnavailable than 1'}`,
    'the controller would delete several pods at once, before the guard sees the first of them stop',
    'Leave updateStrategy out, or guards.order',
  );
}

export const deletesClaims = (props: Pick<StatefulWorkloadProps, 'persistentVolumeClaimRetentionPolicy'>): boolean =>
  Object.values(props.persistentVolumeClaimRetentionPolicy ?? {}).includes('Delete');

function requireRetention(workload: kplus.Workload, props: StatefulWorkloadProps): void {
  if (!deletesClaims(props)) return;
  refuse(
    workload,
    'there is deletionProtection, and persistentVolumeClaimRetentionPolicy deletes PVCs',
    'the API server would refuse that deletion, and a pod that returns could wait for it for ever',
    'Leave persistentVolumeClaimRetentionPolicy out. If you leave deletionProtection out instead, a cluster keeps the protection until you release it, as `plan` prints',
  );
}
