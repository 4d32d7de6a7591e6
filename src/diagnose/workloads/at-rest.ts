/** States of a whole workload, of any kind, that no pod explains. */
import { kubectl } from '../../advice/kubectl';
import type { Step } from '../../advice/step';
import { plural } from '../../base/format';
import type { JsonObject } from '../../manifest/objects';
import { list, number, numberIf, object, text, texts } from '../../manifest/values';
import { inWords, looking, writerOf } from '../causes/advice';
import type { Cause } from '../causes/cause';
import { PATIENCE, latestIn } from '../live/clock';
import { eventsAbout, eventsOfNamespace } from '../live/events';
import { annotationsOf, isTerminating, metadataOf, nameOf, seconds, specOf, statusOf } from '../live/metadata';
import type { LiveObjects } from '../live/objects';
import { isApplied } from '../live/objects';
import { durationText } from '../live/time';
import type { Workload } from '../live/workload';
import { targetOf } from '../live/workload';
import type { Evidence, Findings } from '../report';

/** The latest time in the workload, its pods and their events. */
function lastSignOfLife(live: LiveObjects, workload: Workload): number {
  const { namespace, pods, object: whole = {} } = workload;
  const about = [workload, ...pods.map((pod) => ({ kind: 'Pod', name: nameOf(pod), namespace }))];
  return [latestIn([whole, ...pods]), ...about.map((each) => eventsAbout(live, each)[0]?.last ?? 0)].reduce(
    (latest, time) => Math.max(latest, time),
  );
}

/** A workload that can go on by itself does so only if it has shown a sign of life lately. */
export function moving(live: LiveObjects, workload: Workload, found: Omit<Findings, 'state'>, cause?: Cause): Findings {
  const { why = [] } = found;
  const steps = [cause?.look ?? [], cause?.remedy?.steps ?? []].flat();
  const known = { ...found, evidence: cause?.evidence ?? [], steps };
  const last = lastSignOfLife(live, workload);
  const expected = Math.max(last + number(specOf(workload.object ?? {}), 'minReadySeconds'), cause?.movesUntil ?? 0);
  if (live.applied.length > 0 || live.atMost - expected < PATIENCE) return { ...known, state: 'MOVES' };
  const isOldFile = live.now - expected < PATIENCE;
  const silence =
    isOldFile || last === 0
      ? 'the input does not show when it was taken, so this may have lasted for long: pipe in a new one'
      : `nothing has happened for ${durationText(live.now - last)}, and no object gives a reason`;
  return { ...known, state: 'UNDECIDED', why: [...(isOldFile ? [] : why), silence] };
}

/** A controller reports a new spec within a second. */
export function unobserved(live: LiveObjects, workload: Workload): Findings | undefined {
  const { object: whole = {}, kind, name } = workload;
  const [generation, observed] = [
    number(metadataOf(whole), 'generation'),
    number(statusOf(whole), 'observedGeneration'),
  ];
  const isRecent = live.now - lastSignOfLife(live, workload) < PATIENCE / 5 && live.atMost === live.now;
  if (kind === 'Job' || observed >= generation || isRecent || isApplied(live, kind, name)) return undefined;
  return {
    state: 'STUCK',
    what: 'waits for its controller, which has not seen the newest spec',
    why: ['that takes a second, so unless the spec has only just changed, kube-controller-manager is down or fails'],
    evidence: [
      {
        object: `${kind} ${name}`,
        reason: 'status',
        message: `generation ${generation}, observedGeneration ${observed}`,
      },
    ],
    steps: [
      looking(kubectl({ namespace: 'kube-system' }, ['get', 'leases,pods'])),
      { words: 'a kube-controller-manager that runs: see its log, or ask the provider of the cluster' },
    ],
  };
}

/** A workload that is being deleted creates no pods. */
export function beingDeleted(
  live: LiveObjects,
  { object: whole = {}, kind, name, pods }: Workload,
): Findings | undefined {
  if (!isTerminating(whole)) return undefined;
  const finalizers = texts(metadataOf(whole), 'finalizers').join(', ');
  if (live.now - seconds(metadataOf(whole), 'deletionTimestamp') < PATIENCE) {
    return { state: 'MOVES', what: 'is being deleted' };
  }
  return {
    state: 'STUCK',
    what: `is being deleted, and waits for ${pods.length > 0 ? 'its pods and ' : ''}the finalizer ${finalizers}`,
    evidence: [{ object: `${kind} ${name}`, reason: 'metadata.finalizers', message: finalizers }],
    steps: [{ words: `the controller that removes ${finalizers}: see its log` }],
  };
}

interface Scaler {
  readonly who: string;
  readonly evidence: readonly Evidence[];
  /** Absent if `kubectl scale` lasts. */
  readonly instead?: string;
}

