/** PVCs that are smaller than their owner thinks: a new one has the size of the template, and a grown one may wait. */
import { patched } from '../../advice/kubectl';
import type { Step } from '../../advice/step';
import { REFUSAL_ANNOTATION } from '../../manifest/annotations';
import { requestedSize, sizeChange } from '../../manifest/claims';
import type { JsonObject } from '../../manifest/json';
import { annotationOf, objectName } from '../../manifest/metadata';
import { bytesIn } from '../../manifest/quantity';
import { claimTemplates } from '../../manifest/workloads';
import { readRefusal } from '../../refusals/read';
import { podDeletion } from '../causes/advice';
import { isTerminating } from '../live/metadata';
import type { LiveObjects } from '../live/objects';
import { isServerSet } from '../live/own-pods';
import { isReady } from '../live/pod';
import { commonStatus, conditionOf } from '../live/status';
import { grantedSize } from '../live/storage';
import type { Workload } from '../live/workload';
import type { Findings } from '../report';

interface PodClaim {
  readonly pod: JsonObject;
  readonly claim: JsonObject;
}

/** The bound PVCs of the pods, for each volumeClaimTemplate. */
const claimsByTemplate = (live: LiveObjects, { object = {}, pods, namespace }: Workload): [JsonObject, PodClaim[]][] =>
  claimTemplates(object).map((template) => [
    template,
    pods.flatMap((pod) => {
      const claim = live.find('PersistentVolumeClaim', `${objectName(template)}-${objectName(pod)}`, namespace);
      return claim && commonStatus(claim).phase === 'Bound' && !isTerminating(claim) ? { pod, claim } : [];
    }),
  ]);

const granted = (claim: JsonObject): number => bytesIn(grantedSize(claim));

/** The servers of our databases have the same data. Other pods may differ on purpose, so they count only while unready. */
export function withSmallClaims(live: LiveObjects, workload: Workload, found: Findings): Findings {
  const small = claimsByTemplate(live, workload).flatMap(([template, all]) => {
    const [largest] = all.map(({ claim }) => claim).sort((a, b) => granted(b) - granted(a));
    return all
      .filter(({ claim }) => sizeChange(template, claim) === 0n && bytesIn(requestedSize(claim)) < granted(largest))
      .filter(({ pod }) => !isReady(pod) || isServerSet(workload))
      .map((each) => ({ ...each, largest }));
  });
  if (small.length === 0) return found;
  const why = small.map(
    ({ claim, largest }) =>
      `${objectName(claim)} has ${requestedSize(claim)} and ${objectName(largest)} has ${grantedSize(largest)}: ` +
      'a new PVC gets the size of the volumeClaimTemplate, which may be too small for a copy of the data',
  );
  const steps = small.map(({ claim, largest }): Step => {
    const spec = { resources: { requests: { storage: grantedSize(largest) } } };
    return { commands: [patched(workload, 'pvc', objectName(claim), { spec })], cost: 'a PVC cannot shrink again' };
  });
  return {
    ...found,
    ...(found.state === 'SETTLED' && { state: 'HELD', what: 'has a PVC that is smaller than its peers' }),
    why: [...why, ...(found.why ?? [])],
    steps: [...steps, ...(found.steps ?? [])],
    proof: found.proof && { states: found.proof.states, everyOrder: found.proof.everyOrder },
  };
}

const FULL = ['volume-full', 'continuous-volume-full'];

/** The refusal of a full volume asks for a larger PVC. Once the PVC has grown, only its file system is left. */
export function withGrownClaims(live: LiveObjects, workload: Workload, found: Findings): Findings {
  const isFull = (pod: JsonObject): boolean =>
    FULL.includes(readRefusal(annotationOf(pod, REFUSAL_ANNOTATION) ?? '')?.id ?? '');
  const grown = claimsByTemplate(live, workload)
    .flatMap(([, all]) => all)
    .find(({ pod, claim }) => isFull(pod) && conditionOf(claim, 'FileSystemResizePending')?.status === 'True');
  if (grown === undefined) return found;
  const [pod, claim] = [objectName(grown.pod), objectName(grown.claim)];
  return {
    ...found,
    why: [...(found.why ?? []), `${claim} has grown already, and its file system follows when ${pod} is replaced`],
    steps: [podDeletion(workload, pod, `${pod} cannot write anyway; then run diagnose again for the other pods`)],
  };
}
