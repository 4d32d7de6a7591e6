import { place } from './finding';
import type { Finding } from './findings';
import { FAILURE_LEAD } from './marks';
import { codeWindow, type Source } from '../format/code-window';
import { wrap } from '../format/layout';
import type { Palette } from '../format/palette';
import { steps } from '../timeline/steps';

export interface FailureOptions {
  readonly source: Source;
  readonly palette: Palette;
  /** The command that takes the token of a run. @default - only the token is shown */
  readonly replay?: string | undefined;
}

/** An earlier report of the same finding in full. */
export interface Earlier {
  /** The set that it was about. Undefined if it is the same one, in another unit. */
  readonly set: string | undefined;
  /** Whether the advice is the same too, except for the name of the set. */
  readonly hasSameAdvice: boolean;
}

export type EarlierOf = (finding: Finding) => Earlier | undefined;

/** A line with its label, `fix`, `why` and so on, in a column of its own. */
const row = (head: string, text: string): string[] => wrap(text, `    ${head.padEnd(8)} `);

/**
 * A finding that fails the run: what is wrong, what to write instead, why, and an example in steps.
 *
 * @param same other findings that the same change fixes
 */
export function failure(
  finding: Finding,
  same: readonly Finding[],
  { source, palette, replay }: FailureOptions,
): string[] {
  const { cell } = finding;
  const { rule, message, reason, advice, where } = finding.diagnostic;
  const run = cell?.counterexample;
  return [
    ...wrap(message, FAILURE_LEAD, '    ').map(palette.bad),
    ...[...new Set(same.map(({ diagnostic }) => diagnostic.message))]
      .filter((other) => other !== message)
      .flatMap((other) => wrap(`also: ${other}`, '    ')),
    ...(advice === undefined ? [] : row('fix', advice).map(palette.strong)),
    // Only the line of source and the mark below it.
    ...(where === undefined
      ? []
      : [
          `    at       ${place(where)}`,
          ...codeWindow(where, source, palette)
            .slice(1, 3)
            .map((line) => `             ${line}`),
        ]),
    ...(reason === undefined ? [] : row('why', reason)),
    ...(run === undefined
      ? []
      : [
          '    example',
          ...steps(run.timeline, palette),
          ...(run.kubectlSays === undefined ? [] : row('kubectl', `prints "${run.kubectlSays}"`)),
          ...(run.remedy === undefined ? [] : row('repair', run.remedy)),
          // Not wrapped, so that it can be copied.
          ...(run.token === undefined
            ? []
            : [`    replay   ${replay === undefined ? run.token : `${replay} --token ${run.token}`}`]),
        ]),
    `    rule     ${rule}`,
  ];
}

/** A finding that fails the run, and was already reported in full for another set. */
export function repeated(
  { diagnostic: { rule, advice, where } }: Finding,
  { set, hasSameAdvice }: Earlier,
  { palette }: Pick<FailureOptions, 'palette'>,
): string[] {
  const at = where === undefined ? '' : ` (${place(where)})`;
  return [
    ...wrap(`${rule}, as ${set === undefined ? '' : `for ${set} `}above${at}`, FAILURE_LEAD, '    ').map(palette.bad),
    ...(advice === undefined || hasSameAdvice ? [] : row('fix', advice).map(palette.strong)),
  ];
}
