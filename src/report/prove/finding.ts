import type { Finding } from './findings';
import { colour } from './matrix';
import { type Diagnostic, editedAt, type Location, type Sentence } from '../../manifest/diagnostic';
import type { Counterexample, RefutedByRun, SetReport } from '../../prove/report';
import { codeWindow, type Source } from '../format/code-window';
import { counted, wrap } from '../format/layout';
import type { Palette } from '../format/palette';
import { steps } from '../timeline/steps';

/** `db.yaml:12:3`: editors and terminals make this a link. */
export function place(where: Location): string {
  return `${fileAndLine(where)}:${editedAt(where).column}`;
}

export function fileAndLine(where: Location): string {
  const { file, line } = editedAt(where);
  return `${file}:${line}`;
}

/** A finding in full: its message, place, reason, shortest counterexample and advice. */
export function longFinding(
  finding: Finding,
  set: SetReport | undefined,
  source: Source,
  palette: Palette,
  replay?: string,
): string[] {
  const { diagnostic, cell } = finding;
  const counterexample = cell?.counterexample;
  const lines: string[] = [...headline([finding], palette)];
  if (diagnostic.where) {
    lines.push(...location(diagnostic.where, set), ...codeWindow(diagnostic.where, source, palette));
  }
  if (diagnostic.reason) lines.push(...wrap(diagnostic.reason, '   = why: '));
  lines.push(...scenario(finding));
  if (counterexample) lines.push(...run(counterexample, palette), ...token(counterexample, replay));
  if (diagnostic.advice) lines.push(...wrap(diagnostic.advice, 'help: ').map(palette.strong));
  return lines;
}

/**
 * A finding with the same cause as an earlier one. For example, a manifest that cannot boot breaks several guarantees,
 * but one change corrects it.
 */
export function repeatedFinding(finding: Finding, earlier: Finding, palette: Palette): string[] {
  return [
    ...headline([finding], palette),
    ...scenario(finding),
    ...wrap(`${earlier.diagnostic.rule} above, and the same help`, '   = the same cause as '),
  ];
}

/** A limit, a question or an accepted finding in a few lines; or several of them that differ only in the rule. */
export function shortFinding(same: readonly Finding[], palette: Palette): string[] {
  const [{ diagnostic, cell, accepted }] = same;
  const counterexample = cell?.counterexample;
  const lines: string[] = [...headline(same, palette)];
  if (accepted !== undefined) lines.push(...wrap(accepted, '  accepted because: '));
  if (counterexample?.kubectlSays) lines.push(...wrap(counterexample.kubectlSays, '  kubectl will say: '));
  if (counterexample?.remedy) lines.push(...wrap(counterexample.remedy, '  to recover: '));
  if (diagnostic.advice) lines.push(...wrap(diagnostic.advice, '  help: '));
  return lines;
}

/** Limits that every manifest of this kind has, each in one line: most readers know them already. */
export function unavoidableLimits(groups: readonly (readonly Finding[])[], palette: Palette): string[] {
  if (groups.length === 0) return [];
  return [
    palette.doubtful('limits that no manifest of this kind avoids:'),
    ...groups.flatMap((same) => wrap(same[0].diagnostic.message, `  ${rulesOf(same)}: `, '    ')),
  ];
}

/** A warning in one line, wrapped if necessary. */
export function warning(diagnostic: Diagnostic, palette: Palette): string[] {
  const [first, ...rest] = wrap(inWords(diagnostic), `warning[${diagnostic.rule}]: `, '  ');
  return [first.replace(/^[^:]*/, palette.doubtful), ...rest];
}

/** A finding with its place and its advice. */
export function inWords({ message, advice, where }: Diagnostic): Sentence {
  const words = where === undefined ? message : `${message} (${place(where)})`;
  return advice === undefined ? words : `${words}: ${advice}`;
}

const rulesOf = (same: readonly Finding[]): string => same.map(({ diagnostic }) => diagnostic.rule).join(', ');

function headline(same: readonly Finding[], palette: Palette): string[] {
  const [
    {
      label,
      diagnostic: { severity, message },
    },
  ] = same;
  const [first, ...rest] = wrap(message, `${label === 'ACCEPTED' ? 'accepted' : severity}[${rulesOf(same)}]: `, '  ');
  const head = first.indexOf(']') + 1;
  return [
    `${colour(label, palette)(first.slice(0, head))}${palette.strong(first.slice(head))}`,
    ...rest.map(palette.strong),
  ];
}

function location(where: Location, set: SetReport | undefined): string[] {
  const owner = set ? `  StatefulSet ${set.namespace}/${set.name}` : '';
  const construct = where.construct ?? set?.where.construct;
  return [`  --> ${place(where)}${owner}${construct === undefined ? '' : ` (construct ${construct})`}`];
}

function scenario({ cell, alsoIn }: Finding): string[] {
  if (cell === undefined) return [];
  return [
    ...wrap(scenarioWords(cell), '   = scenario: '),
    ...(alsoIn.length > 0 ? wrap(alsoIn.join(', '), '   = also in: ') : []),
  ];
}

function scenarioWords({ scenario: name, exploration, counterexample: { timeline } }: RefutedByRun): string {
  const parts = [
    counted(exploration.states, 'state'),
    `the shortest way has ${counted(timeline.steps.length, 'step')}`,
    counted(timeline.start.replicas, 'replica'),
  ];
  return `${name} (${parts.join(', ')})`;
}

/** The command that replays a token. Not wrapped, so that it can be copied. */
function token(counterexample: Counterexample, replay: string | undefined): string[] {
  if (counterexample.token === undefined) return [];
  return [
    replay === undefined
      ? `token of this run: ${counterexample.token}`
      : `to see it again: ${replay} --token ${counterexample.token}`,
  ];
}

/** The steps of a counterexample, and their outcome. */
export function run(counterexample: Counterexample, palette: Palette): string[] {
  const { ending, stuck, timeline } = counterexample;
  const conclusion = [
    // The last step may have this note already.
    ...(timeline.steps.at(-1)?.note === ending ? [] : [ending]),
    ...(stuck ? ['the cluster does not recover from this by itself'] : []),
  ].join('; ');
  const lines: string[] = ['', ...steps(timeline, palette)];
  if (conclusion !== '') lines.push(...wrap(conclusion, '   so: ').map(palette.bad));
  lines.push('');
  if (counterexample.kubectlSays) lines.push(...wrap(counterexample.kubectlSays, 'kubectl will say: '));
  if (counterexample.remedy) lines.push(...wrap(counterexample.remedy, 'to repair a running cluster: '));
  return lines;
}
