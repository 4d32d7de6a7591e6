/** A workload that nothing blocks moves only if the input shows progress. Neither youth nor a warning does. */
import { lastSignOfLife } from './at-rest';
import { kubectl } from '../../advice/kubectl';
import type { Step } from '../../advice/step';
import { objectName } from '../../manifest/metadata';
import { setSpec } from '../../manifest/workloads';
import { causeOf, contextOf } from '../causes';
import { logStep, readOnlyStep } from '../causes/advice';
import { type Cause, type ExistingPod, quoted } from '../causes/cause';
import { PATIENCE, RECENT } from '../live/clock';
import { createdAt } from '../live/metadata';
import type { LiveObjects } from '../live/objects';
import { hasEnded, isReady, liveContainers, podState, startOf } from '../live/pod';
import { secondsIn } from '../live/time';
import type { Workload } from '../live/workload';
import type { Findings } from '../report';

const STEP_EVENTS = ['Scheduled', 'SuccessfulAttachVolume', 'Pulled', 'Created', 'Started'];

/** @param cause the cause of the pod that the findings name */
export function moving(live: LiveObjects, workload: Workload, found: Omit<Findings, 'state'>, cause?: Cause): Findings {
  const { why = [] } = found;
  const steps = [cause?.look ?? [], cause?.remedy?.steps ?? []].flat();
  const known: Findings = { ...found, state: 'MOVES', evidence: cause?.evidence ?? [], steps };
  // After `--then`, the state is a prediction.
  if (live.applied.length > 0) return known;
  if (cause?.isUndecided) return { ...known, state: 'UNDECIDED' };

  const awaited = workload.pods.filter((pod) => !isReady(pod) && !hasEnded(pod));
  const stalled = awaited.map((pod) => ({ ...contextOf(live, workload, objectName(pod), pod), pod })).find(isStalled);
  if (stalled !== undefined) return withStalledPod(known, stalled);

  const last = lastSignOfLife(live, workload);
  const expected = Math.max(last + (setSpec(workload.object).minReadySeconds ?? 0), cause?.movesUntil ?? 0);
  if (awaited.length === 0 && live.now - expected >= RECENT) {
    const silence = 'the input shows no recent progress, and no object gives a reason';
    return { ...known, state: 'UNDECIDED', why: [...why, silence] };
  }
  if (live.atMost - Math.max(expected, live.now) < PATIENCE) return known;
  const undated = 'the input does not show when it was taken, so this may have lasted for long: pipe in a new one';
  return { ...known, state: 'UNDECIDED', why: [undated] };
}

function isStalled(context: ExistingPod): boolean {
  const { movesUntil = 0, isUndecided = false } = causeOf(context) ?? {};
  return isUndecided || context.live.now - Math.max(lastStep(context), movesUntil) >= RECENT;
}

/** When the pod last came closer to being ready, or 0. A restart only repeats steps. */
function lastStep({ pod, events }: ExistingPod): number {
  const times = [createdAt(pod), startOf(pod)];
  const containers = liveContainers(pod);
  for (const { restarts, runsSince = NaN, spec, isInit, ended } of containers) {
    if (restarts === 0) times.push(runsSince + (spec.readinessProbe?.initialDelaySeconds ?? 0));
    if (isInit && ended?.exitCode === 0) times.push(secondsIn(ended.finishedAt));
  }
  if (containers.every(({ restarts }) => restarts === 0)) {
    times.push(events.find(({ reason }) => STEP_EVENTS.includes(reason))?.last ?? 0);
  }
  return Math.max(0, ...times.filter(Number.isFinite));
}

function withStalledPod(found: Findings, context: ExistingPod): Findings {
  const { why = [], evidence = [], steps = [], described = [] } = found;
  const { name, pod, events } = context;
  const warning = events.find(({ isWarning }) => isWarning);
  const isQuoted = evidence.some(({ object }) => object === `Pod ${name}`);
  return {
    ...found,
    state: 'UNDECIDED',
    why: [...why, `${name} is in the state ${podState(pod)}, and the input shows no recent progress`],
    evidence: warning === undefined || isQuoted ? evidence : [...evidence, quoted(warning)],
    steps: steps.length > 0 ? steps : [lookAt(context)],
    described: [...described, name],
  };
}

function lookAt(context: ExistingPod): Step {
  const running = liveContainers(context.pod).find((each) => each.runsSince !== undefined && !each.isReady);
  if (running !== undefined) return logStep(context, running);
  return readOnlyStep(kubectl(context.workload, ['describe', 'pod', context.name]));
}
