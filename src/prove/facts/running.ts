/** The pods that stay ready when one node or zone stops, in the placement of a running cluster. */
import { against, type Finding, read, unknown } from './fact';
import { inProse, plural } from '../../base/format';
import type { Place } from '../../environment/outages/ground';
import type { Subject } from '../../subject';
import { type PlacedPod, podsByPlace } from '../../subject/running';

const MOST_NAMED = 4;

const areText = (pods: readonly PlacedPod[]): string =>
  pods.length > MOST_NAMED
    ? `${pods.length} pods are`
    : `${inProse(pods.map(({ name }) => name))} ${pods.length === 1 ? 'is' : 'are'}`;

/** @param voters present if a majority of the first so many pods has to stay */
export function afterLossNow(
  { pods: needed, voters, because }: { readonly pods: number; readonly voters?: number; readonly because?: string },
  place: Place,
  ready: readonly PlacedPod[],
  { name, start, replicas }: Pick<Subject, 'name' | 'start' | 'replicas'>,
): Finding {
  const sources = ['the running pods'];
  const votes = (pod: PlacedPod): boolean => Number(pod.name.slice(name.length + 1)) - start < voters!;
  function lackOf(left: readonly PlacedPod[]): string | undefined {
    if (left.length === 0 && needed > 0) return 'no pod would be ready';
    if (left.length < needed)
      return `only ${plural(left.length, 'pod')} would be ready${because ? `, and ${because}` : ''}`;
    const hasMajority = voters === undefined || 2 * left.filter(votes).length > voters;
    return hasMajority ? undefined : `the ready pods would be no majority of ${voters}`;
  }

  const count = `${ready.length} of ${plural(replicas, 'pod')} ${ready.length === 1 ? 'is' : 'are'} ready`;
  if (ready.length === 0) return against(count, undefined, sources);
  const prefix = ready.length < replicas ? `${count}, and ` : '';
  const unplaced = ready.filter((pod) => pod[place] === undefined);
  // Where the zone is not known, a zone has at least the pods of one node.
  const groups = [...podsByPlace(ready, place).filter(([at]) => at !== ''), ...podsByPlace(unplaced, 'node')];
  for (const [at, pods] of groups) {
    const lack = lackOf(ready.filter((pod) => !pods.includes(pod)));
    const where = `${pods[0].node === at ? 'on' : 'in'} ${at}`;
    if (lack !== undefined)
      return against(`${prefix}${areText(pods)} ${where}. Without ${at}, ${lack}`, undefined, sources);
  }
  if (unplaced.length > 0)
    return unknown(`the input does not show the zone of the node ${unplaced[0].node}`, 'give diagnose the nodes');
  const lost = groups[0][1].length;
  return { ...read(`${count}, and no ${place} has more than ${lost} of them`, sources), figures: { lost } };
}
