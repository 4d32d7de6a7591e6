/** PVCs that do not grow, by `maxStorage` or to their request. Their pods stay ready, so only the PVCs show it. */
import { notGranted, type VolumeFault, waitsForMount } from './resize';
import { kubectl } from '../../advice/kubectl';
import { REFUSAL_ANNOTATION } from '../../manifest/annotations';
import { typed } from '../../manifest/api/typed';
import { classNameOf, requestedSize } from '../../manifest/claims';
import { unique } from '../../manifest/grouped';
import { GROWTH_CHECKED_ANNOTATION, GROWTH_CONTAINER, GROWTH_REPORT_PERIOD } from '../../manifest/growth';
import type { JsonObject } from '../../manifest/json';
import { annotationOf, objectName } from '../../manifest/metadata';
import type { WrittenObject } from '../../manifest/objects';
import { perObject } from '../../manifest/per-object';
import { claimNames, podSpec } from '../../manifest/workloads';
import { findRefusal } from '../../refusals';
import { readRefusal } from '../../refusals/read';
import { claimOfPod, growingVolumes } from '../../subject/growth';
import { refusalSteps, namesText } from '../causes/advice';
import { PATIENCE } from '../live/clock';
import type { LiveObjects } from '../live/objects';
import { liveContainers, hasEnded } from '../live/pod';
import { conditionOf } from '../live/status';
import { grantedSize } from '../live/storage';
import { secondsIn } from '../live/time';
import type { Workload } from '../live/workload';
import { type Findings, TROUBLED } from '../report';

function refused(claim: JsonObject, { namespace }: Workload): VolumeFault | undefined {
  const refusal = readRefusal(annotationOf(claim, REFUSAL_ANNOTATION) ?? '');
  return refusal && { cause: refusal.id, why: refusal.problem, steps: refusalSteps(refusal, namespace) };
}

/** A sidecar without rights, or without a way to the API server, cannot write a refusal. */
function silent(claim: JsonObject, pod: JsonObject, live: LiveObjects, workload: Workload): VolumeFault | undefined {
  const { runsSince = NaN } = liveContainers(pod).find(({ name }) => name === GROWTH_CONTAINER) ?? {};
  const checkedAt = secondsIn(annotationOf(claim, GROWTH_CHECKED_ANNOTATION));
  // It reports at its start, and then in each period.
  const dueAt = checkedAt >= runsSince ? checkedAt + GROWTH_REPORT_PERIOD : runsSince;
  if (!(live.now > dueAt + PATIENCE)) return undefined;
  const first = 'read why, and give the pod back its Role or its way to the API server';
  return {
    cause: 'its sidecar is silent',
    why: `the sidecar of ${objectName(pod)} has not reported on ${objectName(claim)} in time`,
    steps: [{ first, commands: [kubectl(workload, ['logs', objectName(pod), '-c', GROWTH_CONTAINER])] }],
  };
}

/** The sidecar reports this too, but only with its next dry run. */
function fixedClass(claim: JsonObject, live: LiveObjects, { namespace }: Workload): VolumeFault | undefined {
  const storageClass = live.find('StorageClass', classNameOf(claim) ?? '');
  if (storageClass === undefined || typed(storageClass, 'StorageClass').allowVolumeExpansion) return undefined;
  const refusal = findRefusal('growth-class')!;
  const why = refusal.problem.replace('$claim', objectName(claim));
  return { cause: refusal.id, why, steps: refusalSteps(refusal, namespace) };
}

/** The PVCs that the pods mount, or the PVC that stands for itself. */
function claimsOf(live: LiveObjects, { kind, name, namespace, pods }: Workload): WrittenObject[] {
  const names = kind === 'PersistentVolumeClaim' ? [name] : unique(pods.flatMap(mountedClaims));
  return names.flatMap((each) => claimsByKey(live).get(`${namespace} ${each}`) ?? []);
}

