/** Adds the unhealthy pods, claims and nodes of a workload that its diagnosis has left out. Its state stays. */
import type { OtherOutputs } from './disagreement';
import { statusProblem } from './unexplained';
import type { JsonObject } from '../../manifest/json';
import { objectName } from '../../manifest/metadata';
import { claimNames, claimTemplates, podSpec } from '../../manifest/workloads';
import { causeOf, contextOf } from '../causes';
import { namesText } from '../causes/advice';
import { eventsAbout, objectKey } from '../live/events';
import { isMemberName, isTerminating } from '../live/metadata';
import type { LiveObjects } from '../live/objects';
import { hasEnded, isReady, nodeNameOf, podPhase, podState } from '../live/pod';
import { commonStatus } from '../live/status';
import type { Workload } from '../live/workload';
import { type Evidence, type Findings, TROUBLED } from '../report';
import { describeOthers, type OtherPod } from '../workloads/other-pods';

interface ObjectState extends Omit<Evidence, 'object'> {
  readonly name: string;
}

const isUnhealthy = (pod: JsonObject): boolean =>
  pod.status !== undefined && !isReady(pod) && podPhase(pod) !== 'Succeeded';

export function withUnmentioned(
  live: LiveObjects,
  workload: Workload,
  found: Findings,
  outputs: OtherOutputs,
): Findings {
  // After `--then`, the statuses are those from before the change.
  if (live.applied.length > 0) return found;
  const { why = [], evidence = [] } = found;
  const described = new Set(found.described);
  const others: OtherPod[] = [];
  const states: ObjectState[] = [];
  for (const pod of workload.pods.filter(isUnhealthy)) {
    const name = objectName(pod);
    const isLeftOut = !described.has(name);
    const cause = isLeftOut && !hasEnded(pod) ? causeOf(contextOf(live, workload, name, pod)) : undefined;
    if (cause !== undefined) others.push({ name, which: cause.which });
    // A row has little but its state, and a cause may be only a guess from that.
    const needsState = workload.isSketch || (isLeftOut && cause === undefined);
    if (needsState) states.push({ name, reason: podState(pod), message: '' });
  }

  const isQuoted = (kind: string, name: string): boolean => evidence.some(({ object }) => object === `${kind} ${name}`);
  const added = (kind: string, all: readonly ObjectState[]): Evidence[] =>
    merged(
      kind,
      all.filter(({ name }) => !isQuoted(kind, name)),
    );
  const more = [...added('Pod', states), ...merged('Pod', otherStates(workload, outputs))];
  if (found.state !== 'SETTLED') more.push(...added('PersistentVolumeClaim', claimStates(live, workload)));
  // Beside any other state, such a node is quoted as not explained.
  if (TROUBLED.includes(found.state)) more.push(...added('Node', nodeStates(live, workload)));
  return { ...found, why: [...why, ...describeOthers(others)], evidence: [...evidence, ...more] };
}

/** One line for all objects in the same state, with the message of the first. */
function merged(kind: string, states: readonly ObjectState[]): Evidence[] {
  const groups = Map.groupBy(states, ({ reason }) => reason);
  return [...groups.values()].map((same) => {
    const [{ reason, message }] = same;
    const [first, ...others] = new Set(same.map(({ name }) => name));
    const also = others.length === 0 ? '' : `also ${namesText(others)}`;
    return { object: `${kind} ${first}`, reason, message: [message, also].filter((part) => part !== '').join('; ') };
  });
}

function otherStates({ pods, namespace }: Workload, outputs: OtherOutputs): ObjectState[] {
  return pods.flatMap((pod) => {
    const name = objectName(pod);
    const repeats = outputs.get(objectKey({ kind: 'Pod', name, namespace })) ?? [];
    const states = repeats
      .map(({ second }) => second.raw)
      .filter(isUnhealthy)
      .map(podState);
    const differing = states.filter((state) => isReady(pod) || state !== podState(pod));
    return differing.map((reason) => ({ name, reason, message: 'in another part of the input' }));
  });
}

function claimStates(live: LiveObjects, workload: Workload): ObjectState[] {
  const mounted = new Set(workload.pods.flatMap((pod) => claimNames(podSpec(pod))));
  const prefixes = claimTemplates(workload.object ?? {}).map((template) => `${objectName(template)}-${workload.name}`);
  return live.ofKind('PersistentVolumeClaim', workload.namespace).flatMap((claim) => {
    const { name, raw } = claim;
    if (!mounted.has(name) && !prefixes.some((prefix) => isMemberName(prefix, name))) return [];
    const reason = isTerminating(raw) ? 'Terminating' : commonStatus(raw).phase;
    if (reason === undefined || reason === 'Bound') return [];
    return { name, reason, message: eventsAbout(live, claim, raw)[0]?.message ?? '' };
  });
}

/** A pod without a node may wait for any, and a table may not show the node. */
function nodeStates(live: LiveObjects, { pods }: Workload): ObjectState[] {
  const used = new Set(pods.map(nodeNameOf));
  return live.ofKind('Node').flatMap(({ name, raw }) => {
    const problem = used.has(name) || used.has('') ? statusProblem(raw) : undefined;
    return problem === undefined ? [] : { name, ...problem };
  });
}
