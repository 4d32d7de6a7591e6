/** Workloads without replicas: who has scaled them down, and how to start them again. */
import { kubectl } from '../../advice/kubectl';
import type { Step } from '../../advice/step';
import { typed } from '../../manifest/api/typed';
import type { JsonObject } from '../../manifest/json';
import { annotationsOf, labelsOf, metadataOf, objectName } from '../../manifest/metadata';
import { claimTemplates, setSpec } from '../../manifest/workloads';
import { inWords, revertWarnings } from '../causes/advice';
import { eventsOfNamespace } from '../live/events';
import type { LiveObjects } from '../live/objects';
import { targetOf, type Workload } from '../live/workload';
import type { Evidence, Findings } from '../report';

interface Scaler {
  readonly who: string;
  readonly evidence: readonly Evidence[];
  /** Absent if `kubectl scale` lasts. */
  readonly instead?: string;
}

export function scaledToZero(live: LiveObjects, workload: Workload): Findings | undefined {
  if (setSpec(workload.object).replicas !== 0) return undefined;
  const scaler = scalerOf(live, workload);
  const had = formerReplicas(live, workload);
  const scale: Step = {
    first: 'make sure that nobody stopped it on purpose, such as for a restore',
    commands: [kubectl(workload, ['scale', targetOf(workload), `--replicas=${had ?? 1}`])],
    cost: had === undefined ? 'starts one pod' : 'starts as many pods as it has PVCs for',
  };
  const instead = scaler?.instead ?? (workload.operator && inWords(workload, 'more replicas'));
  return {
    state: 'HELD',
    what: `is scaled to 0${scaler === undefined ? ': its spec asks for no pods' : ` by ${scaler.who}`}`,
    why: scaler?.instead === undefined ? revertWarnings(workload) : [],
    evidence: scaler?.evidence ?? [],
    steps: [
      instead === undefined && !workload.isSketch ? scale : { words: instead ?? 'more replicas, if that is not meant' },
    ],
  };
}

/** Claims outlive their pods. */
function formerReplicas(live: LiveObjects, { object = {}, name, namespace }: Workload): number | undefined {
  const [template] = claimTemplates(object);
  const start = setSpec(object).ordinals?.start ?? 0;
  let count = 0;
  while (
    template &&
    live.find('PersistentVolumeClaim', `${objectName(template)}-${name}-${start + count}`, namespace)
  ) {
    count++;
  }
  return count === 0 ? undefined : count;
}

const KEDA_PAUSE = 'autoscaling.keda.sh/paused-replicas';

const KEDA_WAKES =
  'KEDA starts it when a trigger is active; for a pod at all times, set minReplicaCount: 1 in the ScaledObject';

function scalerOf(live: LiveObjects, workload: Workload): Scaler | undefined {
  const { kind, name, namespace, object = {} } = workload;
  const scales = ({ raw, namespace: own }: { raw: JsonObject; namespace: string }): boolean => {
    const target = typed(raw, 'HorizontalPodAutoscaler').spec?.scaleTargetRef;
    return own === namespace && target?.name === name && (target.kind || 'Deployment') === kind;
  };
  const scaled = live.custom.find((each) => each.kind === 'ScaledObject' && scales(each));
  const autoscaler = live.ofKind('HorizontalPodAutoscaler', namespace).find(scales);
  const paused = [scaled?.raw, autoscaler?.raw, object].some((each) => annotationsOf(each)[KEDA_PAUSE] !== undefined);
  const event = eventsOfNamespace(live, namespace).find(
    ({ reason, message }) => reason === 'KEDAScaleTargetDeactivated' && message.includes(` ${namespace}/${name} `),
  );
  const managers = (metadataOf(object).managedFields ?? [])
    .filter(({ subresource }) => subresource === 'scale')
    .map((entry) => entry.manager ?? '');
  const marks = Object.keys({ ...annotationsOf(object), ...labelsOf(object) });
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
  return typed(autoscaler.raw, 'HorizontalPodAutoscaler').spec?.minReplicas === 0
    ? { who: `its autoscaler ${autoscaler.name}`, evidence: [], instead: `minReplicas: 1 in ${autoscaler.name}` }
    : { who: `somebody, which turns its autoscaler ${autoscaler.name} off`, evidence: [] };
}
