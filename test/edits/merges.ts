/** The merges that make the cells of the table. Cells with the same answer share one. */
import { Edit, EditedDatabase, Program, Subject } from './edited-database';
import { COLUMNS, findExpectation } from './expected';
import { OPTIONS, PROPERTIES, Row, rowOf } from './rows';
import { engineOf } from '../engines/shared/descriptor';
import { endedAfter } from '../engines/shared/drill';

/** Other suites have these rows. */
const LEFT_OUT = /^(replicas|databases|upgradeFrom|restore|isFormed|\w+Image)$/;

interface Entry {
  readonly name: string;
  readonly row: Row;
  readonly answers: readonly string[];
}

export interface Merge extends Edit {
  readonly program: Program;
}

const entryOf = ({ descriptor }: Subject, name: string): Entry => ({
  name,
  row: rowOf(descriptor, name),
  answers: findExpectation(descriptor, name).answers,
});

/** With the first or the second value of each row. */
function programOf({ descriptor, base }: Subject, entries: readonly Entry[], index: 0 | 1): Program {
  const filled = (value: unknown) =>
    typeof value === 'string' ? value.replace('IMAGE', engineOf(descriptor, base?.options).image) : value;
  const [props, options] = [true, false].map((isProperty) =>
    Object.fromEntries(
      entries
        .filter(({ name }) => name in PROPERTIES === isProperty)
        .map(({ name, row: { values } }) => [name, filled(values[index] ?? values[0])]),
    ),
  );
  return { props: Object.assign(props, ...entries.map(({ row }) => row.along)), options };
}

/** Adds, changes and removes the properties of rows with the same answers. Each merge begins where the one before has ended. */
function mergesOf(subject: Subject, ...names: readonly string[]): Merge[] {
  const entries = names.map((name) => entryOf(subject, name));
  return COLUMNS.flatMap((column, index) => {
    const own = entries.filter(({ answers }) => answers[index] !== '-');
    const [answer, other] = new Set(own.map(({ answers }) => answers[index]));
    if (other !== undefined)
      throw new Error(`${names.join(', ')} cannot be ${column} in one merge: ${answer} and ${other}`);
    const program = index < 2 ? programOf(subject, entries, index as 0 | 1) : {};
    const event = `${names.length > 2 ? `${names.length} rows` : names.join(' and ')} ${column}`;
    return own.length === 0 ? [] : [{ event, answer, cells: own.map(({ name }) => `${name} ${column}`), program }];
  });
}

/** The merges of the rows that need no other properties. Those that all engines share run with PostgreSQL. */
export function plainMergesOf(subject: Subject): Merge[] {
  const { descriptor, mode } = subject;
  const hasProperties = descriptor.name === 'postgresql' && mode === undefined;
  const entries = Object.keys({ ...(hasProperties && PROPERTIES), ...OPTIONS[descriptor.name]![1] })
    .map((name) => entryOf(subject, name))
    .filter(
      ({ name, row }) =>
        !LEFT_OUT.test(name) &&
        !row.props &&
        !row.options &&
        !row.along &&
        !(mode && /^(failover|archive)$/.test(name)),
    );
  return ['live', 'rolls'].flatMap((answer) =>
    mergesOf(
      subject,
      ...entries
        .filter(
          ({ answers: [added, changed, removed] }) =>
            added === answer && removed === answer && [answer, '-'].includes(changed),
        )
        .map(({ name }) => name),
    ),
  );
}

/** Makes the merges of some rows. */
export async function mergeRows(database: EditedDatabase, ...names: readonly string[]): Promise<void> {
  for (const { program, ...edit } of mergesOf(database.subject, ...names))
    await database.edit(database.synthesize(program), edit);
}

/** Makes the merge of one cell, such as `version changed`. */
export const change = (database: EditedDatabase, program: Program, answer: string, cell: string): Promise<void> =>
  database.edit(database.synthesize(program), { event: cell, answer, cells: [cell] });

/** Defines a test with a new database, to which a client writes. */
export function testEdits(
  title: string,
  subject: Subject,
  edit: (database: EditedDatabase) => Promise<void>,
  first?: (namespace: string) => Program,
): void {
  test(title, () =>
    endedAfter(new EditedDatabase(subject), async (database) => {
      const program = first?.(database.cluster.namespace);
      await database.start(database.synthesize(program), program?.options?.primaryName);
      await edit(database);
    }),
  );
}
