/** PVCs with `maxStorage` that do not grow. Their pods stay ready, so only the PVCs show it. */
import { kubectl } from '../../advice/kubectl';
import type { Step } from '../../advice/step';
import { REFUSAL_ANNOTATION } from '../../manifest/annotations';
import { typed } from '../../manifest/api/typed';
import { classNameOf, requestedSize } from '../../manifest/claims';
import type { Sentence } from '../../manifest/diagnostic';
import { unique } from '../../manifest/grouped';
import { GROWTH_CHECKED_ANNOTATION, GROWTH_CONTAINER, GROWTH_REPORT_PERIOD } from '../../manifest/growth';
import type { JsonObject } from '../../manifest/json';
import { annotationOf, objectName } from '../../manifest/metadata';
import { bytesIn } from '../../manifest/quantity';
import { findRefusal } from '../../refusals';
import { readRefusal } from '../../refusals/read';
import { claimOfPod, growingVolumes } from '../../subject/growth';
import { refusalSteps } from '../causes/advice';
import { PATIENCE } from '../live/clock';
import type { LiveObjects } from '../live/objects';
import { liveContainers } from '../live/pod';
import { commonStatus, conditionOf } from '../live/status';
import { durationText, secondsIn } from '../live/time';
import type { Workload } from '../live/workload';
import type { Findings } from '../report';

interface Fault {
  /** The id of a refusal, or a few words. */
  readonly cause: string;
  readonly why: Sentence;
  readonly steps: readonly Step[];
}

/** Seconds. The alert waits as long. */
const LONGEST_RESIZE = 900;
const RESIZE_ERRORS = ['ControllerResizeError', 'NodeResizeError'];

function refused(claim: JsonObject, { namespace }: Workload): Fault | undefined {
  const refusal = readRefusal(annotationOf(claim, REFUSAL_ANNOTATION) ?? '');
  return refusal && { cause: refusal.id, why: refusal.problem, steps: refusalSteps(refusal, namespace) };
}

/** sets/held.ts has the volumes that wait for their next mount. */
function notGranted(claim: JsonObject, live: LiveObjects, workload: Workload): Fault | undefined {
  const capacity = typed(claim, 'PersistentVolumeClaim').status?.capacity?.storage;
  if (capacity === undefined || bytesIn(capacity) >= bytesIn(requestedSize(claim))) return undefined;
  const error = commonStatus(claim).conditions?.find(
    ({ type = '', status }) => RESIZE_ERRORS.includes(type) && status === 'True',
  );
  const waited = live.now - secondsIn(conditionOf(claim, 'Resizing')?.lastTransitionTime);
  if (error === undefined && !(waited > LONGEST_RESIZE)) return undefined;
  const state = error ? `its driver says: ${error.message}` : `has waited for ${durationText(waited)}`;
  const first =
    'Kubernetes tries again by itself. Raise the quota at your cloud, or wait if it limits how often a volume changes';
  return {
    cause: 'the storage does not follow',
    why: `${objectName(claim)} has ${capacity} and asks for ${requestedSize(claim)}, and ${state}`,
    steps: [{ first, commands: [kubectl(workload, ['describe', 'pvc', objectName(claim)])] }],
  };
}

/** A sidecar without rights, or without a way to the API server, cannot write a refusal. */
function silent(claim: JsonObject, pod: JsonObject, live: LiveObjects, workload: Workload): Fault | undefined {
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
function fixedClass(claim: JsonObject, live: LiveObjects, { namespace }: Workload): Fault | undefined {
  const storageClass = live.find('StorageClass', classNameOf(claim) ?? '');
  if (storageClass === undefined || typed(storageClass, 'StorageClass').allowVolumeExpansion) return undefined;
  const refusal = findRefusal('growth-class')!;
  const why = refusal.problem.replace('$claim', objectName(claim));
  return { cause: refusal.id, why, steps: refusalSteps(refusal, namespace) };
}

export function withFailedGrowth(live: LiveObjects, workload: Workload, found: Findings): Findings {
  const faults = workload.pods.flatMap((pod) =>
    growingVolumes(pod).flatMap((volume) => {
      const claim = live.find('PersistentVolumeClaim', claimOfPod(volume, objectName(pod)), workload.namespace);
      if (claim === undefined) return [];
      return (
        silent(claim, pod, live, workload) ??
        refused(claim, workload) ??
        notGranted(claim, live, workload) ??
        fixedClass(claim, live, workload) ??
        []
      );
    }),
  );
  if (faults.length === 0) return found;
  const [{ cause, steps }] = faults;
  return {
    ...found,
    ...(found.state === 'SETTLED' && {
      state: 'STUCK',
      what: `has all pods ready, but a volume cannot grow (${cause})`,
    }),
    why: [...(found.why ?? []), ...unique(faults.map(({ why }) => why))],
    steps: [...steps, ...(found.steps ?? [])],
    proof: found.proof && { states: found.proof.states, everyOrder: found.proof.everyOrder },
  };
}
