/** The merges that make the cells of the table. Cells with the same answer share one. */
import { Edit, Program, Subject } from './edited-database';
import { answersOn, COLUMNS } from './page';
import { OPTIONS, PROPERTIES, Row } from './rows';
import { engineOf } from '../engines/shared/descriptor';

/** Other suites have `replicas`, `databases`, `upgradeFrom` and `restore`. Helper images of other names have no stand-ins. */
const LEFT_OUT = /^(replicas|databases|upgradeFrom|restore|isFormed|\w+Image)$/;

interface Entry { readonly name: string; readonly row: Row; readonly answers: readonly string[] }

/** The rows that need no other properties. Those that all engines share run with PostgreSQL. */
function entriesOf({ descriptor, mode }: Subject): Entry[] {
  const hasProperties = descriptor.name === 'postgresql' && mode === undefined;
  return Object.entries({ ...hasProperties && PROPERTIES, ...OPTIONS[descriptor.name]![1] })
    .filter(([name, row]) => !LEFT_OUT.test(name) && !row.props && !row.options && !row.along && !(mode && /^(failover|archive)$/.test(name)))
    .map(([name, row]) => ({ name, row, answers: answersOn(descriptor, name) }));
}

/** With the first or the second value of each row. */
function programOf({ descriptor, base }: Subject, entries: readonly Entry[], index: 0 | 1): Program {
  const filled = (value: unknown) => typeof value === 'string' ? value.replace('IMAGE', engineOf(descriptor, base?.options).image) : value;
  const [props, options] = [true, false].map(isProperty => Object.fromEntries(entries
    .filter(({ name }) => name in PROPERTIES === isProperty).map(({ name, row: { values } }) => [name, filled(values[index] ?? values[0])])));
  return { props, options };
}

/** The programs that the API server refuses, by their cells. */
export const refusedOf = (subject: Subject): [string, Program][] => entriesOf(subject).flatMap((entry) => {
  const column = entry.row.isRequired ? 1 : 0;
  return entry.answers[column] === '`rejected`' ? [[`${entry.name} ${COLUMNS[column]}`, programOf(subject, [entry], column)]] : [];
});

/** Each begins where the one before has ended. */
export const mergesOf = (subject: Subject): (Edit & { readonly program: Program })[] => ['live', 'rolls'].flatMap((answer) => {
  const own = entriesOf(subject)
    .filter(({ answers: [added, changed, removed] }) => added === answer && removed === answer && [answer, '-'].includes(changed));
  return COLUMNS.map((column, index) => ({
    event: `${column}, ${answer}`,
    answer,
    cells: own.filter(({ answers }) => answers[index] === answer).map(({ name }) => `${name} ${column}`),
    program: index < 2 ? programOf(subject, own, index as 0 | 1) : {},
  })).filter(({ cells }) => cells.length > 0);
});
