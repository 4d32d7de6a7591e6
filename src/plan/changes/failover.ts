import { engineOf } from '../../images';
import type { Subject } from '../../subject';
import type { Pods } from '../../subject/pods';

const hasEngineWith = ({ manifest }: Pods, fact: 'oneWriter' | 'failsOver'): boolean =>
  manifest.object.spec.template.spec.containers.some((container) => engineOf(container)?.[fact] !== undefined);

/** Whether a change gives the choice of the primary to the servers of a database, or takes it from them. */
export function failoverChange(before: Subject, after: Subject): 'added' | 'removed' | undefined {
  const hasOneWriter = [before, after].every((set) => set.claims.length > 0 && hasEngineWith(set, 'oneWriter'));
  if (!hasOneWriter || before.replicas === 0 || hasFailover(before) === hasFailover(after)) return undefined;
  return hasFailover(after) ? 'added' : 'removed';
}

export const hasFailover = (set: Pods): boolean => hasEngineWith(set, 'failsOver');
