import { failsOn } from '../../manifest/diagnostic';
import type { Diagnostic, FailOn } from '../../manifest/diagnostic';
import { ADMITTED, NOT_RENDERED, REMOVED_API } from '../../manifest/findings';
import { type Cell, type SetReport, isExcused, isOpen } from '../report';
import { RECOVERY_POINT } from './deployed-volumes';

export const failsRun = (cell: Cell, failOn: FailOn): boolean =>
  cell.verdict === 'INVALID' ||
  (cell.verdict === 'REFUTED' && cell.accepted === undefined && !isExcused(cell) && failsOn(failOn, cell.diagnostic));

/**
 * The exit code of `prove`: 2 for unreadable input, otherwise 1 if something is refuted or the API server rejects it,
 * otherwise 3 if a question is open, otherwise 0. Limits that every set of a kind has do not count as refuted, because
 * the author cannot correct them. Sets that nothing applies do not count either.
 */
export function exitCodeOf(diagnostics: readonly Diagnostic[], all: readonly SetReport[], failOn: FailOn): number {
  const sets = all.filter(({ aside }) => aside === undefined);
  const unreadable = diagnostics.some(
    ({ rule, severity }) => severity === 'error' && ![ADMITTED, REMOVED_API, RECOVERY_POINT].includes(rule),
  );
  if (unreadable) return 2;
  const isRefuted = (cell: Cell) => failsRun(cell, failOn);
  const isFound = (diagnostic: Diagnostic) => failsOn(failOn, diagnostic);
  if (diagnostics.some(isFound) || sets.some((set) => set.diagnostics.some(isFound) || set.cells.some(isRefuted))) {
    return 1;
  }
  // Nothing is proved without a guarantee that applies to the set, if a chart could not be rendered, or if the
  // recovery point of a Deployment is undecided.
  const isPartial = diagnostics.some(({ rule }) => rule === NOT_RENDERED || rule === RECOVERY_POINT);
  const isUndecided = ({ cells, onlyHygiene }: SetReport) => (cells.length === 0 && !onlyHygiene) || cells.some(isOpen);
  return isPartial || sets.some(isUndecided) ? 3 : 0;
}
