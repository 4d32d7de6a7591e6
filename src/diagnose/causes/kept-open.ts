/** The pod of a Job in which one container has finished, and others still run. A pod ends only with its last container. */
import { inWords, logStep, manualRemedy } from './advice';
import { type Cause, type CauseRule, isLate } from './cause';
import { findContainer, type LiveContainer, liveContainers, podPhase } from '../live/pod';
import { durationText, secondsIn } from '../live/time';

/** Proxies and agents that never end by themselves, by the names of their containers and images. */
const SIDECARS =
  /proxy|sidecar|envoy|daprd|vault-agent|fluent|filebeat|promtail|exporter|opentelemetry|otel|jaeger-agent/;

/** Seconds for which a second container may be doing its own part of the work, such as an upload. */
const LONGEST_WORK = 3 * 3600;

export const keptOpen: CauseRule = (context): Cause | undefined => {
  const { live, workload, pod } = context;
  if (workload.kind !== 'Job' || podPhase(pod) !== 'Running') return undefined;
  const containers = liveContainers(pod).filter(({ isInit, spec }) => !isInit && spec.restartPolicy !== 'Always');
  const finished = containers.filter(({ isOver, ended }) => isOver && ended?.exitCode === 0);
  const running = containers.filter(({ runsSince }) => runsSince !== undefined);
  if (finished.length === 0 || running.length === 0) return undefined;

  const since = Math.max(...finished.map(({ ended }) => secondsIn(ended?.finishedAt)));
  const [done, names] = [finished, running].map((all) => all.map(({ name }) => name).join(', '));
  const ago = Number.isFinite(since) ? ` ${durationText(live.now - since)} ago` : '';
  const known = {
    id: 'kept-open',
    stage: 'stop',
    evidence: [],
    why: `${done} finished${ago}, without an error`,
  } as const;
  const isInjected = ({ name }: LiveContainer): boolean =>
    workload.template !== undefined && findContainer(workload.template, name) === undefined;
  const areSidecars = running.every((each) => isInjected(each) || SIDECARS.test(`${each.name} ${each.image}`));
  const working = { ...known, which: `whose container ${names} still runs` };
  if (!isLate(context, since, areSidecars ? undefined : LONGEST_WORK)) return { ...working, movesUntil: live.now };

  const native = running.some(isInjected)
    ? `let the webhook that injects ${names} write a native sidecar (an init container with restartPolicy: Always), or none`
    : `move ${names} to initContainers with restartPolicy: Always, so that it stops after ${done} (Kubernetes 1.29)`;
  if (areSidecars)
    return {
      ...known,
      which: `whose sidecar ${names} keeps the Job open`,
      remedy: manualRemedy(inWords(workload, native)),
    };
  return {
    ...working,
    isUndecided: true,
    look: logStep(context, running[0]),
    remedy: manualRemedy(inWords(workload, `if it has no work of its own, ${native}`)),
  };
};
