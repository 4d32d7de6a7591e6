/** The table of losses of a database in words. */
import { type Fate, FATES, type Loss, LOSSES, type LossTable, lossText } from '../../prove/loss-table';
import type { SetReport } from '../../prove/report';
import { wrap } from '../format/layout';

const LOST: { readonly [fate in Fate]: string } = {
  'kept': 'nothing',
  'latest lost': 'the latest writes',
  'lost since backup': 'the writes since the last backup',
  'all lost': 'all data',
};

/** Whether the report names a way in which all data of this StatefulSet can be lost. */
export const mayLoseAllData = ({ losses, summary, internal }: SetReport): boolean =>
  LOSSES.some((loss) => losses?.[loss].writes === 'all lost') ||
  internal?.data === 'lost' ||
  (summary?.statements ?? []).some(({ status, guarantee }) => status === 'off' && guarantee === 'storage/kept');

const MAX_SENTENCES = 2;

/** A sentence for each of the worst fates, with the property that improves its likeliest loss. */
export function worstLosses(table: LossTable | undefined): string[] {
  if (table === undefined) return [];
  const sentences: string[] = [];
  for (const fate of [...FATES].reverse()) {
    const losses = LOSSES.filter((loss) => table[loss].writes === fate);
    if (fate === 'kept' || losses.length === 0) continue;
    sentences.push(`Losing ${namesOf(losses)} can cost ${LOST[fate]}${adviceFor(losses, table)}.`);
  }
  return sentences.slice(0, MAX_SENTENCES);
}

function namesOf(losses: readonly Loss[]): string {
  const names = losses.map(lossText).join(', ');
  return names.replace(/, (?!.*,)/, ' or ');
}

/** It names its losses if it does not help against all. */
function adviceFor(losses: readonly Loss[], table: LossTable): string {
  const { better } = table[losses[0]];
  if (better === undefined) return '';
  const helped = losses.filter((loss) => table[loss].better === better);
  return helped.length === losses.length ? `: ${better}` : `: for ${namesOf(helped)}, ${better}`;
}

export const LOSS_HEADING = ['lost', 'acknowledged writes', 'who acts', 'better'];

const EVIDENCE = { record: 'tested on servers', search: 'simulated', reasoning: 'not tested' };

/** The cells below `LOSS_HEADING`, each with its evidence in parentheses. */
export function lossCells(table: LossTable): string[][] {
  return LOSSES.map((loss) => {
    const { writes, why, acts, recovery, better = '', basis } = table[loss];
    const reason = why === undefined ? '' : `${writes === 'kept' ? '' : ':'} ${why}`;
    return [
      lossText(loss),
      `${writes}${reason} (${EVIDENCE[basis.writes]})`,
      `${acts}: ${recovery} (${EVIDENCE[basis.acts]})`,
      better,
    ];
  });
}

export const BASIS_LEGEND =
  'These tests belong to cdk8s-stateful. A simulation runs the scripts of the pods through all orders of faults,' +
  ' with modelled servers.';

/** Four columns do not fit into a terminal, so each cell has a line. */
export function lossLines(table: LossTable | undefined): string[] {
  if (table === undefined) return [];
  const rows = lossCells(table).flatMap(([loss, writes, acts, better]) => {
    const indent = ' '.repeat(15);
    return [
      ...wrap(writes, `${`  ${loss}`.padEnd(indent.length)}writes  `),
      ...wrap(acts, `${indent}acts    `),
      ...(better === '' ? [] : wrap(better, `${indent}better  `)),
    ];
  });
  return ['  Acknowledged writes, and who acts, after the loss of', ...rows, ...wrap(BASIS_LEGEND, '  '), ''];
}
