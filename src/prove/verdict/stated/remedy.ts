/** Searches for the fewest changes with which a refuted guarantee is proved, and no other guarantee is lost. */
import { changesFor, type ManifestChange, updatesSeveral } from './changes';
import { decideStated, isProved, isRefuted, type StatedRun } from './decide';
import { type Stated, statedText } from '../../../manifest/stated';
import type { Subject } from '../../../subject';
import { SCENARIOS } from '../../question/scenarios';

const MOST_CHANGES = 4;
/** A report should not wait long for its advice. */
const MOST_STATES = 200_000;

export const STARTS: Stated = { id: 'stated/starts-from-nothing' };

function* combinations(changes: readonly ManifestChange[], size: number): Generator<ManifestChange[]> {
  if (size === 0) return yield [];
  for (const [at, first] of changes.entries()) {
    const later = changes.slice(at + 1).filter(({ field }) => field !== first.field);
    for (const rest of combinations(later, size - 1)) yield [first, ...rest];
  }
}

/**
 * Undefined if each change leaves the guarantee refuted.
 *
 * @param others the other stated guarantees
 */
export function remedyFor(
  refuted: Stated,
  others: readonly Stated[],
  subject: Subject,
  { query, explorations }: StatedRun,
): string | undefined {
  const scenarios = SCENARIOS.map(({ name }) => name);
  const run = { explorations, query: { ...query, scenarios, maxStates: Math.min(query.maxStates, MOST_STATES) } };
  const kept = [STARTS, ...others].filter((each) => !isRefuted(decideStated(each, subject, run)));
  let obstacle: string | undefined;
  for (let size = 1; size <= MOST_CHANGES; size++) {
    for (const changes of combinations(changesFor(refuted, subject), size)) {
      const changed = changes.reduce((each, { apply }) => apply(each), subject);
      if (changed.problem.orderGuard && updatesSeveral(changed.problem)) continue;
      const answer = decideStated(refuted, changed, run);
      if (isRefuted(answer)) continue;
      const text = changes.map((change) => change.text).join(', and ');
      const lost = kept.find((each) => isRefuted(decideStated(each, changed, run)));
      if (lost === undefined && isProved(answer)) return `${text}. With that, it is proved`;
      if (lost === undefined) return 'no change could be proved to help, because the changed StatefulSet is undecided';
      const fields = changes.map(({ field }) => field).join(' and ');
      obstacle ??= `no change that was tried helps: a change of ${fields} would break "${statedText(lost)}". State less`;
    }
  }
  return obstacle ?? withoutScaleDown(refuted, subject, run);
}

/** No field helps where the order guard lets a scale-down pass. */
function withoutScaleDown(refuted: Stated, subject: Subject, run: StatedRun): string | undefined {
  const during = refuted.during?.filter((operation) => operation !== 'scale-down') ?? [];
  const less = { ...refuted, during };
  if (!subject.problem.orderGuardYields || during.length === 0 || !isProved(decideStated(less, subject, run)))
    return undefined;
  return (
    'from Kubernetes 1.38 on, the order guard lets a scale-down pass while a pod is down.' +
    ` Scale down only while all pods are ready, and state "${statedText(less)}". With that, it is proved`
  );
}
