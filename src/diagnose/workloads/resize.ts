/** Why a bound PVC has less than it asks for. The states are those of kubernetes-csi/external-resizer. */
import { minorOf, profileOf } from '../../admission/profile';
import { kubectl, patched } from '../../advice/kubectl';
import type { Step } from '../../advice/step';
import { typed } from '../../manifest/api/typed';
import { classNameOf, requestedSize } from '../../manifest/claims';
import type { Sentence } from '../../manifest/diagnostic';
import type { WrittenObject } from '../../manifest/objects';
import { bytesIn } from '../../manifest/quantity';
import { eventsAbout } from '../live/events';
import { listsAll } from '../live/listing';
import { isTerminating } from '../live/metadata';
import { isApplied, type LiveObjects } from '../live/objects';
import { commonStatus, conditionOf } from '../live/status';
import { grantedSize } from '../live/storage';
import { durationText, secondsIn } from '../live/time';

export interface VolumeFault {
  /** The id of a refusal, or a few words. */
  readonly cause: string;
  readonly why: Sentence;
  readonly steps: readonly Step[];
  /** Present if the PVC may still get on by itself. */
  readonly isUndecided?: true;
}

/** Seconds. The alert waits as long. */
const LONGEST_RESIZE = 900;
const RESIZE_ERRORS = ['ControllerResizeError', 'NodeResizeError'];
/** Before Kubernetes 1.31, the second name. */
const INFEASIBLE = ['ControllerResizeInfeasible', 'ControllerResizeFailed'];
const GIB = 2 ** 30;

export const waitsForMount = ({ raw }: WrittenObject): boolean =>
  conditionOf(raw, 'FileSystemResizePending')?.status === 'True';

/** Undefined if it has its size, is getting it, or only waits for its next mount. */
export function notGranted(live: LiveObjects, claim: WrittenObject): VolumeFault | undefined {
  const { raw, name } = claim;
  const [has, wanted] = [grantedSize(raw), requestedSize(raw)];
  if (has === wanted || isTerminating(raw) || isApplied(live, claim.kind, name)) return undefined;
  const sizes = `${name} has ${has} and asks for ${wanted}`;
  const error = commonStatus(raw).conditions?.find(
    ({ type = '', status }) => RESIZE_ERRORS.includes(type) && status === 'True',
  );
  const events = eventsAbout(live, claim, raw);
  const message = error?.message ?? events.find(({ reason }) => reason === 'VolumeResizeFailed')?.message;
  const said = message === undefined ? '' : `. Its driver says: ${message}`;
  if (isRefused(claim)) {
    const why = `${sizes}, and the storage refuses that size${said}`;
    return { cause: 'the storage refuses its size', why, steps: lowerRequest(live, claim) };
  }
  if (error === undefined && waitsForMount(claim)) return undefined;

  const resizing = conditionOf(raw, 'Resizing');
  const asked = events.find(({ reason }) => reason === 'ExternalExpanding');
  const waited = live.now - (secondsIn(resizing?.lastTransitionTime) || (asked?.last ?? NaN));
  const isYoung = error === undefined && waited <= LONGEST_RESIZE;
  if (isYoung && message === undefined) return undefined;
  const cause = 'the storage does not follow';
  const describe = [kubectl(claim, ['describe', 'pvc', name])];
  const since = Number.isFinite(waited) ? ` for ${durationText(waited)}` : '';
  if ((error ?? resizing ?? message) !== undefined) {
    const first =
      'Kubernetes tries again by itself. Raise the quota at your cloud, or wait if it limits how often a volume changes';
    const why = `${sizes}${since && `, and has waited${since}`}${said}`;
    return { cause, why, steps: [{ first, commands: describe }], ...(isYoung && { isUndecided: true }) };
  }
  const { provisioner } = typed(live.find('StorageClass', classNameOf(raw) ?? ''), 'StorageClass');
  const first = `make sure that the driver ${provisioner || 'of its StorageClass'} can expand volumes, and that its controller runs a resizer (csi-resizer)`;
  // Events last an hour, so a request without one is older, unless the input has no events.
  const isUndated = asked === undefined && live.ofKind('Event').length === 0 && !listsAll(live, 'Event');
  return {
    cause,
    why: `${sizes}, and no resizer has taken the request${since}`,
    steps: [{ first, commands: describe }],
    ...(isUndated && { isUndecided: true }),
  };
}

/** The status stays until the resizer has tried a lower request. */
function isRefused({ raw }: WrittenObject): boolean {
  const { allocatedResourceStatuses, allocatedResources } = typed(raw, 'PersistentVolumeClaim').status ?? {};
  const tried = allocatedResources?.storage ?? requestedSize(raw);
  return (
    INFEASIBLE.includes(allocatedResourceStatuses?.storage ?? '') && bytesIn(tried) === bytesIn(requestedSize(raw))
  );
}

/** Half of the refused step in whole GiB, as in grow-volumes.sh. A request has to stay above the capacity. */
function lowerRequest({ kubernetes }: LiveObjects, claim: WrittenObject): Step[] {
  const [has, wanted] = [grantedSize(claim.raw), requestedSize(claim.raw)].map(bytesIn);
  const half = Math.floor((has + wanted) / 2 / GIB);
  if (half * GIB <= has || !profileOf(minorOf(kubernetes.version)).claimsShrinkToCapacity)
    return [{ words: `lift the limit of the storage, or move the data of ${claim.name} to another StorageClass` }];
  const spec = { resources: { requests: { storage: `${half}Gi` } } };
  return [
    {
      commands: [patched(claim, 'pvc', claim.name, { spec })],
      cost: 'half of that step is a guess: any size above the present one is allowed. If the manifests have the refused size, correct them too',
    },
  ];
}
