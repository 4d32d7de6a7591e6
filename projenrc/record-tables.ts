import { existsSync, readdirSync } from 'fs';
import { join } from 'path';
import { read, ROOT } from './files';
import type { Files } from './generators';
import { digestOf } from '../test/disasters/manifests';
import { appliesTo, DISASTERS } from '../test/disasters/suite';
import type { Target } from '../test/disasters/target';
import { recordedRuns, type Run } from '../test/nodes/record';

/** The whole record, and its summary in the manual. */
const PAGES = ['test/engines/README.md', 'docs/reference/engines.md'];

const NOT_RUN = 'not run';
const RESTARTS = ['rolling restart', 'kill -9 of the leader', 'kill -9 of all'];

const table = (head: readonly string[], rows: readonly (readonly (string | number)[])[]): string =>
  rows.length === 0
    ? 'None has run on real nodes.'
    : [
        `| ${head.join(' | ')} |`,
        `|${'---|'.repeat(head.length)}`,
        ...rows.map((row) => `| ${row.join(' | ')} |`),
      ].join('\n');

const distinct = (values: readonly string[]): string[] => [...new Set(values)];
const sum = (runs: readonly Run[], key: 'calls' | 'answered' | 'lost'): number =>
  runs.reduce((total, run) => total + (run[key] ?? 0), 0);

/**
 * How many runs passed, and the pause in the latest of them.
 *
 * @param digest of the present manifests
 */
export function cellOf(runs: readonly Run[], digest?: string): string {
  if (runs.length === 0) return NOT_RUN;
  const passed = runs.filter(({ error }) => error === undefined);
  const count = `${passed.length} of ${runs.length}`;
  const { pause, isByHand } = passed.at(-1) ?? {};
  const isOutdated = digest !== undefined && passed.length > 0 && !passed.some(({ manifests }) => manifests === digest);
  const facts = [
    pause !== undefined && `${pause.toFixed(0)} s`,
    isByHand && 'by hand',
    isOutdated && 'outdated',
  ].filter(Boolean);
  return [passed.length < runs.length ? `**${count}**` : count, ...facts].join(', ');
}

function targets(): Target[] {
  const files = readdirSync(join(ROOT, 'test/engines'))
    .map((folder) => join(ROOT, 'test/engines', folder, 'target.ts'))
    .filter(existsSync);
  return files.flatMap((file) =>
    Object.values<Target>(module.require(file)).filter(({ server }) => server !== undefined),
  );
}

