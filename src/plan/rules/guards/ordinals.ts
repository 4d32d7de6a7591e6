/** The order guard compares ordinals with the counts of the status, and those include the pods outside of the new range. */
import type { Hazard, Versions } from './hazard';
import { kubectl } from '../../../advice/kubectl';
import { command, recipe } from '../../recipes/steps';
import { detail } from '../details';

export function movedOrdinals({ before, after }: Versions): Hazard | undefined {
  if (before.start === after.start || before.replicas === 0) return undefined;
  const { name } = after;
  const [oldEnd, newEnd] = [before, after].map(({ start, replicas }) => start + replicas);
  const below = Math.min(after.start - before.start, before.replicas);
  const surplus = Math.min(oldEnd - newEnd, before.replicas);
  // The highest pod passes only if no ordinal below it is unused or outside of the range. From 1.38 on, a gap is allowed.
  const hasGap = before.start > newEnd && !(after.parallel && after.problem.scalesDownFirst);
  const waits = surplus > 0 && after.replicas > 0 && (below > 0 || hasGap);
  const atOnce = below > 1 ? `: the ${below} pods below ${name}-${after.start} can stop at once` : '';
  const instead = detail(
    'instead',
    'move the first ordinal by one in each merge, and change replicas in another merge',
  );
  if (!waits)
    return {
      fails: false,
      details: [detail('guard', `the order guard does not cover a change of the first ordinal${atOnce}`), instead],
    };
  const pods = Array.from({ length: surplus }, (_, index) => `${name}-${oldEnd - 1 - index}`);
  return {
    fails: true,
    details: [
      detail('stuck', `the order guard keeps the old pods from ${pods[0]} down, so the change never ends${atOnce}`),
      instead,
      recipe('or', [
        { words: 'after the merge, when the new pods are ready, delete the surplus pods yourself:' },
        ...pods.map((pod) => command(kubectl(after, ['delete', 'pod', pod, '--ignore-not-found']))),
      ]),
    ],
  };
}
