/** Deletions that deletion protection has stopped halfway. */
import { kubectl } from '../../advice/kubectl';
import type { Step } from '../../advice/step';
import { unique } from '../../manifest/grouped';
import { PROTECTION_LABEL, RELEASE } from '../../manifest/guards/names';
import { bindsProtection, isReleased, listsClaim, markersIn } from '../../manifest/guards/recognize';
import { labelOf, metadataOf } from '../../manifest/metadata';
import type { WrittenObject } from '../../manifest/objects';
import { claimNames, podSpec } from '../../manifest/workloads';
import { namesText } from '../causes/advice';
import type { Diagnosed } from '../gaps/missing';
import { eventsOfNamespace } from '../live/events';
import { listsLastSet, listsPolicies } from '../live/listing';
import { isTerminating, ownersOf } from '../live/metadata';
import type { LiveObjects } from '../live/objects';
import { type Workload, workloadOf } from '../live/workload';
import type { Findings } from '../report';

const markersOf = (live: LiveObjects): WrittenObject[] => [...markersIn(live.manifests.others).values()].flat();

/** Each database has a marker, also in a cluster without the policies. */
const isEnforced = (live: LiveObjects, marker: WrittenObject): boolean =>
  bindsProtection(live.manifests.others, marker);

const keptClaims = (live: LiveObjects, marker: WrittenObject): WrittenObject[] =>
  live
    .ofKind('PersistentVolumeClaim', marker.namespace)
    .filter((claim) => listsClaim(marker, claim.name) && !isReleased(claim) && !isTerminating(claim.raw));

const namesOf = (objects: readonly WrittenObject[]): string[] => objects.map(({ name }) => name);

/** With `whenDeleted: Delete`, the StatefulSet owns its PVCs, and a foreground deletion waits for them. */
export function withProtectedClaims(live: LiveObjects, workload: Workload, found: Findings): Findings {
  const { kind, name, namespace, object = {} } = workload;
  const waits = isTerminating(object) && metadataOf(object).finalizers?.includes('foregroundDeletion');
  if (kind !== 'StatefulSet' || !waits) return found;
  const isOwned = ({ raw }: WrittenObject): boolean =>
    ownersOf(raw).some((owner) => owner.kind === kind && owner.name === name);
  const markers = markersOf(live).filter(
    (marker) => marker.namespace === namespace && (isEnforced(live, marker) || !listsPolicies(live)),
  );
  const isShown = markers.some((marker) => isEnforced(live, marker));
  const claims = namesOf(unique(markers.flatMap((marker) => keptClaims(live, marker))).filter(isOwned));
  if (claims.length === 0) return found;
  const disowned = JSON.stringify({ metadata: { ownerReferences: null } });
  return {
    state: isShown ? 'STUCK' : 'UNDECIDED',
    what: `is being deleted, and waits for ${namesText(claims)}, which deletion protection ${isShown ? 'keeps' : 'may keep'}`,
    why: ['whenDeleted: Delete gave the PVCs to the StatefulSet, and the policy of that guard refuses their deletion'],
    steps: [
      {
        commands: [kubectl(workload, ['patch', 'pvc', ...claims, '--type=merge', `--patch=${disowned}`])],
        cost: 'ends the deletion of the StatefulSet, and keeps the PVCs with their data',
      },
      { words: `if nobody needs the data, also release the PVCs with the annotation ${RELEASE}, and delete them` },
    ],
  };
}

/**
 * Protected PVCs that nothing uses. `kubectl replace --force` leaves them: it deletes the other objects, and creates
 * none after the refused deletion of the marker. A deletion on purpose leaves the same objects.
 */
export function abandonedClaims(live: LiveObjects): Diagnosed[] {
  if (!listsLastSet(live)) return [];
  return markersOf(live).flatMap((marker) => {
    const { namespace } = marker;
    const name = labelOf(marker.raw, PROTECTION_LABEL)!;
    if (live.find('StatefulSet', name, namespace) || !isEnforced(live, marker)) return [];
    const claims = namesOf(keptClaims(live, marker));
    if (claims.length === 0 || isUsed(live, namespace, claims)) return [];
    const isRecent = eventsOfNamespace(live, namespace).some(
      ({ about }) => about.name === name || (about.kind === 'Pod' && about.name.replace(/-\d+$/, '') === name),
    );
    const release: Step = {
      words: `if the deletion was meant, and nobody needs the data: annotate the ServiceAccount ${marker.name} with ${RELEASE}, and delete it and the PVCs`,
    };
    const found: Findings = {
      state: isRecent ? 'UNDECIDED' : 'HELD',
      what: `is gone, and deletion protection keeps ${namesText(claims)} and the namespace`,
      why: [
        'the data are untouched. After the refused deletion of the marker, kubectl replace --force creates nothing again',
      ],
      steps: [{ words: `to get ${name} back with its data, apply its manifests again, with kubectl apply` }, release],
    };
    return { workload: workloadOf(live, { kind: 'StatefulSet', name, namespace }, marker.at(), []), found };
  });
}

/** Pods that terminate are the remains of the StatefulSet, which gets a diagnosis from them. */
const isUsed = (live: LiveObjects, namespace: string, claims: readonly string[]): boolean =>
  [...live.ofKind('Pod', namespace), ...live.ofKind('Deployment', namespace)].some(({ raw }) =>
    claimNames(podSpec(raw)).some((claim) => claims.includes(claim)),
  );
