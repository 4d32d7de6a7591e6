/**
 * The result of `adopt` for a terminal: what is open, the steps, and what stays behind. It does not quote the program,
 * which has the values of the input.
 */
import { counted, wrap } from './format/layout';
import type { Palette } from './format/palette';
import { join, visible } from './format/safe';
import { type Adopted, type Adoption, type AdoptionStep, KEPT, PROGRAM } from '../adopt';
import type { Entry } from '../adopt/release/ledger';
import { shellWord } from '../advice/kubectl';
import { inProse } from '../base/format';

export interface AdoptionOptions {
  readonly folder: string;
  readonly files: Adopted['files'];
  readonly palette: Palette;
  readonly verbose?: boolean;
}

const paragraph = (text: string, first = '  ', rest?: string): string[] => wrap(visible(text), first, rest);

export function adoptionText(adoption: Adoption, options: AdoptionOptions): string {
  const { palette, folder, files } = options;
  const section = (title: string, lines: readonly string[]): string[] =>
    lines.length === 0 ? [] : ['', palette.strong(title), ...lines];
  const { judgement, notTried, ownMeans, way, back } = adoption;
  return join([
    ...paragraph(
      `${summary(adoption)} Nothing in the cluster was read or changed. Written to ${folder}: ` +
        `${Object.keys(files).join(', ')}.`,
      '',
    ),
    ...section(
      'DO NOT TAKE THE STEPS',
      judgement.failures.flatMap((failure) => paragraph(failure)),
    ),
    ...section(
      'NOT TRIED',
      notTried === undefined
        ? []
        : paragraph(`These steps have not been run for ${notTried}. Try them on a copy first.`),
    ),
    ...section(
      'NO MIGRATION IN PLACE',
      ownMeans === undefined ? [] : paragraph(`There are no steps to the same PVCs for this release. ${ownMeans}`),
    ),
    ...section(
      'Not taken over: decide before the first step',
      entries(adoption.account.filter(({ fate }) => fate === 'open')),
    ),
    ...section('Taken over', account(adoption, options)),
    ...section(
      'Steps',
      way.length === 0
        ? []
        : [
            ...paragraph(
              `Type the steps in the directory (cd ${shellWord(folder)}). Go on only if a step says that it is done. ` +
                'A step that was interrupted can be typed ' +
                'again.' +
                `${PROGRAM in files ? ` If you change ${PROGRAM}, run it to write ${adoption.manifest} anew.` : ''}`,
            ),
            ...steps(way, '', palette),
          ],
    ),
    ...section(
      'Rollback',
      back.length === 0
        ? []
        : [
            ...paragraph(
              'From any step, also after the last.' + (adoption.backLoses ? ` It loses ${adoption.backLoses}.` : ''),
            ),
            ...steps(back, 'B', palette),
          ],
    ),
    ...section('What stays behind', leftovers(adoption, KEPT in files)),
    ...section('What was checked', [
      ...[...judgement.holds, ...judgement.findings].flatMap((each) => paragraph(each, '  ', '    ')),
      ...paragraph('Not looked at: the cluster, and the files on the volumes. Only the steps see them.', '  ', '    '),
    ]),
  ]);
}

function summary({ sets, name, construct, namespace, ownMeans }: Adoption): string {
  const old = `${inProse(sets)} in namespace ${namespace}`;
  if (ownMeans !== undefined) return `The StatefulDatabase ${name} gets the settings of ${old}, but not the data.`;
  const result =
    construct === 'StatefulDatabase'
      ? `the StatefulDatabase ${name}`
      : sets.length === 1
        ? 'a StatefulWorkload'
        : 'StatefulWorkloads';
  return `${old} ${sets.length === 1 ? 'becomes' : 'become'} ${result}.`;
}

/** Fields with the same words share a paragraph, also fields of several objects. */
function entries(all: readonly Entry[]): string[] {
  return [...Map.groupBy(all, ({ words }) => words).values()].flatMap((group) => [
    ...[...Map.groupBy(group, ({ object }) => object).values()].flatMap((fields) =>
      paragraph(`${fields[0].object}: ${fields.map(({ field }) => field || 'all fields').join(', ')}`, '  ', '    '),
    ),
    ...(group[0].words === '' ? [] : paragraph(group[0].words, '      -> ')),
  ]);
}

function account({ account: all }: Adoption, { verbose }: AdoptionOptions): string[] {
  const taken = all.filter(({ fate }) => fate === 'taken');
  const replaced = all.filter(({ fate }) => fate === 'replaced');
  if (verbose) return entries([...taken, ...replaced]);
  return paragraph(
    `${counted(taken.length, 'setting')} as ${taken.length === 1 ? 'it is' : 'they are'}, ` +
      `and ${replaced.length} that the construct or the new image has in its own way,` +
      ' such as probes and directories. ' +
      '--verbose lists them.',
  );
}

/** Commands are not wrapped, so that they can be pasted. */
function steps(all: readonly AdoptionStep[], prefix: string, palette: Palette): string[] {
  return all.flatMap(({ words, commands, writes }, index) => {
    const lead = `  ${prefix}${index + 1}. `;
    const indent = ' '.repeat(lead.length);
    return [
      '',
      ...paragraph(words, lead),
      ...(writes === undefined
        ? []
        : [indent + palette.doubtful(writes === 'stop' ? 'WRITES STOP HERE' : 'WRITES RESUME HERE')]),
      ...commands.map((command) => `${indent}  ${visible(command)} &&`),
      ...(commands.length === 0 ? [] : [`${indent}  echo Step ${prefix}${index + 1} is done.`]),
    ];
  });
}

function leftovers({ leftovers: all }: Adoption, hasFile: boolean): string[] {
  const lines = (isNeeded: boolean): string[] =>
    [
      ...Map.groupBy(
        all.filter((leftover) => leftover.isNeeded === isNeeded),
        ({ words }) => words,
      ).values(),
    ].flatMap((group) =>
      paragraph(`${group.map(({ object }) => object).join(', ')}: ${group[0].words}`, '    ', '      '),
    );
  const needed = lines(true);
  const unneeded = lines(false);
  return [
    ...(needed.length === 0
      ? []
      : [`  Keep${hasFile ? ` (${KEPT} has all but the Secrets, for your repository)` : ''}:`, ...needed]),
    ...(unneeded.length === 0 ? [] : ['  Delete once you no longer need a rollback:', ...unneeded]),
  ];
}
