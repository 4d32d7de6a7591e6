/** The tables of the manual that are made from the code and from the results of the tests. */
import { Command } from 'commander';
import { helpersTable } from './results/helpers-table';
import { DRIVER_COLUMNS, driverRows } from './driver-rows';
import { editsTable } from './edits-table';
import { FEATURE_HEADINGS, featureRows } from './engine-features';
import { type Files, read, repositoryFiles, ROOT } from './files';
import { code, markdownTable } from './markdown-table';
import { pausesTable } from './results/counterexample-pauses';
import { maturityTable } from './results/engine-maturity';
import { committedMeasurements } from './results/measurements';
import { committedRelease } from './results/release';
import {
  downtimeTable,
  forcedLossesTable,
  outagesTable,
  poolSentences,
  suitesTable,
  writesTable,
} from './results/result-tables';
import { areasTable } from './results/tested-areas';
import { TURNS, turnsOf } from './suites/pool';
import { COMMANDS, type Invocation } from '../src/cli/commands';

import { GUARANTEES } from '../src/prove';
import { GUARANTEES as EXPLORED } from '../src/prove/question/guarantees';
import { SCENARIOS } from '../src/prove/question/scenarios';
import { REFUSALS } from '../src/refusals';
import { placeholderFor, type Refusal, VARIABLE } from '../src/refusals/refusal';

type Row = readonly string[];

const RULES = 'docs/reference/guarantees/README.md';
const PAGES = [
  'docs/explanation/high-availability.md',
  'docs/how-to/connect-an-application.md',

  'docs/reference/command-line.md',
  'docs/reference/edits.md',
  'docs/reference/engines.md',
  'docs/reference/guarantees/outages.md',
  'docs/reference/readiness.md',
  'docs/reference/refusals.md',
  'docs/reference/status.md',
  RULES,
];

function commands(): readonly Command[] {
  const root = new Command();
  // A command uses its invocation only when it runs.
  for (const add of COMMANDS) add(root, { terminal: {} } as Invocation);
  return root.commands;
}

function commandsTable(): string {
  const rows = commands().map((command) => [
    code(`${command.name()} ${command.usage().replace('[options] ', '')}`),
    command.description(),
  ]);
  return markdownTable(['command', 'what it does'], rows);
}

/** One table for the options that several commands share, and one for those of each command alone. */
function optionsTables(): string {
  const all = commands().flatMap((command) =>
    command.options.map(({ flags, description }) => ({ flags, description, name: command.name() })),
  );
  const rows = all.map(({ flags, description }) => {
    const names = all
      .filter((each) => each.flags === flags && each.description === description)
      .map(({ name }) => name);
    return [code(flags), names.join(', '), description];
  });
  const shared = [...new Map(rows.filter(([, names]) => names.includes(',')).map((row) => [row.join(), row])).values()];
  const own = [...new Set(all.map(({ name }) => name))].map((name) =>
    markdownTable(
      [`option of ${code(name)}`, 'meaning'],
      rows.filter(([, names]) => names === name).map(([flags, , description]) => [flags, description]),
    ),
  );
  return [markdownTable(['option', 'commands', 'meaning'], shared), ...own.filter((text) => text.includes('`--'))].join(
    '\n\n',
  );
}

function settingsTable(): string {
  type Fields = Readonly<Record<string, { description?: string; items?: { properties?: Fields } }>>;
  const rowsOf = (fields: Fields, prefix: string): Row[] =>
    Object.entries(fields).flatMap(([name, field]) => [
      ...(field.description === undefined ? [] : [[code(prefix + name), field.description.replaceAll('*', '\\*')]]),
      ...rowsOf(field.items?.properties ?? {}, `${name}[].`),
    ]);
  return markdownTable(
    ['field', 'meaning'],
    rowsOf(JSON.parse(read('docs/reference/settings.schema.json')).properties, ''),
  );
}

const scenariosTable = (): string =>
  markdownTable(
    ['scenario', 'what happens'],
    SCENARIOS.map(({ name, title }) => [code(name), title]),
  );

/** Rules do not declare their severities, so that column is kept. The tests of the rules' pages check it. */
function rulesTable(): string {
  const present = read(RULES)
    .split('\n')
    .map((line) => line.split(' | '));
  return markdownTable(
    ['id', 'holds when', 'severity', 'decided'],
    GUARANTEES.map(({ id, title }) => {
      const explored = EXPLORED.find((each) => each.id === id);
      const decided =
        explored === undefined ? 'read' : `explored${explored.everyReplicaCount ? ', for every replica count' : ''}`;
      const severities = present.find(([name]) => name.startsWith(`| [${id}]`))?.[2] ?? 'warning';
      return [`[${id}](${id.replace('/', '-')}.md)`, title, severities, decided];
    }),
  );
}

/** The message has the cause and the steps. The page repeats only the refusals to which another page sends its reader. */
function refusalSections(): string {
  const pages = repositoryFiles().filter((path) => /^docs\/.*\.md$/.test(path));
  const linked = new Set(pages.flatMap((path) => read(path).match(/(?<=refusals\.md#)[\w-]+/g) ?? []));
  return REFUSALS.filter(({ id }) => linked.has(id))
    .map(refusalSection)
    .join('\n\n');
}

function refusalSection({ id, problem, steps }: Refusal): string {
  const items = steps.map(({ text, command }) => (command === undefined ? `- ${text}` : `- ${text} ${code(command)}`));
  return [`## ${id}`, '', problem, '', ...items].join('\n').replace(VARIABLE, placeholderFor);
}

const TABLES: Readonly<Record<string, () => string>> = {
  commands: commandsTable,
  options: optionsTables,
  settings: settingsTable,
  scenarios: scenariosTable,
  rules: rulesTable,
  refusals: refusalSections,
  drivers: () => markdownTable(DRIVER_COLUMNS, driverRows()),
  features: () => markdownTable(['engine', ...FEATURE_HEADINGS], featureRows()),
  helpers: helpersTable,
  maturity: () => maturityTable(committedRelease(ROOT), committedMeasurements()),
  suites: () => suitesTable(committedRelease(ROOT)),
  pool: () => poolSentences(committedRelease(ROOT), turnsOf(read(TURNS), [])),
  writes: () => writesTable(committedRelease(ROOT)),
  forcedLosses: () => forcedLossesTable(committedMeasurements()),
  downtime: () => downtimeTable(committedMeasurements()),
  outages: () => outagesTable(committedMeasurements()),
  counterexamples: () => pausesTable(committedMeasurements()),
  edits: () => editsTable(committedMeasurements()),

  areas: areasTable,
};

/** The pages, with the present table between each `<!-- generated: NAME -->` and the next `<!-- end -->`. */
export const manualPages = (): Files =>
  Object.fromEntries(
    PAGES.map((path) => [
      path,
      read(path).replace(
        /(<!-- generated: (\w+) -->)[^]*?(<!-- end -->)/g,
        (_, start, name, end) => `${start}\n${TABLES[name]()}\n${end}`,
      ),
    ]),
  );
