import { engineOf } from '../images';
import type { Subject } from '../subject';

const hasEngineWith = ({ manifest }: Subject, fact: 'oneWriter' | 'failsOver'): boolean =>
  manifest.object.spec.template.spec.containers.some((container) => engineOf(container)?.[fact] !== undefined);

/** Whether a change gives the choice of the primary to the servers of a database, or takes it from them. */
export function failoverChange(old: Subject, wanted: Subject): 'added' | 'removed' | undefined {
  const hasOneWriter = [old, wanted].every((set) => set.claims.length > 0 && hasEngineWith(set, 'oneWriter'));
  const [before, after] = [old, wanted].map(hasFailover);
  if (!hasOneWriter || old.replicas === 0 || before === after) return undefined;
  return after ? 'added' : 'removed';
}

export const hasFailover = (set: Subject): boolean => hasEngineWith(set, 'failsOver');
