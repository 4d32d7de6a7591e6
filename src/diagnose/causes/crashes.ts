/** Containers that crash again and again. */
import { logStep } from './advice';
import type { CauseRule, ExistingPod } from './cause';
import { firstAnswer, isLate } from './cause';
import { EXPLANATIONS, FULL_VOLUME, terminationMessage } from './crash-reasons';
import { outOfMemory } from './out-of-memory';
import { hasReadyTwin, killedByProbe, lastProbeKill } from './probes';
import { unknownCrash } from './unknown-crash';
import { PATIENCE } from '../live/clock';
import { isOwnWorkload } from '../live/own-pods';
import type { LiveContainer } from '../live/pod';
import { liveContainers, podPhase, runsAlike } from '../live/pod';
import { readinessChangedAt } from '../live/status';
import { secondsIn } from '../live/time';
import { FATAL_LINES, WRONG_SETTING } from '../messages/server-logs';
import { isTrouble } from '../messages/trouble';
import type { Evidence } from '../report';

/** Between two crashes a container runs for a while, so its last end counts for longer than the longest back-off. */
function isCrashing(context: ExistingPod, container: LiveContainer): boolean {
  const { reason, ended, restarts, isReady, isOver } = container;
  if (reason === 'CrashLoopBackOff') return true;
  if (ended === undefined || isReady) return false;
  if (isOver && podPhase(context.pod) === 'Failed') return ended.exitCode !== 0 && ended.reason !== 'Completed';
  if (isOver && ended.exitCode !== 0 && isOwnWorkload(context.workload) && failsAgain(container)) return true;
  const isLongUnready = isLate(context, readinessChangedAt(context.pod) || Infinity);
  // A table does not show since when a pod is not ready.
  const isOnceEnough = ended.reason === 'OOMKilled' || isLongUnready || (isOver && context.workload.isSketch);
  const isRepeated = restarts >= (isOnceEnough ? 1 : 2);
  // A paste may have no date for the end, but its events have an age.
  const endedAt = [secondsIn(ended.finishedAt), lastProbeKill(context, container)?.last ?? NaN];
  return isRepeated && (isOver || endedAt.some((time) => !isLate(context, time, 2 * PATIENCE)));
}

/** For our own containers, whose first failure can show that a restart does not help. */
const failsAgain = (container: LiveContainer): boolean =>
  container.isInit ||
  FULL_VOLUME.test(terminationMessage(container)) ||
  WRONG_SETTING.test(terminationMessage(container));

/** The kubelet copies up to 80 lines of the log. */
function excerptOf(message: string): string {
  const lines = message.trim().split('\n');
  const patterns = [FULL_VOLUME, WRONG_SETTING, ...FATAL_LINES.map(({ pattern }) => pattern)];
  const known = lines.filter((line) => patterns.some((pattern) => pattern.test(line)));
  const telling = [known, lines.filter(isTrouble)].find((some) => some.length > 0) ?? lines;
  const shown = lines.length > MAX_QUOTED_LINES ? telling.slice(-MAX_QUOTED_LINES) : lines;
  return shown.join(' ').replace(/\s+/g, ' ');
}

const MAX_QUOTED_LINES = 4;

export const crashes: CauseRule = (context) => {
  const { pod, name, workload } = context;
  // A set replaces its failed pods by itself.
  if (workload.kind === 'StatefulSet' && podPhase(pod) === 'Failed' && !workload.isSketch) return undefined;
  const crashing = liveContainers(pod).filter((each) => isCrashing(context, each));
  const container = crashing.find(({ ended }) => ended?.reason === 'OOMKilled') ?? crashing[0];
  if (container === undefined) return undefined;
  const { ended, restarts, reason, message } = container;
  const exit = ended?.exitCode === undefined ? [] : [`exit code ${ended?.exitCode ?? 0}`];
  const end = [...exit, ...(restarts > 1 ? [`${restarts} restarts`] : [])].join(', ');
  const evidence: Evidence[] = [
    ended === undefined
      ? { object: `Pod ${name}`, reason, message }
      : {
          object: `Pod ${name}`,
          reason: ended?.reason ?? '',
          message: [end, excerptOf(terminationMessage(container))].filter((part) => part !== '').join(': '),
        },
  ];
  const known = { id: 'crash', stage: 'start', evidence } as const;
  if (ended?.reason === 'OOMKilled') return { ...known, ...outOfMemory(context, container) };
  const killed = killedByProbe(context, container);
  if (killed !== undefined) return { ...killed, evidence: [...killed.evidence, ...evidence] };
  const explained = firstAnswer(EXPLANATIONS, context, container);
  return {
    ...known,
    look: logStep(context, container, !container.isOver),
    // A template of `--then` is meant as the repair, and the deletion of a crashing pod costs nothing.
    persistsIn: (template) =>
      hasReadyTwin(context) && workload.observedTemplate === undefined && runsAlike(container, template),
    ...(explained ?? unknownCrash(context, container)),
  };
};
