import { assurances } from './assurances';
import type { Finding } from './findings';
import { listKeyOf } from './guarantee-list';
import { statedLines } from './stated-list';
import { nameOf, outcomeOf, type SetOutcome, undecidedOf } from './set-text';
import type { FailOn } from '../../manifest/diagnostic';
import type { SetReport } from '../../prove/report';
import { counted, wrap } from '../format/layout';

/** The answer about a set, reported once for all environments that have the same set and the same answer. */
export interface SameSet extends Judged {
  /** The sets of all these environments. */
  readonly members: readonly Judged[];
  /** The environments with exactly this answer. Empty where the input is a single unit with one such set. */
  readonly units: readonly string[];
  /** The environments whose answer differs only in replicas, with the difference. */
  readonly others: readonly { readonly units: readonly string[]; readonly difference: string }[];
}

interface Judged {
  readonly set: SetReport;
  readonly outcome: SetOutcome;
}

/**
 * Merges the reports on sets of the same name, which several overlays, environments or namespaces have. A set is
 * reported again wherever any statement about it differs. Sets that nothing applies are left out.
 */
export function sameSets(sets: readonly SetReport[], failOn: FailOn): SameSet[] {
  const judged = sets
    .filter(({ aside }) => aside === undefined)
    .map((set): Judged => ({ set, outcome: outcomeOf(set, failOn) }));
  // Overlays can also give the set of their base a prefix.
  const names = new Map<string, string>();
  const nameFor = ({ set: { name, unit, where } }: Judged): string => {
    const place = `${where.file}:${where.line}:${where.column}`;
    const known = unit === undefined ? undefined : names.get(place);
    const first = known !== undefined && sharesStem(known, name) ? known : name;
    if (known === undefined) names.set(place, name);
    return first;
  };
  return [...Map.groupBy(judged, nameFor).values()].flatMap(answersOf);
}

/** Whether two names can be one with other prefixes or suffixes. */
const sharesStem = (a: string, b: string): boolean => a.split('-').some((part) => b.split('-').includes(part));

function answersOf(alike: readonly Judged[]): SameSet[] {
  const suggestionCount = ([{ outcome }]: readonly Judged[]): number => outcome.suggestions.length;
  const answers = [...Map.groupBy(alike, (judged) => `${judged.set.replicas} ${statementsOf(judged)}`).values()].sort(
    (a, b) => suggestionCount(b) - suggestionCount(a) || b.length - a.length,
  );
  return [...Map.groupBy(answers, ([first]) => statementsOf(first)).values()].map(([first, ...rest]) => {
    const members = [first, ...rest].flat();
    const isAlone = members.length === 1 && first[0].set.unit === undefined;
    const hasOneName = members.every(({ set }) => nameOf(set) === nameOf(first[0].set));
    const unitsOf = (sets: readonly Judged[]): string[] =>
      sets.map(({ set }) => {
        if (set.unit === undefined) {
          return hasOneName ? set.where.file : nameOf(set);
        }
        return hasOneName ? set.unit : `${set.unit} (${nameOf(set)})`;
      });
    return {
      ...first[0],
      members,
      units: isAlone ? [] : unitsOf(first),
      others: rest.map((each) => ({ units: unitsOf(each), difference: counted(each[0].set.replicas, 'replica') })),
    };
  });
}

/** A finding without the name and the namespace of its set. */
export const wordsOf = (set: SetReport, { diagnostic: { rule, message } }: Finding): string =>
  `${rule} ${withoutNames(set, message)}`;

const withoutNames = ({ name, namespace }: SetReport, words: string): string =>
  words
    .split(/([^\w-]+)/)
    .map((word) => (word === namespace ? '\0' : word.replaceAll(name, '\0')))
    .join('');

/** Equal for sets with the same status, failures and acceptances. */
export const failureOf = ({ set, outcome: { status, failing, accepted } }: Judged): string =>
  JSON.stringify([status, [...failing, accepted].map((same) => same.map((finding) => wordsOf(set, finding)))]);

/** Everything that an output says about a set, without its name and its places. */
function statementsOf(judged: Judged): string {
  const { set, outcome } = judged;
  const findings = [...outcome.failing.flat(), ...outcome.suggestions, ...outcome.accepted];
  const texts = findings.flatMap(({ diagnostic: { message, advice, reason }, accepted }) => [
    message,
    advice,
    reason,
    accepted,
  ]);
  const sentences = [...texts, ...(set.remarks ?? [])].map((text = '') => withoutNames(set, text));
  const assured =
    outcome.status === 'PASSED' ? [listKeyOf(set), assurances([{ ...set, name: '' }])] : statedLines([set]);
  return JSON.stringify([failureOf(judged), sentences, assured, set.losses, undecidedOf(outcome.open)]);
}

/** How many units are named before the others are only counted. */
const NAMED = 8;

export function unitLines({ units, others }: SameSet): string[] {
  const named = (all: readonly string[]): string =>
    `${all.slice(0, NAMED).join(', ')}${all.length > NAMED ? ` and ${all.length - NAMED} more` : ''}`;
  if (units.length === 0 || (others.length === 0 && units.join() === '.')) return [];
  return [
    ...wrap(named(units), units.length === 1 ? '  in ' : `  the same in ${units.length}: `, '    '),
    ...others.flatMap((other) => wrap(`${named(other.units)}: ${other.difference}`, '  with a difference in ', '    ')),
  ];
}