const claimsByKey = perObject((live: LiveObjects) =>
  Map.groupBy(live.ofKind('PersistentVolumeClaim'), ({ namespace, name }) => `${namespace} ${name}`),
);

const mountedClaims = (pod: JsonObject): string[] => (hasEnded(pod) ? [] : claimNames(podSpec(pod)));

/** The PVCs that do not get their size, and that no workload would name. */
export function idleClaimsInTrouble(live: LiveObjects): WrittenObject[] {
  const mounted = new Set(
    live.ofKind('Pod').flatMap(({ raw, namespace }) => mountedClaims(raw).map((name) => `${namespace} ${name}`)),
  );
  return live
    .ofKind('PersistentVolumeClaim')
    .filter((claim) => !mounted.has(`${claim.namespace} ${claim.name}`) && notGranted(live, claim) !== undefined);
}

export function withFailedGrowth(live: LiveObjects, workload: Workload, found: Findings): Findings {
  const tenders = new Map(
    workload.pods.flatMap((pod) => growingVolumes(pod).map((volume) => [claimOfPod(volume, objectName(pod)), pod])),
  );
  const faults = claimsOf(live, workload).flatMap((claim) => {
    const pod = tenders.get(claim.name);
    if (pod === undefined) return notGranted(live, claim) ?? [];
    return (
      silent(claim.raw, pod, live, workload) ??
      refused(claim.raw, workload) ??
      notGranted(live, claim) ??
      fixedClass(claim.raw, live, workload) ??
      []
    );
  });
  if (faults.length === 0) return found;
  const [{ cause, isUndecided }] = faults.sort((a, b) => Number(a.isUndecided ?? 0) - Number(b.isUndecided ?? 0));
  const isFirst = !TROUBLED.includes(found.state);
  const isSettled = found.state === 'SETTLED';
  const what = isSettled && workload.pods.length > 0 ? 'has all pods ready, but a volume' : 'has a volume that';
  // One command is enough to look, but each PVC needs its own patch.
  const steps = faults.flatMap((fault, at) => fault.steps.filter(({ cost }) => at === 0 || cost !== undefined));
  return {
    ...found,
    ...(isFirst && {
      state: isUndecided ? 'UNDECIDED' : 'STUCK',
      what: `${what} cannot grow (${cause})`,
    }),
    why: [
      ...(isFirst && !isSettled ? [`it also ${found.what}`] : []),
      ...(found.why ?? []),
      ...unique(faults.map(({ why }) => why)),
    ],
    steps: [...steps, ...(found.steps ?? [])],
    proof: found.proof && { states: found.proof.states, everyOrder: found.proof.everyOrder },
  };
}

/** Some drivers grow a file system only when they mount it. For a StatefulSet at rest, sets/held.ts has the steps. */
export function withPendingMounts(live: LiveObjects, workload: Workload, found: Findings): Findings {
  const isNamed = found.evidence?.some(({ reason }) => reason === 'FileSystemResizePending');
  const isDue = (claim: WrittenObject): boolean =>
    waitsForMount(claim) &&
    !(live.now - secondsIn(conditionOf(claim.raw, 'FileSystemResizePending')?.lastTransitionTime) < PATIENCE);
  const due = claimsOf(live, workload).filter(isDue);
  const pods = workload.pods.filter((pod) => due.some(({ name }) => mountedClaims(pod).includes(name))).map(objectName);
  if (isNamed || pods.length === 0 || !['SETTLED', 'HELD'].includes(found.state)) return found;
  const what = `waits for a restart of ${namesText(pods)} to grow the file system`;
  const why = due.map(({ name, raw }) => `${name} has ${grantedSize(raw)} and asks for ${requestedSize(raw)}`);
  if (found.state === 'HELD') return { ...found, why: [...(found.why ?? []), `it also ${what}`, ...why] };
  const steps = [{ words: `restart ${namesText(pods)}, one at a time, when the service can do without that pod` }];
  return { ...found, state: 'HELD', what, why: [...(found.why ?? []), ...why], steps };
}
