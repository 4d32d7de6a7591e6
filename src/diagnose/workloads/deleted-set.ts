/** Pods that have outlived their StatefulSet, as after `kubectl delete --cascade=orphan`. All of them can be ready. */
import { listsSets } from '../live/listing';
import { isTerminating, ownersOf } from '../live/metadata';
import type { LiveObjects } from '../live/objects';
import type { Workload } from '../live/workload';
import type { Findings } from '../report';
import { inFront } from './in-front';

export function withDeletedSet(live: LiveObjects, workload: Workload, found: Findings): Findings {
  const { kind, name, object, pods, isSketch } = workload;
  if (kind !== 'StatefulSet' || object !== undefined || isSketch || !listsSets(live)) return found;
  // OpenKruise has a kind of the same name, which the input does not list.
  const isForeign = pods.flatMap(ownersOf).some(({ apiVersion }) => apiVersion !== 'apps/v1');
  if (isForeign || pods.every(isTerminating)) return found;
  return inFront(live, workload, found, {
    what: 'has pods, but its StatefulSet is gone',
    why: ['nothing replaces a pod that ends, and its stated guarantees and guards are not checked'],
    steps: [{ words: `apply the StatefulSet ${name} again. It adopts the pods that are left, and their PVCs` }],
  });
}
