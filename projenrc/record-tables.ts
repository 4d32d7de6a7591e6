/** The tables of test results. Each shows the latest release for which its suites ran. */
import { pausesCode, pausesTable } from './counterexample-pauses';
import { editsTable, latestEditsTable } from './edits-table';
import { type Files, read } from './files';
import { FULL_RUNS, type FullRun } from './full-run';
import { type Cells, markdownTable } from './markdown-table';
import { inProse } from '../src/base/format';
import { groupedBy, unique } from '../src/manifest/grouped';
import { ENGINES } from '../test/engines';
import { isServerOf } from '../test/engines/shared/digest';
import { recordedRuns, type Run } from '../test/nodes/record';

type Runs = readonly Run[];

/** Runs with the manifests of one release. */
interface Results {
  readonly version: string;
  readonly runs: Runs;
}

const PAGES = [
  'test/engines/README.md',
  'docs/explanation/high-availability.md',
  'docs/reference/edits.md',
  'docs/reference/readiness.md',
  'docs/reference/status.md',
];
const NO_RUNS = 'No release has such a run.';
const WRITES = ['writes acknowledged', 'lost'];

const hasPassed = ({ error }: Run): boolean => error === undefined;
const inTables = (runs: Runs, ...tables: Run['table'][]): Runs => runs.filter(({ table }) => tables.includes(table));
const withServer = (runs: Runs, name: string): Runs => runs.filter(({ server }) => server === name);
const byEvent = (runs: Runs) => [...groupedBy(runs, ({ event }) => event)];
const byServer = (runs: Runs) =>
  [...groupedBy(runs, ({ server }) => server)].sort(([a], [b]) => a.localeCompare(b, 'en'));
const sum = (runs: Runs, key: 'calls' | 'answered' | 'lost'): number =>
  runs.reduce((total, run) => total + (run[key] ?? 0), 0);

function writeCells(runs: Runs): Cells {
  const isJudged = runs.some(({ lost }) => lost !== undefined);
  return [sum(runs, 'answered'), isJudged ? sum(runs, 'lost') : 'not judged'];
}

function countPassed(runs: Runs): string {
  if (runs.length === 0) return 'not run';
  const count = `${runs.filter(hasPassed).length} of ${runs.length}`;
  return runs.every(hasPassed) ? count : `**${count}**`;
}

/** How many runs passed, and the pause in the latest of them. */
export function cellOf(runs: Runs): string {
  const facts = [countPassed(runs)];
  const latest = runs.filter(hasPassed).at(-1);
  if (latest?.pause !== undefined) facts.push(`${latest.pause.toFixed(0)} s`);
  if (latest?.isByHand) facts.push('by hand');
  return facts.join(', ');
}

const runsTable = (version: string, head: Cells, rows: readonly Cells[]): string =>
  rows.length === 0 ? NO_RUNS : `Results of release ${version}:\n\n${markdownTable(head, rows)}`;

/** A table of servers, and the engines that it lacks. */
function serversTable({ version, runs }: Results, head: Cells, rows: readonly Cells[]): string {
  if (runs.length === 0) return NO_RUNS;
  return withMissingEngines(runsTable(version, head, rows), runs);
}

function withMissingEngines(table: string, runs: Runs): string {
  const missing = ENGINES.filter((engine) => !runs.some(({ server }) => isServerOf(engine, server)));
  if (missing.length === 0) return table;
  return `${table}\n\nNot run: ${inProse(missing.map(({ title }) => title))}.`;
}

/** The writes that were lost in the latest run of each test that forces a loss. */
function forcedLosses(anomalies: Runs): string {
  const latest = byEvent(anomalies).map(([, own]) => own.at(-1)!);
  const lost = sum(latest, 'lost');
  return lost === 0 ? '' : `**${lost}**`;
}

