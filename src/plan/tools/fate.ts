/** The fate of an object that is dropped from the manifests, or whose unit is uninstalled. */
import { ACTOR, ownerOf, withReason } from './names';
import type { Removal } from './removal';
import type { Controller } from './row';
import { controllerOf, decide, type Decision } from './table';
import type { Applier } from '../../manifest/applier';
import type { Sentence } from '../../manifest/diagnostic';
import type { JsonObject } from '../../manifest/json';
import { ARGO_OPTIONS, FLUX_MARKS, HELM_KEEP } from '../../manifest/keep-marks';

export interface Deletion {
  readonly isDeleted: true;
  /** Absent if the tool is not known. */
  readonly cause?: Sentence;
  /** Ways to keep the object: for the whole unit first, then for the object alone. */
  readonly advice: readonly Sentence[];
  /** An annotation, as `KEY=VALUE`, that keeps the object if kubectl sets it before the merge. */
  readonly annotate?: string;
}

export interface Stay {
  readonly isDeleted: false;
  readonly because: Sentence;
  /** The case in which it is deleted after all. */
  readonly unless?: Sentence;
  /** Another unit has it after the change. */
  readonly isMoved?: true;
  /** The tool tries to delete it, and the API server refuses because of the marker of this name. */
  readonly protectedBy?: string;
}

export type Fate = Deletion | Stay;

/** If the tool is not known, the marks of these count. */
export const CANDIDATES: readonly Controller[] = ['Argo CD', 'Flux Kustomization', 'Helm'];

type Deciding = Decision<'dropped' | 'uninstalled'>;

const stayBy = ({ tool, reason, unless }: Deciding): Stay => ({
  isDeleted: false,
  because: withReason(`${ACTOR[tool]} does not delete it`, reason),
  unless,
});

/** The rows that keep the object because of its own marks. */
const keepersOf = (event: 'dropped' | 'uninstalled', live: JsonObject): Deciding[] =>
  CANDIDATES.map((tool) => decide(event, tool, { live })!).filter(({ effect }) => effect === 'keeps');

/** Names a mark that the user may rely on, and that has no effect here. */
function ignoredMark({ metadata }: JsonObject): string {
  const live = { metadata };
  const [other] = [...keepersOf('dropped', live), ...keepersOf('uninstalled', live)];
  return other === undefined ? '' : `. The ${other.reason} does not prevent that`;
}

const KEEP_FROM_ANY_TOOL =
  `merge an annotation first: ${ARGO_OPTIONS}: Prune=false for Argo CD, ` +
  `${FLUX_MARKS}/prune: disabled for Flux, ${HELM_KEEP}: keep for Helm`;

/** A mark is taken as a sign of the tool that reads it, so the object is not deleted for certain. */
function fateUnderAnyTool(live: JsonObject): Fate {
  const keepers = keepersOf('dropped', live);
  if (keepers.length === 0) return { isDeleted: true, advice: [KEEP_FROM_ANY_TOOL] };
  const others = CANDIDATES.filter((tool) => !keepers.some((decision) => decision.tool === tool)).map(
    (tool) => ACTOR[tool],
  );
  const because = keepers.map((decision) => stayBy(decision).because).join('; ');
  if (others.length === 0)
    return { isDeleted: false, because, unless: 'kubectl apply --prune ignores such annotations, and would delete it' };
  const unless = `${others.join(' and ')} ${others.length > 1 ? 'do' : 'does'} not read that, and would delete it`;
  return { isDeleted: false, because, unless };
}

/**
 * @param live the version of the object whose marks count
 * @param applier the version whose settings count
 */
export function fateOf(live: JsonObject, applier: Applier | undefined, removal: Removal | undefined): Fate {
  if (applier === undefined) return fateUnderAnyTool(live);
  if (removal?.kind === 'abandonment') return { isDeleted: false, because: removal.because, unless: removal.unless };
  const decision: Deciding = decide(removal ? 'uninstalled' : 'dropped', controllerOf(applier), { live, applier })!;
  if (decision.effect === 'keeps') return stayBy(decision);
  const cause = removal?.cause ?? `${ACTOR[decision.tool]} deletes what ${ownerOf(applier)} no longer has`;
  return {
    isDeleted: true,
    cause: `${cause}${ignoredMark(live)}`,
    advice: [removal?.advice, decision.advice].filter((advice) => advice !== undefined),
    annotate: decision.annotate,
  };
}
