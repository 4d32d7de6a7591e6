/** Pods that a StatefulSet had, and that OrderedReady does not create again behind a stuck pod. */
import { objectName } from '../../manifest/metadata';
import { setSpec } from '../../manifest/workloads';
import { ordinalIn } from '../live/metadata';
import type { LiveObjects } from '../live/objects';
import { isReady } from '../live/pod';
import { setStatus } from '../live/status';
import type { Workload } from '../live/workload';
import type { Findings } from '../report';

export function withMissingPods(_: LiveObjects, { object: set, kind, pods }: Workload, found: Findings): Findings {
  if (kind !== 'StatefulSet' || set === undefined || found.state !== 'STUCK') return found;
  const { podManagementPolicy, replicas = 1, ordinals } = setSpec(set);
  if (podManagementPolicy === 'Parallel' || pods.length < (setStatus(set).replicas ?? 0)) return found;
  const ordinalsOf = (some: Workload['pods']): number[] => some.flatMap((pod) => ordinalIn(objectName(pod)) ?? []);
  const present = new Set(ordinalsOf(pods));
  const stuck = Math.min(...ordinalsOf(pods.filter((pod) => !isReady(pod))));
  // Without a pod above the stuck pod, this may be a first start, in which nobody misses the later pods.
  if (![...present].some((ordinal) => ordinal > stuck)) return found;
  let missing = stuck;
  while (present.has(missing)) missing++;
  if (missing >= (ordinals?.start ?? 0) + replicas) return found;
  const name = objectName(set);
  const why = `${name}-${missing} is missing too: under OrderedReady, it is not created until ${name}-${stuck} is ready`;
  return { ...found, why: [...(found.why ?? []), why] };
}
