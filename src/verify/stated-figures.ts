/**
 * The guarantees that need no search. Written independently of the prover, from
 * docs/reference/guarantees/outages.md: the verdict has to follow from the figures in the certificate.
 */
import type { CertifiedSet } from './certificate';
import { allowedEvictions } from './stated';
import { type Problem, READY_MAJORITY } from '../cluster/problem';
import type { Stated } from '../manifest/stated';

type Figures = NonNullable<NonNullable<CertifiedSet['direct']>[number]['figures']>;
type Trusted = Pick<Problem, 'budget' | 'budgetAmount' | 'readiness'>;

/** The fullest domain grows as long as the other domains can stay within the skew. */
function fullestDomain({ pods, maxSkew, domains }: NonNullable<Figures['spread']>): number {
  const beyondSkew = Math.max(0, pods - maxSkew);
  return Math.min(pods, maxSkew) + Math.floor(beyondSkew / domains);
}

/** Why the figures do not prove the guarantee, if they do not. */
export function objectionToFigures(
  { id, pods: needed = 1, seconds: allowed = 0 }: Stated,
  { lost = Infinity, spread, seconds = Infinity }: Figures,
  { fields: { replicas, minReplicas, maxReplicas }, quorum }: CertifiedSet,
  trusted: Trusted,
): string | undefined {
  const fewest = Math.min(replicas, minReplicas ?? replicas);
  if (id === 'stated/loses-at-most')
    return seconds === 0 || seconds < allowed ? undefined : 'the newest backup can be too old';
  if (id === 'stated/node-upgrades-finish') {
    const isBlocked = [fewest, replicas, maxReplicas ?? replicas].some(
      (size) => allowedEvictions({ ...trusted, replicas: Math.max(1, size) }) < 1,
    );
    return isBlocked ? 'the PodDisruptionBudget allows no eviction' : undefined;
  }
  if (spread !== undefined && (spread.pods < fewest || fullestDomain(spread) > lost))
    return 'the spread allows more pods in one place';
  const votes = quorum !== undefined && (id === 'stated/survives' || trusted.readiness === READY_MAJORITY);
  if (votes && 2 * lost >= Math.min(quorum, fewest)) return 'no majority is left';
  return fewest - lost < needed ? 'too few pods are left' : undefined;
}
