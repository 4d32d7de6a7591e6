/** The steps that give one pod of a StatefulSet an empty volume, to which it copies the data of the other pods. */
import { manualRemedy, retainSteps } from './advice';
import type { PodContext, Remedy } from './cause';
import type { Sentence } from '../../manifest/diagnostic';
import { kubectl } from '../../advice/kubectl';
import type { Step } from '../../advice/step';
import { requestedSize } from '../../manifest/claims';
import { RELEASE } from '../../manifest/guards/names';
import { listsClaim, markersIn } from '../../manifest/guards/recognize';
import { objectName } from '../../manifest/metadata';
import { bytesIn } from '../../manifest/quantity';
import { claimTemplates } from '../../manifest/workloads';
import { readForm } from '../../prove/losses/forms';
import { declaredSet } from '../live/declared';
import { listsAll } from '../live/listing';
import type { LiveObjects } from '../live/objects';
import { isServerSet } from '../live/own-pods';
import { volumesOfPod, grantedSize } from '../live/storage';
import type { Place } from '../../environment/outages/ground';
import { hasPatroni, isPatroniPrimary } from '../live/patroni';
import { isReady } from '../live/pod';
import type { Workload } from '../live/workload';

const ownClaimsOf = ({ object = {} }: Workload, pod: string): string[] =>
  claimTemplates(object).map((template) => `${objectName(template)}-${pod}`);

/** Whether this is one of our databases, its other servers have all data now, and an empty server copies them unasked. */
function copiesOthers(live: LiveObjects, workload: Workload, pod: string): boolean {
  if (ownClaimsOf(workload, pod).length === 0) return false;
  const others = workload.pods.filter((each) => objectName(each) !== pod && isReady(each));
  if (hasPatroni(workload)) return others.some(isPatroniPrimary);
  const declared = declaredSet(live, workload);
  const form = declared && readForm(declared.subject, declared.manifests);
  const { replicas = 0 } = declared?.subject ?? {};
  return form?.copies === 'majority' && replicas >= 3 && others.length >= replicas - 1;
}

/** The command of docs/how-to/on-call.md. */
function claimDeletion(live: LiveObjects, workload: Workload, pod: string): string[] {
  const claims = ownClaimsOf(workload, pod);
  const markers = markersIn(live.manifests.others).get(workload.namespace) ?? [];
  const mayBeProtected =
    !listsAll(live, 'ServiceAccount') || markers.some((marker) => claims.some((claim) => listsClaim(marker, claim)));
  return [
    ...(mayBeProtected ? [kubectl(workload, ['annotate', 'pvc', ...claims, RELEASE])] : []),
    kubectl(workload, ['delete', 'pvc', ...claims, '--wait=false']),
    kubectl(workload, ['delete', 'pod', pod]),
  ];
}

/** A new PVC has the size of the template, which never changes. */
function regrowSteps(live: LiveObjects, workload: Workload, pod: string): Step[] {
  return claimTemplates(workload.object ?? {}).flatMap((template) => {
    const name = `${objectName(template)}-${pod}`;
    const claim = live.find('PersistentVolumeClaim', name, workload.namespace);
    if (claim === undefined || bytesIn(grantedSize(claim)) <= bytesIn(requestedSize(template))) return [];
    const [first, present] = [requestedSize(template), grantedSize(claim)];
    return {
      words: `the new PVC ${name} has only ${first}: once it is bound, apply the manifests again, or grow it to ${present}`,
    };
  });
}

/**
 * The remedy for a volume that no running node reaches. Only a server that can copy its data is offered an empty volume.
 *
 * @param wayBack the repair that keeps the volume
 * @param removal the steps that remove the pod from its lost node
 */
export function orNewVolume({ live, workload, name }: PodContext, wayBack: Sentence, removal?: Step): Remedy {
  if (!copiesOthers(live, workload, name)) return manualRemedy(wayBack);
  const deletion = claimDeletion(live, workload, name);
  const replacement: Step = {
    first: `${wayBack}. If that volume is lost for good${removal ? `, ${removal.first}` : ''}:`,
    commands: removal ? [...deletion.slice(0, -1), ...removal.commands!] : deletion,
    cost: `deletes the data of ${name}, which then copies the other servers`,
  };
  return { steps: [replacement, ...regrowSteps(live, workload, name)], changes: 'cause' };
}

/** Gives a pod a volume in another place. For a server that is not known to copy its data, the old volume is kept. */
export function moveVolume(context: PodContext, place: Place): Step[] {
  const { live, workload, name, claims } = context;
  const isKnownToCopy = copiesOthers(live, workload, name);
  const isShown =
    volumesOfPod(context).length === claims.length && ownClaimsOf(workload, name).length === claims.length;
  if (!isKnownToCopy && (isServerSet(workload) || workload.operator !== undefined || !isShown))
    return [
      { words: `replace the volume of ${name} as its server's manual says, once the other pods have all its data` },
    ];
  const kept = isKnownToCopy ? [] : volumesOfPod(context).flatMap((volume) => retainSteps(objectName(volume), volume));
  const deletion: Step = {
    ...(!isKnownToCopy && {
      first: `make sure that the other pods have all data of ${name}, and that an empty ${name} copies them`,
    }),
    commands: claimDeletion(live, workload, name),
    cost: isKnownToCopy
      ? `deletes the data of ${name}, which copies the other servers to a volume in another ${place}`
      : `${name} gets an empty volume in another ${place}; its old PersistentVolume stays`,
  };
  return [...kept, deletion, ...regrowSteps(live, workload, name)];
}
