/**
 * The diagnosis of a running cluster for a scheduled job. Live objects are not files of a repository, so there are no
 * lines, and only the formats that do without them.
 */
import type { Alerts } from './alerts';
import { type Case, xml } from './junit';
import type { Diagnosis } from '../../diagnose/report';
import { type Entry, entriesOf, fullTitleOf, isBad, promisesIn, promiseText, repairLines } from '../diagnose/text';
import { harmless } from '../format/safe';

const fails = (set: Entry): boolean => isBad(set) || (set.then?.refused ?? []).length > 0;

const commandsOf = ({ steps }: Pick<Entry, 'steps'>): string =>
  repairLines(steps)
    .map(({ text }) => text)
    .join('\n');

export function alertsOfDiagnosis(diagnosis: Diagnosis): Alerts {
  const shown = harmless(diagnosis);
  const { tool, diagnostics } = shown;
  const sets = entriesOf(shown);
  return {
    command: 'diagnose',
    version: tool.version,
    alerts: [
      ...diagnostics
        .filter(({ severity }) => severity === 'error')
        .map(({ rule, message, advice }) => ({ rule, level: 'error' as const, message, advice, steps: [] })),
      ...sets.filter(fails).map((set) => ({
        rule: set.state === 'LOSES' ? 'diagnose/data-loss' : 'diagnose/stuck',
        level: 'error' as const,
        set: fullTitleOf(set),
        message: messageOf(set),
        ...(set.steps.length === 0 ? {} : { advice: commandsOf(set) }),
        steps: [],
      })),
      ...sets.flatMap((set) =>
        promisesIn([set], 'broken').map((promise) => ({
          rule: 'diagnose/promise',
          level: 'error' as const,
          set: fullTitleOf(set),
          message: promiseText(promise),
          ...(promise.steps.length === 0 ? {} : { advice: commandsOf(promise) }),
          steps: [],
        })),
      ),
    ],
    undecided: sets.flatMap((set) =>
      [...(set.state === 'UNDECIDED' ? [set.what] : []), ...promisesIn([set], 'unknown').map(promiseText)].map(
        (words) => `${fullTitleOf(set)}: ${words}`,
      ),
    ),
  };
}

/** The state of the set. A refused change comes first, because the set stays as it was. */
const messageOf = ({ what, then }: Entry): string =>
  [...(then?.refused ?? []).map((message) => `refused: ${message}`), what].join('; ');

export function diagnosisJunit(diagnosis: Diagnosis): string {
  const shown = harmless(diagnosis);
  const { diagnostics } = shown;
  const sets = entriesOf(shown);
  const unread = diagnostics
    .filter(({ severity }) => severity === 'error')
    .map(({ rule, message }): Case => ({ name: rule, outcome: 'failure', message }));
  const cases = sets.map((set): Case => {
    const name = fullTitleOf(set);
    if (fails(set)) {
      return { name, outcome: 'failure', message: messageOf(set), text: [...set.why, commandsOf(set)].join('\n') };
    }
    return set.state === 'UNDECIDED' ? { name, outcome: 'skipped', message: `undecided: ${set.what}` } : { name };
  });
  const promised = sets.flatMap((set) =>
    (set.promises ?? []).map((promise): Case => {
      const name = `${fullTitleOf(set)}: ${promise.promise}`;
      if (promise.verdict === 'holds') return { name };
      if (promise.verdict === 'unknown') return { name, outcome: 'skipped', message: `undecided: ${promise.why}` };
      return { name, outcome: 'failure', message: promise.why, text: commandsOf(promise) };
    }),
  );
  return xml([{ name: 'diagnose', cases: [...unread, ...cases, ...promised] }]);
}
