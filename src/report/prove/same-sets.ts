import { place } from './finding';
import type { Finding } from './findings';
import { worstLosses } from './losses';
import { nameOf, outcomeOf, type SetOutcome } from './set-text';
import type { FailOn } from '../../manifest/diagnostic';
import { groupedBy } from '../../manifest/grouped';
import type { SetReport } from '../../prove/report';
import { counted, wrap } from '../format/layout';

/** The answer about a set, reported once for all environments that have the same set and the same answer. */
export interface SameSet extends Judged {
  /** The sets of all these environments. */
  readonly members: readonly Judged[];
  /** The environments with exactly this answer. Empty where the input is a single unit with one such set. */
  readonly units: readonly string[];
  /** The environments whose answer differs only in suggestions or replicas, with the difference. */
  readonly others: readonly { readonly units: readonly string[]; readonly difference: string }[];
}

interface Judged {
  readonly set: SetReport;
  readonly outcome: SetOutcome;
}

/**
 * Merges the reports on sets of the same name, which several overlays, environments or namespaces have. A set is
 * reported again only where it has another status or other failures. Sets that nothing applies are left out.
 */
export function sameSets(sets: readonly SetReport[], failOn: FailOn): SameSet[] {
  const judged = sets
    .filter(({ aside }) => aside === undefined)
    .map((set): Judged => ({ set, outcome: outcomeOf(set, failOn) }));
  // Overlays can also give the set of their base a prefix.
  const names = new Map<string, string>();
  const nameFor = ({ set: { name, unit, where } }: Judged): string => {
    const known = unit === undefined ? undefined : names.get(place(where));
    const first = known !== undefined && sharesStem(known, name) ? known : name;
    if (known === undefined) names.set(place(where), name);
    return first;
  };
  return [...groupedBy(judged, nameFor).values()].flatMap(answersOf);
}

/** Whether two names can be one with other prefixes or suffixes. */
const sharesStem = (a: string, b: string): boolean => a.split('-').some((part) => b.split('-').includes(part));

function answersOf(alike: readonly Judged[]): SameSet[] {
  const suggestionCount = ([{ outcome }]: readonly Judged[]): number => outcome.suggestions.length;
  const answers = [
    ...groupedBy(alike, (judged) =>
      JSON.stringify([judged.set.replicas, failureOf(judged), suggestionsOf(judged), worstLosses(judged.set.losses)]),
    ).values(),
  ].sort((a, b) => suggestionCount(b) - suggestionCount(a) || b.length - a.length);
  return [...groupedBy(answers, ([first]) => failureOf(first)).values()].map(([first, ...rest]) => {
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
      others: rest.map((each) => ({ units: unitsOf(each), difference: differenceOf(each[0], first[0]) })),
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

const failureOf = ({ set, outcome: { status, failing, accepted } }: Judged): string =>
  JSON.stringify([status, [...failing, accepted].map((same) => same.map((finding) => wordsOf(set, finding)))]);

const suggestionsOf = ({ set, outcome }: Judged): string[] =>
  outcome.suggestions.map((finding) => wordsOf(set, finding));

/** The findings about one set that the other, which has more suggestions, does not have. */
function differenceOf(judged: Judged, other: Judged): string {
  const known = suggestionsOf(other);
  const losses = worstLosses(judged.set.losses).join(' ');
  const own = [
    ...(judged.set.replicas === other.set.replicas ? [] : [counted(judged.set.replicas, 'replica')]),
    ...judged.outcome.suggestions
      .filter((finding) => !known.includes(wordsOf(judged.set, finding)))
      .map(({ diagnostic }) => diagnostic.message),
    ...(losses === worstLosses(other.set.losses).join(' ') || losses === '' ? [] : [losses]),
  ];
  return own.length > 0 ? own.join('; ') : 'fewer suggestions';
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