function tablesOf(runs: readonly Run[]): { readonly [name: string]: string } {
  const of = (name: Run['table'], server?: string, event?: string): Run[] =>
    runs.filter(
      (run) => run.table === name && run.server === (server ?? run.server) && run.event === (event ?? run.event),
    );
  const events = (name: Run['table']): string[] => distinct(of(name).map(({ event }) => event));
  const servers = (name: Run['table']): string[] => distinct(of(name).map(({ server }) => server)).sort();
  const [tried, untried] = [true, false].map((hasRun) =>
    targets().filter(({ server }) => of('disasters', server).length > 0 === hasRun),
  );
  const digests = tried.map((target) => digestOf(target));
  const disasters = table(
    ['disaster', ...tried.map(({ server }) => server)],
    tried.length === 0
      ? []
      : DISASTERS.map((disaster) => [
          disaster.name,
          ...tried.map((target, at) =>
            appliesTo(target, disaster) ? cellOf(of('disasters', target.server, disaster.name), digests[at]) : '',
          ),
        ]),
  );
  const illegal = (some: readonly Run[], key: 'swaps' | 'reads'): number =>
    some.filter((run) => run[key] === 'Illegal').length;
  // The runs of `anomalies` are meant to lose writes.
  const judged = runs.filter((run) => run.table !== 'anomalies');
  return {
    summary: table(
      ['server', 'runs that passed', 'writes acknowledged', 'lost'],
      distinct(judged.map(({ server }) => server))
        .sort()
        .map((server) => {
          const own = judged.filter((run) => run.server === server);
          return [
            server,
            `${own.filter(({ error }) => error === undefined).length} of ${own.length}`,
            sum(own, 'answered'),
            sum(own, 'lost'),
          ];
        }),
    ),
    restarts: table(
      ['server', ...RESTARTS, 'other events', 'writes acknowledged', 'lost'],
      servers('restarts').map((server) => {
        const own = of('restarts', server);
        const others = cellOf(
          own.filter(({ event }) => !RESTARTS.includes(event)).map((run) => ({ ...run, pause: undefined })),
        );
        return [
          server,
          ...RESTARTS.map((event) => cellOf(of('restarts', server, event))),
          others,
          sum(own, 'answered'),
          sum(own, 'lost'),
        ];
      }),
    ),
    disasters: [
      disasters,
      ...(untried.length > 0 ? [`Not run on real nodes: ${untried.map(({ server }) => server).join(', ')}.`] : []),
    ].join('\n\n'),
    histories: table(
      [
        'server',
        'histories',
        'not judged',
        'calls',
        'writes acknowledged',
        'lost',
        'swaps not linearizable',
        'with stale reads',
      ],
      servers('disasters').map((server) => {
        const own = of('disasters', server);
        const unjudged = own.filter(({ calls }) => calls === undefined).length;
        return [
          server,
          own.length,
          unjudged,
          sum(own, 'calls'),
          sum(own, 'answered'),
          sum(own, 'lost'),
          illegal(own, 'swaps'),
          illegal(own, 'reads'),
        ];
      }),
    ),
    anomalies: table(
      ['test', 'lost', 'swaps', 'with the reads'],
      events('anomalies').map((event) => {
        const { lost, swaps, reads } = of('anomalies', undefined, event).at(-1)!;
        return [event, lost ?? 'not judged', swaps ?? '', reads ?? ''];
      }),
    ),
    failover: table(
      ['event', 'runs that passed, pause', 'writes acknowledged', 'lost'],
      events('failover').map((event) => {
        const own = of('failover', undefined, event);
        return [event, cellOf(own), sum(own, 'answered'), sum(own, 'lost')];
      }),
    ),
    failures: runs.every(({ error }) => error === undefined)
      ? 'No run has failed.'
      : table(
          ['server', 'event', 'commit', 'load', 'error'],
          runs.flatMap(({ server, event, commit, load, error }) =>
            error === undefined
              ? []
              : [[server, event, commit, load, `\`${error.replaceAll('`', "'").replaceAll('|', '\\|')}\``]],
          ),
        ),
    conditions: runs.length === 0 ? 'The record is empty.' : conditionsOf(runs),
  };
}

function conditionsOf(runs: readonly Run[]): string {
  const loads = runs.map(({ load }) => load).sort((a, b) => a - b);
  const listed = (key: 'kubernetes' | 'cores'): string =>
    distinct(runs.flatMap((run) => run[key]?.toString() ?? [])).join(' and ');
  return (
    `The record has ${runs.length} runs, on Kubernetes ${listed('kubernetes')} with ${listed('cores')} cores. The load average was ` +
    `${loads[0]} to ${loads.at(-1)}, and ${loads[Math.floor(loads.length / 2)]} in the median.`
  );
}

/** The pages, with the text between each `<!-- record: NAME -->` and the next `<!-- end -->` made from the record. */
export function recordPages(): Files {
  const tables = tablesOf(recordedRuns());
  return Object.fromEntries(
    PAGES.map((path) => [
      path,
      read(path).replace(
        /(<!-- record: (\w+) -->)[^]*?(<!-- end -->)/g,
        (_, start, name, end) => `${start}\n${tables[name]}\n${end}`,
      ),
    ]),
  );
}

/** src/images/started.ts */
export function startedCode(): string {
  const servers = distinct(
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
`;
}
