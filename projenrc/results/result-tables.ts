/** The tables of the manual that show the results of a release, and measured downtimes. */
import { DOWNTIMES, type Measurements, OUTAGE_EVENTS, type QuotedEvent } from './measurements';
import { type Release, sumOf } from './release';
import { inProse } from '../../src/base/format';
import { ENGINES } from '../../test/engines';
import { isServerOf } from '../../test/engines/shared/descriptor';
import { type Cells, markdownTable } from '../markdown-table';
import { SUITES } from '../suites/gate';
import { NEVER, type Turn } from '../suites/pool';

export const byServer = <Row extends { readonly server: string }>(rows: readonly Row[]): [string, readonly Row[]][] =>
  [...Map.groupBy(rows, ({ server }) => server)].sort(([a], [b]) => a.localeCompare(b, 'en'));

/** A table whose rows begin with a server, and the engines that it lacks. */
function serversTable(head: Cells, rows: readonly Cells[]): string {
  const table = markdownTable(['server', ...head], rows);
  const missing = ENGINES.filter((engine) => !rows.some(([server]) => isServerOf(engine, String(server))));
  return missing.length === 0 ? table : `${table}\n\nNot run: ${inProse(missing.map(({ title }) => title))}.`;
}

export function suitesTable({ version, suites }: Release): string {
  const rows = SUITES.map(({ name }) => {
    const own = suites.find(({ suite }) => suite === name);
    if (own === undefined) return [`\`${name}\``, '**not run**', '', ''];
    const passed = own.flaky === undefined ? 'passed' : 'passed, in part on a second try';
    return [`\`${name}\``, own.result === 'passed' ? passed : '**failed**', own.commit, own.minutes];
  });
  return markdownTable(['suite', `result for ${version}`, 'commit', 'minutes'], rows);
}

export function poolSentences({ version, pool }: Release, turns: readonly Turn[]): string {
  const failed = pool.filter(({ result }) => result === 'failed').map(({ suite }) => `\`${suite}\``);
  const failure = failed.length > 0 ? `, and **these have failed**: ${inProse(failed)}` : '';
  const dates = turns.flatMap(({ date }) => (date === NEVER ? [] : [date])).sort();
  const oldest = dates.length === 0 ? '' : ` The oldest of their latest runs is from ${dates[0]}.`;
  return (
    `Of the ${turns.length} files of the pool, ${pool.length} have run with ${version}${failure}.` +
    ` ${dates.length} have run with any release.${oldest}`
  );
}

export function writesTable({ suites, pool }: Release): string {
  const rows = byServer([...suites, ...pool].flatMap(({ writes = [] }) => writes)).map(([server, own]) => [
    server,
    sumOf(own, ({ events }) => events),
    sumOf(own, ({ acknowledged }) => acknowledged),
    sumOf(own, ({ lost }) => lost),
  ]);
  return serversTable(['events', 'writes acknowledged', 'lost'], rows);
}

function downtimeCell(event: QuotedEvent | undefined): string {
  if (event === undefined) return 'not run';
  if (event.hasFailed) return 'failed';
  return event.pause === undefined ? 'not measured' : `${event.pause.toFixed(0)} s`;
}

export function downtimeTable({ events }: Measurements): string {
  const names = Object.values(DOWNTIMES);
  const shown = events.filter(({ table, event }) => table === 'engine' && names.includes(event));
  const rows = byServer(shown).map(([server, own]) => [
    server,
    inProse([...Map.groupBy(own, ({ version }) => version).keys()]),
    ...names.map((name) => downtimeCell(own.find(({ event }) => event === name))),
  ]);
  return serversTable(['release', ...Object.keys(DOWNTIMES)], rows);
}

function zoneCell(event: QuotedEvent | undefined): string {
  if (event === undefined || event.hasFailed) return downtimeCell(event);
  return `${event.lost} lost, pause of ${downtimeCell(event)}`;
}

function recoveryPointCell(event: QuotedEvent | undefined): string {
  if (event === undefined) return '';
  return event.hasFailed ? 'failed' : `the last ${event.recoveryPoint} s lost`;
}

export function outagesTable({ events }: Measurements): string {
  const rows = byServer(events.filter(({ table }) => table === 'outages')).map(([server, own]) => {
    const find = (name: string): QuotedEvent | undefined => own.find(({ event }) => event === name);
    const { zone, dumps, continuous } = OUTAGE_EVENTS;
    return [server, zoneCell(find(zone)), recoveryPointCell(find(dumps)), recoveryPointCell(find(continuous))];
  });
  return markdownTable(['server', 'a zone', 'the cluster, with dumps', 'with continuous backups'], rows);
}

export function forcedLossesTable({ events }: Measurements): string {
  const losses = events.filter(({ table, lost = 0 }) => table === 'anomalies' && lost > 0);
  return markdownTable(
    ['test', 'release', 'writes lost'],
    losses.map(({ event, version, lost }) => [event, version, lost!]),
  );
}
