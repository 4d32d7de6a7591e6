/** Managed clusters give up an upgrade if one node takes too long: EKS after 15 minutes, and AKS after 30 minutes. */
import { assumed, type Finder, unknown } from './fact';
import type { Container } from '../../manifest/api/types';
import { allContainers } from '../../manifest/workloads';
import { serverPods } from '../../subject/pod-groups';

const MINUTES = 15;
const SECONDS = MINUTES * 60;

/** Karpenter replaces no node while a pod has one of these annotations. */
const KEEPING = ['karpenter.sh/do-not-disrupt', 'karpenter.sh/do-not-evict'];

/** A command can take all of the grace period, unless it only sleeps. */
function secondsOfHook({ lifecycle }: Container): number {
  const { sleep, exec, httpGet } = lifecycle?.preStop ?? {};
  if (exec === undefined) return httpGet ? Infinity : (sleep?.seconds ?? 0);
  return Number(/^(?:\S{0,20}sh -c )?\S{0,20}sleep (\d+)s?$/.exec((exec.command ?? []).join(' '))?.[1] ?? Infinity);
}

const secondsUntilProbed = ({ startupProbe, readinessProbe }: Container): number =>
  Math.max(startupProbe?.initialDelaySeconds ?? 0, readinessProbe?.initialDelaySeconds ?? 0);

export const deadline: Finder = ({ subject }) => {
  const { annotations, spec, written } = serverPods(subject);
  const keeping = KEEPING.find((key) => (annotations[key] ?? 'false') !== 'false');
  if (keeping !== undefined)
    return [
      unknown(`the annotation ${keeping} keeps Karpenter from replacing the nodes`, 'remove that annotation', [
        written,
      ]),
    ];
  const containers = allContainers(spec);
  const stop = Math.min(spec.terminationGracePeriodSeconds ?? 0, Math.max(...containers.map(secondsOfHook)));
  const seconds = stop + Math.max(...containers.map(secondsUntilProbed));
  // The order guard lets a drain wait for an update, also if these files do not show its policies.
  const mayWait = subject.guards.order !== 'off' && !subject.problem.minReady && subject.replicas > 1;
  const update = mayWait ? ', and so do all pods together if an update is under way' : '';
  if (seconds <= SECONDS) return [assumed(`each pod stops and is ready again within ${MINUTES} minutes${update}`)];
  return [
    unknown(
      `preStop and the first probe can take ${seconds} seconds, and a managed cluster may wait only ${MINUTES} minutes for a node`,
      `keep terminationGracePeriodSeconds and initialDelaySeconds below ${SECONDS} together`,
      [written],
    ),
  ];
};
