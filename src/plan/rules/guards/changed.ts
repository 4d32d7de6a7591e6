/** Guards that a change adds or removes, and the objects that stay in the cluster afterwards. */
import { lostTurns } from './drains';
import { isRefusedEdit } from './markers';
import { movedOrdinals } from './ordinals';
import { toRelease } from './release';
import { CLUSTER, kubectl } from '../../../advice/kubectl';
import { markerNameOf } from '../../../manifest/guards/objects';
import {
  bindsOrderGuard,
  type GuardBinding,
  orderBindingsOf,
  protectionBindingsOf,
} from '../../../manifest/guards/recognize';
import { unique } from '../../../manifest/grouped';
import type { Manifests, WrittenObject } from '../../../manifest/objects';
import { perObject } from '../../../manifest/per-object';
import { argoStepOf, isEarlier } from '../../../manifest/sync-step';
import type { Subject } from '../../../subject';
import { enforcedMarkers, guardsOf, type GuardStates, markersOf } from '../../../subject/guards';
import { findResult } from '../../apply/neighbours';
import { afterPruning, leftBehind } from '../../changes/pod-change';
import type { SetChange } from '../../changes/set-change';
import type { Surroundings } from '../../changes/surroundings';
import { command, recipe } from '../../recipes/steps';
import type { Detail } from '../../report';
import { breaks, detail, detailIf, warning } from '../details';
import { ruleFor } from '../rule';

type Existing = Extract<SetChange, { readonly kind: 'updated' | 'unchanged' | 'removed' }>;

export const changedGuards = ruleFor(['updated', 'unchanged', 'removed'], (change) => {
  const { surroundings, kind } = change;
  const before = change.before.guards;
  if ([before, change.after.guards].every((guards) => guards.order === 'off' && guards.deletionProtection === 'off'))
    return undefined;
  const after = guardsIn(afterPruning(surroundings), change);
  const loses = (guard: keyof GuardStates): boolean => before[guard] === 'on' && after[guard] !== 'on';
  const gains = (guard: keyof GuardStates): boolean => before[guard] !== 'on' && after[guard] === 'on';
  const left = leftMarkers(change);
  const isRetentionRefused = kind !== 'removed' && left.length > 0 && deletesOnScaleDown(change.after);
  // The cluster may have the policies although these files do not show them.
  const mayBeGuarded = kind !== 'removed' && ['on', 'no policies'].includes(after.order);
  const hazards = mayBeGuarded ? [movedOrdinals(change), lostTurns(change)].flatMap((each) => each ?? []) : [];
  const cautions = [
    ...hazards.flatMap(({ details }) => details),
    ...detailIf(
      loses('order') && kind !== 'removed',
      'loses',
      'the order guard: the controller can delete a ready pod while another pod is down',
    ),
    ...detailIf(
      loses('deletionProtection') && !hasRefusedMarker(change),
      'loses',
      'deletion protection: the API server deletes the PVCs and their namespace on request',
    ),
    ...left.flatMap((marker) => describeLeftMarker(marker, change, isRetentionRefused)),
    ...(gains('order') ? lateGuard(change) : []),
  ];
  const notes = [
    ...detailIf(gains('order'), 'adds', `the order guard: ${whatWaits(change.after)} until all pods are ready`),
    ...detailIf(gains('deletionProtection'), 'adds', 'deletion protection for the PVCs and their namespace'),
    ...(kind === 'removed' ? [] : [...replacedPolicies(change), ...earlierProtection(change)]),
  ];
  const fails = isRetentionRefused || hazards.some((hazard) => hazard.fails);
  if (cautions.length > 0) return (fails ? breaks : warning)('guards', [...cautions, ...notes]);
  return notes.length === 0 ? undefined : { rule: 'guards', headline: 'CHANGES', fails: false, details: notes };
});

const guardsIn = (manifests: Manifests, { after, surroundings }: Existing): GuardStates =>
  guardsOf(after.manifest, surroundings.kubernetes, manifests, surroundings.cluster);

const whatWaits = ({ problem }: Subject): string =>
  problem.orderGuardYields ? 'updates wait' : 'updates and scale-downs wait';

const deletesOnScaleDown = ({ problem, claims }: Subject): boolean => problem.whenScaledDelete && claims.length > 0;

const hasRefusedMarker = ({ before, surroundings }: Existing): boolean =>
  markersOf(before.manifest, surroundings.before).some(({ kind, namespace, name }) => {
    const applied = findResult(surroundings.results, kind, namespace, name);
    return applied !== undefined && isRefusedEdit(applied, surroundings);
  });

/** The markers of a StatefulSet that leave the manifests, and stay in force. */
function leftMarkers({ manifest, surroundings }: Existing): WrittenObject[] {
  const staying = afterPruning(surroundings);
  const enforced = enforcedMarkers(staying, manifest.namespace, surroundings.cluster);
  return markersOf(manifest, staying).filter(
    (marker) => enforced.includes(marker) && leftBehind(surroundings).has(marker),
  );
}

