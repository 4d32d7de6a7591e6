import { found, maxReplicas } from './pods';
import type { StaticRule } from './rule';
import { ifRunning } from './running-set';
import { adoptersOf, othersSelected, podsNamedAfter } from './workloads';
import type { Workload } from './workloads';
import type { Diagnostic } from '../../manifest/diagnostic';
import { groupedByAll } from '../../manifest/grouped';
import { nearby } from '../../manifest/nearby';
import type { ManifestObject, Manifests, StatefulSet, WrittenObject } from '../../manifest/objects';
import { perObject } from '../../manifest/per-object';
import { selects } from '../../manifest/selector';
import type { Subject } from '../../subject';

const id = 'identity/undisturbed';

/** The API server checks none of this. The worst collision comes first, because a cell shows only one. */
export const undisturbed: StaticRule = {
  id,
  title:
    'no other workload has a PVC name, pod name or selector that collides with a name or selector of the StatefulSet',
  check: (subject, manifests) =>
    [sameClaims, samePods, adopters, overlaps].flatMap((collisions) => collisions(subject, manifests)),
};

/** The names of a set's claims without the ordinal. */
const claimsOf = ({ name, object: { spec } }: ManifestObject<StatefulSet>): string[] =>
  (spec.volumeClaimTemplates ?? []).map(({ metadata }) => `${metadata.name}-${name}`);

const setsByClaim = perObject(({ statefulSets }: Manifests) => groupedByAll(statefulSets, claimsOf));

/**
 * The claim data-a of set b and the claim data of set a-b are both data-a-b-0
 * (stateful_set_utils.go:getPersistentVolumeClaimName; https://github.com/kubernetes/kubernetes/issues/41153). A claim
 * that the files contain as an object is no collision: it is the way to bring existing data.
 */
function sameClaims(subject: Subject, manifests: Manifests): Diagnostic[] {
  const sets = setsByClaim(nearby(manifests, subject.namespace));
  return subject.claims.flatMap(({ name }, index) => {
    const claim = `${name}-${subject.name}`;
    const other = sets.get(claim)?.find((set) => set.name !== subject.name);
    if (other === undefined) return [];
    return [
      found(id, subject, ['spec', 'volumeClaimTemplates', index, 'metadata', 'name'], {
        severity: 'error',
        message:
          `StatefulSet ${subject.name} and StatefulSet ${other.name} have the same PVCs,` +
          ` such as ${claim}-${subject.start}`,
        reason: 'pods of two StatefulSets write to one volume',
        advice: ifRunning('move', 'rename the volumeClaimTemplate of one of them'),
      }),
    ];
  });
}

/**
 * Two sets never have a pod name in common: the part before the last dash is the set's name. Only a separate Pod object
 * can collide.
 */
function samePods(subject: Subject, manifests: Manifests): Diagnostic[] {
  const end = subject.start + maxReplicas(subject, manifests);
  return podsNamedAfter(subject, manifests).flatMap((pod): Diagnostic[] => {
    const ordinal = ordinalIn(pod.name, subject.name);
    if (ordinal === undefined) return [];
    const advice = `give Pod ${pod.name} a name that does not end like an ordinal`;
    // controller_ref_manager.go:ClaimObject adopts a pod without an owner if its name has the form of a member's
    // (stateful_set_utils.go:isMemberOf).
    if (selects(subject.manifest.object.spec.selector, pod.labels)) {
      const isWanted = Number(ordinal) >= subject.start && Number(ordinal) < end;
      return [
        found(id, subject, ['spec', 'selector'], {
          severity: 'error',
          message: `StatefulSet ${subject.name} takes Pod ${pod.name} for one of its own`,
          reason: isWanted
            ? 'the controller adopts it and never makes the member that should be there'
            : 'the controller adopts it, and deletes it as a replica too many',
          advice,
        }),
      ];
    }
    if (ordinal !== String(Number(ordinal)) || Number(ordinal) < subject.start || Number(ordinal) >= end) return [];
    return [
      found(id, subject, ['metadata', 'name'], {
        severity: 'error',
        message: `Pod ${pod.name} has the name of a pod of StatefulSet ${subject.name}`,
        // stateful_pod_control.go:CreateStatefulPod returns AlreadyExists before it records an event.
        reason: 'the controller cannot make its own, tries for ever, and records no event',
        advice,
      }),
    ];
  });
}

/**
 * stateful_set_utils.go:statefulPodRegex, which accepts leading zeros
 * (https://github.com/kubernetes/kubernetes/issues/141094).
 */
const ordinalIn = (pod: string, set: string): string | undefined =>
  pod.startsWith(`${set}-`) ? /^[0-9]+$/.exec(pod.slice(set.length + 1))?.[0] : undefined;

/** Not Deployments: their ReplicaSets also select by a hash. */
function adopters(subject: Subject, manifests: Manifests): Diagnostic[] {
  return adoptersOf(subject, manifests).map(({ kind, name }) =>
    found(id, subject, ['spec', 'template', 'metadata', 'labels'], {
      severity: 'error',
      message: `the selector of ${kind} ${name} also matches the pods of StatefulSet ${subject.name}`,
      reason:
        'kubectl delete --cascade=orphan, as a change of a volumeClaimTemplate needs it,' +
        ` leaves the pods to ${kind} ${name}, which deletes those that it has no use for`,
      advice: `give the pods of the StatefulSet a label with a value of its own, and let ${kind} ${name} select another`,
    }),
  );
}

/** https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#pod-selector */
function overlaps(subject: Subject, manifests: Manifests): Diagnostic[] {
  const { selector } = subject.manifest.object.spec;
  const others = othersSelected(subject, manifests, selector).filter(
    ({ kind, name }) => !(kind === 'Pod' && ordinalIn(name, subject.name) !== undefined),
  );
  if (others.length === 0) return [];
  // Each controller takes only pods with the name of its set (stateful_set_utils.go:isMemberOf), as the shards of
  // several charts rely on.
  const areShards =
    subject.autoscaler === undefined &&
    !subject.sharesBudget &&
    others.every(({ kind, written }) => kind === 'StatefulSet' && isShard(subject, written));
  return [
    found(id, subject, ['spec', 'selector'], {
      severity: areShards ? 'warning' : 'error',
      message: `the selector of StatefulSet ${subject.name} also matches the pods of ${listed(others)}`,
      reason:
        'whatever finds the members by that selector, such as an autoscaler,' +
        ' a PodDisruptionBudget or an anti-affinity, takes the pods of the other for members',
      advice:
        'give the pods of the StatefulSet a label that no other pods have, such as app.kubernetes.io/component,' +
        ' and select by it; the selector of a StatefulSet that exists cannot be changed',
    }),
  ];
}

/** Whether the names of two sets differ in numbers only. */
const isShard = ({ name }: Subject, other: WrittenObject): boolean =>
  name.replace(/\d+/g, '0') === other.name.replace(/\d+/g, '0');

const named = ({ kind, name }: Workload): string => `${kind} ${name}`;

function listed(others: readonly Workload[]): string {
  const [first, second, ...more] = others.map(named);
  return more.length === 0
    ? [first, second].filter(Boolean).join(' and ')
    : `${first}, ${second} and ${more.length} more`;
}
