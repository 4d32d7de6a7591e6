/** A workload is settled only if all that was read agrees: its pods, its own counts, and every output that shows it. */
import { typed } from '../../manifest/api/typed';
import { unique } from '../../manifest/grouped';
import type { JsonObject } from '../../manifest/json';
import { objectName } from '../../manifest/metadata';
import type { WrittenObject } from '../../manifest/objects';
import type { RepeatedObject } from '../../manifest/read';
import { declaredReplicas, podSpec } from '../../manifest/workloads';
import { type Named, objectKey } from '../live/events';
import type { LiveObjects } from '../live/objects';
import { isReady, podState } from '../live/pod';
import type { Workload } from '../live/workload';
import type { Evidence, Findings } from '../report';

/** Further outputs about an object, by the key of the object. Only the first output is diagnosed. */
export type OtherOutputs = ReadonlyMap<string, readonly RepeatedObject[]>;

export function withDisagreement(
  live: LiveObjects,
  workload: Workload,
  found: Findings,
  outputs: OtherOutputs,
): Findings {
  // After `--then`, the counts belong to the old spec.
  if (found.state !== 'SETTLED' || live.applied.length > 0) return found;
  const evidence = [...lowCounts(workload, outputs), ...unreadyPods(workload, outputs)];
  if (evidence.length === 0) return found;
  return {
    ...found,
    state: 'UNDECIDED',
    what: 'has all of its pods ready in one part of the input, and not in another',
    why: ['the outputs are of different times, or its selector does not match these pods, or its controller is down'],
    evidence: evidence.slice(0, 1),
  };
}

/** The states of a row after which a pod begins again. */
const FAILURES = new Map([
  ['OOMKilled', 'run out of memory'],
  ['Evicted', 'been evicted'],
  ['CrashLoopBackOff', 'crashed'],
  ['Error', 'crashed'],
]);

/** The last row of `kubectl get -w` shows a young pod, also if that pod fails again and again. */
export function withEarlierFailures(
  _: LiveObjects,
  workload: Workload,
  found: Findings,
  outputs: OtherOutputs,
): Findings {
  if (found.state !== 'MOVES') return found;
  const why = workload.pods
    .filter((pod) => !isReady(pod))
    .flatMap((pod) => {
      const name = objectName(pod);
      const earlier = outputs.get(objectKey({ kind: 'Pod', name, namespace: workload.namespace })) ?? [];
      const failures = unique(earlier.flatMap(({ second }) => FAILURES.get(podState(second.raw)) ?? []).reverse());
      return failures.length === 0
        ? []
        : `earlier in the input, ${name} has ${failures.join(' and ')}, so it may fail again`;
    });
  return why.length === 0 ? found : { ...found, state: 'UNDECIDED', why };
}

/** Rows after a row are the history that `kubectl get -w` prints, and do not count. */
function otherVersions(object: Named, outputs: OtherOutputs): JsonObject[] {
  const repeats = outputs.get(objectKey(object)) ?? [];
  const isRow = ({ raw }: WrittenObject) => podSpec(raw).containers.length === 0;
  return repeats
    .filter(({ first, second }) => !(isRow(first) && isRow(second)))
    .slice(0, 1)
    .map(({ second }) => second.raw);
}

function lowCounts(workload: Workload, outputs: OtherOutputs): Evidence[] {
  const { kind, name, object } = workload;
  if (object === undefined || !['StatefulSet', 'Deployment'].includes(kind)) return [];
  return [object, ...otherVersions(workload, outputs)].flatMap((version) => {
    const wanted = declaredReplicas(version) ?? 1;
    const { replicas = wanted, readyReplicas = replicas } = typed(version.status, 'DeploymentStatus');
    const ready = Math.min(replicas, readyReplicas);
    if (ready >= wanted) return [];
    return { object: `${kind} ${name}`, reason: 'status', message: `${ready} of ${wanted} pods are ready` };
  });
}

function unreadyPods({ pods, namespace }: Workload, outputs: OtherOutputs): Evidence[] {
  const isUnready = (pod: JsonObject) => pod.status !== undefined && !isReady(pod);
  return pods
    .filter(isReady)
    .map(objectName)
    .filter((name) => otherVersions({ kind: 'Pod', name, namespace }, outputs).some(isUnready))
    .map((name) => ({ object: `Pod ${name}`, reason: 'status', message: 'another output shows it as not ready' }));
}