function describeLeftMarker(
  { namespace, name }: WrittenObject,
  { kind, after }: Existing,
  isRetentionRefused: boolean,
): Detail[] {
  const stays = 'deletion protection is removed from the manifests, and stays in force until you release it';
  const blocks = 'a pod does not return after a scale-down, because the deletion of its old PVC is refused';
  const purpose = 'only if the PVCs and their namespace may be deleted';
  return [
    detail('guard', stays),
    ...detailIf(isRetentionRefused, 'stuck', `with whenScaled: Delete, ${blocks}`),
    ...detailIf(after.problem.whenDeletedDelete, 'caution', `with whenDeleted: Delete, ${DELETION_WAITS} until then`),
    ...detailIf(
      !isRetentionRefused && kind !== 'removed',
      'caution',
      `release it before you write whenScaled: Delete, or ${blocks}`,
    ),
    toRelease(
      namespace,
      'serviceaccount',
      name,
      isRetentionRefused ? `before the merge, and ${purpose}:` : `${purpose}:`,
    ),
  ];
}

const DELETION_WAITS = 'a foreground deletion of the StatefulSet never ends';

/** No manifest shows a marker that an earlier change has left. */
function earlierProtection({ before, after }: Existing): Detail[] {
  if (after.guards.deletionProtection !== 'off' || after.claims.length === 0) return [];
  const begins = (field: 'whenScaledDelete' | 'whenDeletedDelete'): boolean =>
    after.problem[field] && !before.problem[field];
  if (!begins('whenScaledDelete') && !begins('whenDeletedDelete')) return [];
  const effect = begins('whenScaledDelete') ? 'a pod does not return after a scale-down' : DELETION_WAITS;
  const purpose = `if it once had deletion protection, release that, or ${effect}:`;
  return [toRelease(after.namespace, 'serviceaccount', markerNameOf(after.name), purpose)];
}

/**
 * The API server loads changed policies once in a second (policy_source.go), and the controller deletes its first pod
 * within milliseconds. Only Argo CD pauses between objects: for two seconds after each sync wave.
 */
function lateGuard({ after, run, surroundings }: Existing): Detail[] {
  const { manifest } = after;
  const { cluster, before, sync } = surroundings;
  if (run?.deleted.length === 0 || cluster.hasGuardPolicies || bindsOrderGuard(before.others, manifest)) return [];
  const tool = sync.appliers.after?.tool;
  const isInEarlierWave = (object: WrittenObject): boolean => {
    const [first, second] = [object, manifest].map(argoStepOf);
    return first !== undefined && second !== undefined && isEarlier(first, second);
  };
  const objects = orderBindingsOf(afterPruning(surroundings).others, manifest).flatMap(({ policy, binding }) => [
    policy,
    binding,
  ]);
  if (tool === 'Argo CD' && objects.every(isInEarlierWave)) return [];
  const order = {
    'Helm': 'Helm applies the policies after the StatefulSet',
    'Flux HelmRelease': 'Helm applies the policies after the StatefulSet',
    'Argo CD': 'Argo CD applies the policies after the StatefulSet, because they are in no earlier sync wave',
    'Flux Kustomization':
      'Flux applies the policies together with the StatefulSet, and they take up to a second to load',
    'kubectl': 'the policies take up to a second to load, and Helm applies them after the StatefulSet',
  }[tool ?? 'kubectl'];
  return [
    detail(
      'guard',
      `the order guard is not yet in force when the first pod stops, and no guarantee can count on it then: ${order}`,
    ),
    detail('instead', 'add the guard in an earlier merge'),
  ];
}

/** The unit without the objects that only the cluster keeps. */
const writtenAfter = perObject((surroundings: Surroundings): Manifests => {
  const staying = afterPruning(surroundings);
  return { ...staying, others: staying.others.filter((object) => !leftBehind(surroundings).has(object)) };
});

/** After the move to shared policies. Tools keep some policies of the StatefulSet, and kubectl keeps all of them. */
function replacedPolicies(change: Existing): Detail[] {
  const { after, surroundings } = change;
  const left = leftBehind(surroundings);
  const written = guardsIn(writtenAfter(surroundings), change);
  // Without a known tool, nothing may prune.
  const { others } =
    (surroundings.sync.appliers.after?.tool ?? 'kubectl') === 'kubectl'
      ? surroundings.after
      : afterPruning(surroundings);
  const bindings: GuardBinding[] = [
    ...(written.order === 'on' ? orderBindingsOf(others, after.manifest) : []),
    ...(written.deletionProtection === 'on'
      ? markersOf(after.manifest, writtenAfter(surroundings)).flatMap((marker) => protectionBindingsOf(others, marker))
      : []),
  ];
  const isOwn = ({ name }: WrittenObject): boolean => name.split('.').includes(after.name);
  const names = unique(bindings.flatMap(({ binding }) => (left.has(binding) && isOwn(binding) ? binding.name : [])));
  if (names.length === 0) return [];
  const kinds = 'validatingadmissionpolicybinding,validatingadmissionpolicy';
  return [
    detail('guard', 'the policies of the cluster take over from the policies of this StatefulSet'),
    recipe('then', [
      { words: 'once the cluster has its policies, delete those that your tool leaves behind:' },
      command(kubectl(CLUSTER, ['delete', kinds, ...names, '--ignore-not-found'])),
    ]),
  ];
}
