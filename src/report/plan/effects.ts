/** Says what a merge does, from the rows of its plan. It never says what does not happen. */
import { WORKLOAD_KINDS } from '../../manifest/workloads';
import { type Affected, affectedBy, type Consequence, type Headline, type Plan } from '../../plan/report';
import { counted } from '../format/layout';

const headed =
  (...headlines: Headline[]) =>
  ({ headline }: Consequence): boolean =>
    headlines.includes(headline);

/** An object is counted under the first that fits one of its consequences. */
const VERBS: readonly (readonly [fits: (consequence: Consequence) => boolean, one: string, several: string])[] = [
  [({ rule }) => rule === 'data-loss' || rule === 'new-volume', 'may lose data', 'may lose data'],
  [({ rule }) => rule === 'stuck', 'may get stuck', 'may get stuck'],
  [({ rule }) => rule === 'rejected', 'may be rejected', 'may be rejected'],
  [headed('REMOVED'), 'is removed', 'are removed'],
  [headed('RENAMED'), 'is renamed', 'are renamed'],
  [headed('ROLLS'), 'restarts', 'restart'],
  [headed('SCALES'), 'is scaled', 'are scaled'],
  [headed('CREATED'), 'is created', 'are created'],
  [() => true, 'changes', 'change'],
];

function nounOf({ kind = 'StatefulSet', internal }: Affected): string {
  if (internal?.isDatabase) return 'database';
  return WORKLOAD_KINDS.includes(kind) ? 'workload' : 'object';
}

/** Such as `1 database restarts, 2 workloads are created`. Undefined if no object that was checked changes. */
export function effectsText(plan: Plan): string | undefined {
  const byVerb = Map.groupBy(affectedBy(plan), ({ consequences }) => VERBS.find(([fits]) => consequences.some(fits)));
  const effects = VERBS.flatMap((verb) => {
    const [, one, several] = verb;
    const byNoun = Map.groupBy(byVerb.get(verb) ?? [], nounOf);
    return [...byNoun].map(([noun, { length }]) => counted(length, `${noun} ${one}`, `${noun}s ${several}`));
  });
  if (effects.length > 0) return effects.join(', ');
  // The API server can store an equal set in other words, which lists no change.
  const sets = plan.sets.filter(
    ({ changes, outcome }) => changes.length > 0 || outcome === 'created' || outcome === 'left',
  );
  const objects = plan.objects.filter(({ outcome, unchecked }) => !unchecked && outcome !== 'unchanged');
  const count = sets.length + objects.length;
  return count === 0 ? undefined : counted(count, 'object changes', 'objects change');
}