function summaryTable(servers: readonly Results[], anomalies: Results): string {
  const head = ['tests', 'runs that passed', ...WRITES, `lost in forced tests of ${anomalies.version}`];
  // An older version that was only upgraded has met no fault.
  const tested = servers.filter(({ runs }) => inTables(runs, 'engine', 'disasters', 'busy').length > 0);
  return releasesTable(tested, head, (runs) => [
    byEvent(runs).length,
    countPassed(runs),
    ...writeCells(runs),
    forcedLosses(withServer(anomalies.runs, runs[0].server)),
  ]);
}

/** The step of the suite `engine` that each column shows. */
const DOWNTIMES: Readonly<Record<string, string>> = {
  'a rolling update': 'the library is updated from the last release',
  "the primary's or leader's node is lost": 'the leader loses power while the others lag behind slow links',
  'all nodes lose power, and restart': 'all lose power',
};

function downtimeCell(runs: Runs, name: string): string {
  const latest = runs.filter(({ event }) => event === name).at(-1);
  if (latest === undefined) return 'not run';
  if (latest.error !== undefined) return 'failed';
  return latest.pause === undefined ? 'not measured' : `${latest.pause.toFixed(0)} s`;
}

/** A release runs these suites only for some engines, so each server has the results of its own latest release. */
function releasesTable(servers: readonly Results[], head: Cells, cellsOf: (runs: Runs) => Cells): string {
  if (servers.length === 0) return NO_RUNS;
  const rows = servers.map(({ version, runs }) => [runs[0].server, version, ...cellsOf(runs)]);
  const all = servers.flatMap(({ runs }) => runs);
  return withMissingEngines(markdownTable(['server', 'release', ...head], rows), all);
}

const downtimeTable = (servers: readonly Results[]): string =>
  releasesTable(servers, Object.keys(DOWNTIMES), (runs) =>
    Object.values(DOWNTIMES).map((event) => downtimeCell(runs, event)),
  );

const restartsTable = (servers: readonly Results[]): string =>
  releasesTable(servers, ['runs that passed', ...WRITES], (runs) => [countPassed(runs), ...writeCells(runs)]);

function disastersTable(results: Results): string {
  const { runs } = results;
  const servers = byServer(runs).map(([server]) => server);
  const rows = byEvent(runs).map(([event, own]) => [event, ...servers.map((name) => cellOf(withServer(own, name)))]);
  return serversTable(results, ['disaster', ...servers], rows);
}

function historiesTable({ version, runs }: Results): string {
  const rows = byServer(runs).map(([server, own]) => [
    server,
    own.length,
    own.filter(({ calls }) => calls === undefined).length,
    sum(own, 'calls'),
    ...writeCells(own),
    own.filter(({ swaps }) => swaps === 'Illegal').length,
    own.filter(({ reads }) => reads === 'Illegal').length,
  ]);
  return runsTable(
    version,
    ['server', 'histories', 'not judged', 'calls', ...WRITES, 'swaps not linearizable', 'with stale reads'],
    rows,
  );
}

function anomaliesTable({ version, runs }: Results): string {
  const rows = byEvent(runs).map(([event, own]) => {
    const { lost = 'not judged', swaps = '', reads = '' } = own.at(-1)!;
    return [event, lost, swaps, reads];
  });
  return runsTable(version, ['test', 'lost', 'swaps', 'with the reads'], rows);
}

function failoverTable({ version, runs }: Results): string {
  const rows = byEvent(runs).map(([event, own]) => [event, cellOf(own), ...writeCells(own)]);
  return runsTable(version, ['event', 'runs that passed, pause', ...WRITES], rows);
}

function mergesTable(results: Results): string {
  const rows = byServer(results.runs).map(([server, own]) => {
    const pauses = own.flatMap(({ pause }) => pause ?? []);
    const longest = pauses.length === 0 ? 'not measured' : `${Math.max(...pauses).toFixed(0)} s`;
    return [server, countPassed(own), longest, ...writeCells(own)];
  });
  return serversTable(results, ['server', 'runs that passed', 'longest pause', ...WRITES], rows);
}

