/** The table of docs/reference/edits.md. It shows the expected answers, and never asks `plan`. */
import { type Cells, code, markdownTable } from './markdown-table';
import type { Measurements } from './results/measurements';
import { COLUMNS, type Expectation, EXPECTATIONS, findExpectation } from '../test/edits/expected';

import { rowNames } from '../test/edits/rows';
import { ENGINES } from '../test/engines';
import { type Descriptor, isServerOf } from '../test/engines/shared/descriptor';

const HEADINGS = ['property, or option of the engine', 'engines', ...COLUMNS, 'why'];

const inCode = (names: readonly string[]): string => names.map(code).join(', ');

function describeEngines(engines: readonly Descriptor[]): string {
  if (engines.length === ENGINES.length) return 'all';
  if (engines.length <= ENGINES.length / 2) return engines.map(({ title }) => title).join(', ');
  const others = ENGINES.filter((engine) => !engines.includes(engine));
  return `all but ${describeEngines(others)}`;
}

/** The engines that an expectation is about, and its answers for one property. */
function answerCells(expectation: Expectation, name: string, { edits }: Measurements): string[] {
  const candidates = ENGINES.filter((engine) => rowNames(engine).includes(name));
  const engines = candidates.filter((engine) => findExpectation(engine, name) === expectation);
  const servers = Object.keys(edits).filter((server) => engines.some((engine) => isServerOf(engine, server)));
  const answers = expectation.answers.map((answer, index) => {
    const hasPassed = servers.some((server) => edits[server].includes(`${name} ${COLUMNS[index]}`));
    return answer !== '-' && hasPassed ? `**${answer}**` : answer;
  });
  return [describeEngines(engines), ...answers];
}

export function editsTable(measurements: Measurements): string {
  const rows: Cells[] = [];
  const shown = EXPECTATIONS.filter(
    ({ isDeprecated, answers }) => !isDeprecated && answers.some((each) => each !== '-'),
  );
  for (const expectation of shown) {
    const groups = Map.groupBy(expectation.names, (name) => answerCells(expectation, name, measurements).join(' | '));
    for (const [cells, names] of groups) {
      rows.push([inCode(names), cells, expectation.reason]);
    }
  }
  rows.sort(([a], [b]) => String(a).localeCompare(String(b), 'en'));
  return markdownTable(HEADINGS, rows);
}
