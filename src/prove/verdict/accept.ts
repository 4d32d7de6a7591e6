import { ACCEPT_ANNOTATION } from '../../manifest/annotations';
import type { Diagnostic, FailOn, Location, Severity } from '../../manifest/diagnostic';
import { isNamed } from '../../manifest/named';
import type { Pods } from '../../subject/pods';
import type { Accepted, Cell } from '../report';
import { linear } from '../../manifest/linear';

/** A finding that is accepted outside of the manifests. */
export interface Acceptance {
  readonly rule: string;
  /** `db` or `prod/db`. @default - every set */
  readonly set?: string;
  readonly reason: string;
  readonly where: Location;
}

/** The acceptances and severities of a run, besides the annotations of the sets. */
export interface Judgement {
  readonly failOn?: FailOn;
  readonly accept?: readonly Acceptance[];
  /** Severities by rule, which replace the severities of its findings. */
  readonly severities?: { readonly [rule: string]: Severity };
}

/** The accepted rules of a set with their reasons, and notes on unreadable lines of the annotation. */
export function acceptedBy(
  subject: Pods,
  acceptances: readonly Acceptance[],
): {
  readonly reasons: ReadonlyMap<string, Accepted>;
  readonly notes: readonly string[];
} {
  const reasons = new Map(
    acceptances
      .filter(({ set }) => isNamed(subject, set))
      .map(({ rule, reason, where }): [string, Accepted] => [rule, { accepted: reason, acceptedAt: where }]),
  );
  const notes: string[] = [];
  for (const line of (subject.manifest.object.metadata.annotations?.[ACCEPT_ANNOTATION] ?? '')
    .split('\n')
    .map((text) => text.trim())
    .filter((text) => text !== '')) {
    const match = linear(/^([a-z-]+\/[a-z-]+):\s*(.+)$/).exec(line);
    if (match) reasons.set(match[1], { accepted: match[2] });
    else notes.push(`the annotation ${ACCEPT_ANNOTATION} has a line that is not "<rule>: <reason>": ${line}`);
  }
  return { reasons, notes };
}

type Severities = Judgement['severities'] & object;

/** A finding with the severity that the user gives its rule. */
export function judged(found: Diagnostic, severities: Severities): Diagnostic {
  if (!Object.hasOwn(severities, found.rule)) return found;
  const { avoidable, ...rest } = found;
  return { ...rest, severity: severities[found.rule] };
}

/** The same for a refuted guarantee. Limits that every StatefulSet has keep their severity. */
export function judgedCell(cell: Cell, severities: Severities): Cell {
  if (cell.verdict !== 'REFUTED' || cell.everySet || !Object.hasOwn(severities, cell.guarantee)) return cell;
  return { ...cell, severity: severities[cell.guarantee], diagnostic: judged(cell.diagnostic, severities) };
}

/** An acceptance as a phrase: `storage/kept of db`. */
export const acceptanceText = ({ rule, set }: Pick<Acceptance, 'rule' | 'set'>): string =>
  `${rule}${set === undefined ? '' : ` of ${set}`}`;

/**
 * Warns of acceptances that no set needs: they would hide the next finding of their rule.
 *
 * @param refused sets that the API server rejects: they were not examined, so no acceptance of theirs is reported
 */
export function unusedAcceptances(
  accept: readonly Acceptance[] = [],
  needed: readonly Acceptance[],
  refused: readonly { readonly namespace: string; readonly name: string }[],
): Diagnostic[] {
  return accept
    .filter((acceptance) => !needed.includes(acceptance) && !refused.some((set) => isNamed(set, acceptance.set)))
    .map(unusedAcceptance);
}

export const unusedAcceptance = (each: Pick<Acceptance, 'rule' | 'set' | 'where'>): Diagnostic => ({
  rule: 'settings/accept',
  severity: 'warning',
  message: `there is nothing to accept for ${acceptanceText(each)}`,
  reason: 'it would accept whatever is found next',
  advice: 'delete it',
  where: each.where,
});
