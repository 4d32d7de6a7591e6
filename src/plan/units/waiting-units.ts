import type { UnitVersion } from './unit';
import type { ObjectPlan } from '../report';
import { detail } from '../rules/details';

/** A Kustomization that names a missing object gets only a warning, because the cluster can have it from elsewhere. */
export function waitingUnits({ waiting = [] }: UnitVersion): ObjectPlan[] {
  return waiting.map(({ field, missing, ...object }) => {
    const details = [
      detail('may wait', `${field} names ${missing}, which the repository does not have`),
      detail('effect', 'Flux applies nothing of this Kustomization until the cluster has that object'),
      detail('instead', 'correct the name or the namespace, or remove the entry'),
    ];
    const consequences = [{ rule: 'stuck', headline: 'WARNING', fails: false, details } as const];
    return { ...object, outcome: 'unchanged', errors: [], changes: [], consequences };
  });
}