function failuresTable(runs: Runs): string {
  const rows: Cells[] = [];
  for (const { server, event, date, load, error } of runs) {
    if (error === undefined) continue;
    const escaped = error.replaceAll('`', "'").replaceAll('|', '\\|');
    rows.push([server, event, date, load, `\`${escaped}\``]);
  }
  return rows.length === 0 ? 'No run failed.' : markdownTable(['server', 'event', 'date', 'load', 'error'], rows);
}

function describeConditions({ version, runs }: Results): string {
  if (runs.length === 0) return NO_RUNS;
  const loads = runs.map(({ load }) => load).sort((a, b) => a - b);
  const versions = unique(runs.flatMap(({ kubernetes }) => kubernetes ?? []));
  const cores = unique(runs.map((run) => String(run.cores)));
  return (
    `Release ${version} ran on Kubernetes ${inProse(versions)}, with ${inProse(cores)} cores. ` +
    `The load average was ${loads[0]} to ${loads.at(-1)}, and ${loads[Math.floor(loads.length / 2)]} in the median.`
  );
}

/** The runs of the latest release that has any. */
function latestResults(runs: Runs, releases: readonly FullRun[]): Results {
  const all = releases.map(({ version, manifests }) => ({
    version,
    runs: runs.filter((run) => manifests.includes(run.manifests ?? '')),
  }));
  return all.find((results) => results.runs.length > 0) ?? all[0];
}

const latestOfEachServer = (record: Runs, releases: readonly FullRun[]): Results[] =>
  byServer(record)
    .map(([, own]) => latestResults(own, releases))
    .filter(({ runs }) => runs.length > 0);

/** The text of each block, by its name. */
export function recordBlocks(record: Runs, releases: readonly FullRun[]): { readonly [name: string]: string } {
  const latest = (...tables: Run['table'][]): Results => latestResults(inTables(record, ...tables), releases);
  // The edits have their own page, and the anomalies are meant to lose writes.
  const judged = inTables(record, 'engine', 'disasters', 'busy', 'restarts', 'failover');
  const summary = latestOfEachServer(judged, releases);
  const downtimes = inTables(record, 'engine').filter(({ event }) => Object.values(DOWNTIMES).includes(event));
  const disasters = latest('engine', 'disasters');
  const restarts = latestOfEachServer(inTables(record, 'restarts'), releases);
  const [failover, anomalies, edits] = [latest('failover'), latest('anomalies'), latest('edits')];
  const shown = unique([...summary, disasters, ...restarts, failover, anomalies, edits].flatMap(({ runs }) => runs));
  return {
    summary: summaryTable(summary, anomalies),
    downtime: downtimeTable(latestOfEachServer(downtimes, releases)),
    restarts: restartsTable(restarts),
    disasters: disastersTable(disasters),
    histories: historiesTable(disasters),
    anomalies: anomaliesTable(anomalies),
    failover: failoverTable(failover),
    counterexamples: pausesTable(record),
    merges: mergesTable(edits),
    edits: editsTable(shown),
    latestEdits: latestEditsTable(),
    failures: failuresTable(shown),
    conditions: describeConditions(latestResults(judged, releases)),
  };
}

/** The pages, with the text between each `<!-- record: NAME -->` and the next `<!-- end -->` made from the record. */
export function recordPages(): Files {
  const blocks = recordBlocks(recordedRuns(), FULL_RUNS);
  const fill = (page: string): string =>
    page.replace(
      /(<!-- record: (\w+) -->)[^]*?(<!-- end -->)/g,
      (_, start, name, end) => `${start}\n${blocks[name]}\n${end}`,
    );
  return Object.fromEntries(PAGES.map((path) => [path, fill(read(path))]));
}

/** src/images/started.ts */
export function startedCode(): string {
  const servers = unique(
    recordedRuns()
      .filter(({ error }) => error === undefined)
      .map(({ server }) => server),
  );
  return `// Made from test/engines/record.jsonl by \`npm run generate -- record\`.

/** The servers that have run from the manifests of a StatefulDatabase on real nodes, in stand-ins for their images. */
export const STARTED: readonly string[] = [
${servers
  .sort()
  .map((server) => `  '${server}',\n`)
  .join('')}];

${pausesCode(recordedRuns())}`;
}
