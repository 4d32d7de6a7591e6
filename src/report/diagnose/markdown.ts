import type { Entry } from './text';
import {
  diagnosisSummary,
  entriesOf,
  evidenceText,
  fullTitleOf,
  isBad,
  isShown,
  MARKS,
  promisesIn,
  promiseText,
  repairLines,
  worstFirst,
} from './text';
import type { Diagnosis } from '../../diagnose/report';
import { comment, fenced, folded, plainText } from '../format/markdown';
import { PLAIN } from '../format/palette';
import { harmless } from '../format/safe';

/** The diagnosis for an incident's thread or the summary of a job. Stuck sets are open, the others are folded. */
export function diagnosisMarkdown(diagnosis: Diagnosis): string {
  const shown = harmless(diagnosis);
  const sets = worstFirst(entriesOf(shown)).filter(isShown);
  return comment({
    title: 'Why these rollouts are stuck',
    heading: ['', 'StatefulSet', ''],
    rows: sets.map((set) => [`**${set.state}**`, plainText(fullTitleOf(set)), plainText(set.what)]),
    sections: [
      ...shown.diagnostics.map(
        ({ message, advice }) => `- ${plainText(advice === undefined ? message : `${message}: ${advice}`)}\n`,
      ),
      ...sets.map(section),
      ...shown.missing.map(({ assumed, command }) =>
        [`Assumed: ${plainText(assumed)}. To check, add the output of:`, '', ...fenced([command], 'sh'), ''].join('\n'),
      ),
    ],
    end: diagnosisSummary(shown, PLAIN).map(plainText).join(' '),
  });
}

function section(set: Entry): string {
  const { why, then, evidence, steps } = set;
  const lines = [
    ...(then === undefined
      ? []
      : [
          ...then.changes.map((change) => `- **new:** ${plainText(change)}`),
          ...then.refused.map((message) => `- **refused:** ${plainText(message)}`),
        ]),
    ...why.map((line) => `- **why:** ${plainText(line)}`),
    ...evidence.map((each) => `- **saw:** ${plainText(evidenceText(each))}`),
    ...stepLines(steps),
    ...(set.promises ?? []).flatMap((promise) => [
      '',
      `${MARKS[promise.verdict]} ${plainText(promiseText(promise))}`,
      ...stepLines(promise.steps),
    ]),
  ];
  return folded(fullTitleOf(set), lines, isBad(set) || promisesIn([set], 'broken').length > 0);
}

const stepLines = (steps: Entry['steps']): string[] =>
  repairLines(steps).flatMap(({ text, isCommand, cost }) =>
    isCommand ? ['', ...fenced([text, ...(cost === undefined ? [] : [`# ${cost}`])], 'sh')] : ['', plainText(text)],
  );
