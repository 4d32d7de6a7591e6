/** A guarantee that the user names is proved, or the run fails. */
import type { Judgement } from './accept';
import type { FailOn } from '../../manifest/diagnostic';
import { forAuthor } from '../../subject/construct-words';
import type { Subject } from '../../subject';
import type { RunQuery } from '../question';
import { GUARANTEES } from '../question/guarantees';
import { SCENARIOS } from '../question/scenarios';
import { type Cell, type NotModelledCell, STATIC } from '../report';
import { STATIC_RULES } from '../rules';
import { exceptionOf } from '../caveats/events';

/** A query that names no guarantee has all of them. */
export const areNamed = ({ guarantees }: RunQuery): boolean =>
  guarantees.length < GUARANTEES.length + STATIC_RULES.length;

export const undecidedCell = (guarantee: string, why: string): NotModelledCell => ({
  guarantee,
  scenario: 'all',
  verdict: 'NOT MODELLED',
  claim: why,
  severity: 'error',
  witnesses: [],
});

/** These guarantees are about the pods of the manifest. Other scenarios add pods or take nodes away, and only suggest. */
const isSuggestion = ({ guarantee, scenario }: Cell): boolean =>
  ['placement/schedulable', 'storage/binds'].includes(guarantee) && scenario !== 'placement';

/**
 * Lets a limit of Kubernetes count. The exceptions of a tick stay exceptions, unless their scenario is named too.
 *
 * @param isRequired false if `--fail-on` or the severities of the settings decide what fails
 */
function namedCell(cell: Cell, isRequired: boolean): Cell {
  if (cell.verdict !== 'REFUTED' || cell.accepted !== undefined || exceptionOf(cell) !== undefined) return cell;
  const counted: typeof cell = cell.everySet ? { ...cell, isNamed: true } : cell;
  return isRequired && cell.severity !== 'error'
    ? { ...counted, diagnostic: { ...cell.diagnostic, required: true } }
    : counted;
}

/** The cells of a run that names its guarantees. */
export function namedCells(cells: readonly Cell[], query: RunQuery, { failOn, severities = {} }: Judgement): Cell[] {
  const isAsked = (cell: Cell): boolean => query.scenarios.length < SCENARIOS.length || !isSuggestion(cell);
  const isRequired = ({ guarantee }: Cell): boolean => failOn === undefined && !Object.hasOwn(severities, guarantee);
  return cells.map((cell) => (isAsked(cell) ? namedCell(cell, isRequired(cell)) : cell));
}

/** A cell for each named guarantee that does not apply. With `--fail-on`, they only explain why nothing is proved. */
export function switchedOffCells(
  subject: Subject,
  notPromised: { readonly [guarantee: string]: string },
  found: readonly Cell[],
  failOn: FailOn | undefined,
): Cell[] {
  if (failOn !== undefined && found.length > 0) return [];
  return Object.entries(notPromised)
    .filter(([id]) => !found.some(({ guarantee }) => guarantee === id))
    .map(([id, why]) => switchedOffCell(subject, id, why, failOn === undefined));
}

const ORDERED = 'write podManagementPolicy: OrderedReady, if each pod can become ready without the pods above it';

/** The field that switches each guarantee off, and what to write instead. */
const SWITCHES: { readonly [guarantee: string]: readonly [field: string, advice: string] | undefined } = {
  'order/create': ['podManagementPolicy', ORDERED],
  'order/terminate': ['podManagementPolicy', ORDERED],
  'order/update': ['updateStrategy', 'use the updateStrategy RollingUpdate, without maxUnavailable'],
};

/** @param why the reason for which the guarantee is not promised */
function switchedOffCell(subject: Subject, guarantee: string, why: string, isRequired: boolean): Cell {
  const { name, manifest } = subject;
  const [field, advice] = SWITCHES[guarantee] ?? [];
  if (field === undefined || !isRequired) return undecidedCell(guarantee, `it does not apply, because ${why}`);
  const message = `${guarantee} is switched off for ${name}, because ${why}`;
  return {
    guarantee,
    scenario: STATIC,
    verdict: 'REFUTED',
    claim: `By reading the manifests: no field switches ${guarantee} off.`,
    severity: 'error',
    witnesses: [],
    diagnostic: forAuthor(subject, {
      rule: guarantee,
      severity: 'error',
      message,
      advice,
      where: manifest.at('spec', field),
    }),
  };
}