export function scaledToZero(live: LiveObjects, workload: Workload): Findings | undefined {
  if (numberIf(specOf(workload.object ?? {}), 'replicas') !== 0) return undefined;
  const scaler = scalerOf(live, workload);
  const had = formerReplicas(live, workload);
  const scale: Step = {
    first: 'make sure that nobody stopped it on purpose, such as for a restore',
    commands: [kubectl(workload, ['scale', targetOf(workload), `--replicas=${had ?? 1}`])],
    cost: had === undefined ? 'starts one pod' : 'starts as many pods as it has claims for',
  };
  const instead = scaler?.instead ?? (workload.operator && inWords(workload, 'more replicas'));
  return {
    state: 'HELD',
    what: `is scaled to 0${scaler === undefined ? ': its spec asks for no pods' : ` by ${scaler.who}`}`,
    why: scaler?.instead === undefined ? writerOf(workload) : [],
    evidence: scaler?.evidence ?? [],
    steps: [
      instead === undefined && !workload.isSketch ? scale : { words: instead ?? 'more replicas, if that is not meant' },
    ],
  };
}

/** Claims outlive their pods. */
function formerReplicas(live: LiveObjects, { object: whole = {}, name, namespace }: Workload): number | undefined {
  const [template] = list(specOf(whole), 'volumeClaimTemplates');
  const start = number(object(specOf(whole), 'ordinals'), 'start');
  let count = 0;
  while (template && live.find('PersistentVolumeClaim', `${nameOf(template)}-${name}-${start + count}`, namespace)) {
    count++;
  }
  return count === 0 ? undefined : count;
}

const KEDA_PAUSE = 'autoscaling.keda.sh/paused-replicas';
const KEDA_WAKES =
  'KEDA starts it when a trigger is active; for a pod at all times, set minReplicaCount: 1 in the ScaledObject';

function scalerOf(live: LiveObjects, workload: Workload): Scaler | undefined {
  const { kind, name, namespace, object: whole = {} } = workload;
  const scales = ({ raw, namespace: own }: { raw: JsonObject; namespace: string }): boolean => {
    const target = object(specOf(raw), 'scaleTargetRef');
    return own === namespace && target.name === name && (text(target, 'kind') || 'Deployment') === kind;
  };
  const scaled = live.custom.find((each) => each.kind === 'ScaledObject' && scales(each));
  const autoscaler = live.ofKind('HorizontalPodAutoscaler', namespace).find(scales);
  const paused = [scaled?.raw, autoscaler?.raw, whole].some(
    (each) => annotationsOf(each ?? {})[KEDA_PAUSE] !== undefined,
  );
  const event = eventsOfNamespace(live, namespace).find(
    ({ reason, message }) => reason === 'KEDAScaleTargetDeactivated' && message.includes(` ${namespace}/${name} `),
  );
  const managers = list(metadataOf(whole), 'managedFields')
    .filter(({ subresource }) => subresource === 'scale')
    .map((each) => text(each, 'manager'));
  const marks = Object.keys({ ...annotationsOf(whole), ...object(metadataOf(whole), 'labels') });
  if (
    scaled ||
    event ||
    autoscaler?.name.startsWith('keda-hpa-') ||
    [...managers, ...marks].some((each) => /\bkeda\b/.test(each))
  ) {
    const which = scaled?.name ?? event?.about.name ?? autoscaler?.name.replace('keda-hpa-', '');
    return {
      who: `KEDA${which === undefined ? '' : ` (ScaledObject ${which})`}${paused ? ', which is paused' : ''}`,
      evidence:
        event === undefined ? [] : [{ object: `ScaledObject ${which}`, reason: event.reason, message: event.message }],
      instead: paused ? `remove the annotation ${KEDA_PAUSE} from the ScaledObject` : KEDA_WAKES,
    };
  }
  const downscaler = marks.find((mark) => mark.startsWith('downscaler/'));
  if (downscaler !== undefined) {
    const evidence = [{ object: `${kind} ${name}`, reason: 'metadata.annotations', message: downscaler }];
    return {
      who: 'the schedule of kube-downscaler',
      evidence,
      instead: 'the annotation downscaler/exclude: "true", or another schedule',
    };
  }
  if (autoscaler === undefined) return managers.length === 0 ? undefined : { who: managers[0], evidence: [] };
  return specOf(autoscaler.raw).minReplicas === 0
    ? { who: `its autoscaler ${autoscaler.name}`, evidence: [], instead: `minReplicas: 1 in ${autoscaler.name}` }
    : { who: `somebody, which turns its autoscaler ${autoscaler.name} off`, evidence: [] };
}

export const sameWith = (others: number): string[] =>
  others > 0 ? [`it is the same with ${plural(others, 'more pod')}`] : [];

/** Causes that objects beside the workload can remove in ways that no object shows. */
const OPAQUE = ['crash', 'probe', 'init', 'webhook'];

/** The state of a workload that waits for a pod with this cause. */
export function stateBy(
  live: LiveObjects,
  workload: Workload,
  cause: Cause | undefined,
): Pick<Findings, 'state' | 'why'> {
  const isOpaque = cause !== undefined && OPAQUE.includes(cause.id);
  if (isOpaque && live.applied.some(({ kind, name }) => kind !== workload.kind || name !== workload.name)) {
    return { state: 'UNDECIDED', why: ['the other new objects may repair that; only the cluster can show it'] };
  }
  return { state: cause?.isUndecided ? 'UNDECIDED' : 'STUCK', why: [] };
}
