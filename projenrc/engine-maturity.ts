/** The table of docs/reference/status.md. Its cells come from the engines, their suites and the test results. */
import { Testing } from 'cdk8s';
import { databaseOf, engineLink } from './engine-features';
import { markdownTable } from './markdown-table';
import { type Evidence, type Outcome, outcomeOf } from './release-results';
import { suiteFiles } from './suite-files';
import { SUITES } from './suites';
import { unique } from '../src/manifest/grouped';
import { ENGINES } from '../test/engines';
import { type Descriptor, engineOf } from '../test/engines/shared/descriptor';
import { isServerOf } from '../test/engines/shared/digest';
import { recordedRuns } from '../test/nodes/record';

const HEADINGS = [
  'engine',
  'maturity',
  'faults',
  'limits',
  'restore',
  'oldest supported version',
  'versions run by any release',
];

const LAST_NUMBER = 99;
const NUMBERS = Array.from({ length: LAST_NUMBER + 1 }, (_, number) => number);

/** Whether the engine accepts a release, written with as many numbers as the version of its tests. */
function accepts(engine: Descriptor, major: number, minor: number): boolean {
  const version = [major, minor, 0].slice(0, engine.version.split('.').length).join('.');
  try {
    databaseOf(engine, Testing.chart(), { engine: engineOf(engine, { version }) });
    return true;
  } catch {
    return false;
  }
}

function oldestVersion(engine: Descriptor): string {
  // Its `checkVersion` only warns, so that earlier programs keep working.
  if (engine.name === 'zookeeper') return '3.5';
  let major = Number.parseInt(engine.version, 10);
  while (major > 1 && accepts(engine, major, 0) && accepts(engine, major - 1, LAST_NUMBER)) major--;
  if (!engine.version.includes('.')) return String(major);
  return `${major}.${NUMBERS.find((number) => accepts(engine, major, number))}`;
}

/** Undefined if the suite has no file for the engine. */
function outcomeIn(suite: string, engine: string, evidence: Evidence): Outcome | undefined {
  const file = suiteFiles(SUITES.find(({ name }) => name === suite)!).find((path) =>
    path.split(/[/.]/).includes(engine),
  );
  return file === undefined ? undefined : outcomeOf(evidence, suite, file, [engine]);
}

/** The label, and the three results that it follows from. */
export function maturityCells(engine: string, evidence: Evidence): string[] {
  const outcomes = ['engine', 'busy', 'drill'].map((suite) => outcomeIn(suite, engine, evidence));
  const cells = outcomes.map((outcome) => outcome ?? '');
  if (outcomes.every((outcome) => outcome === 'passed')) return ['beta', ...cells];
  return [outcomes[0] === 'passed' ? 'alpha' : 'experimental', ...cells];
}

export function maturityTable(evidence: Evidence): string {
  const passed = recordedRuns().filter(({ error }) => error === undefined);
  const servers = unique(passed.map(({ server }) => server));
  const rows = ENGINES.map((engine) => {
    const own = servers.filter((server) => isServerOf(engine, server));
    const versions = unique(own.map((server) => /\d[\d.]*/.exec(server)![0]));
    versions.sort((a, b) => a.localeCompare(b, 'en', { numeric: true }));
    return [
      engineLink(engine, engine.title),
      ...maturityCells(engine.name, evidence),
      oldestVersion(engine),
      versions.join(', '),
    ];
  });
  return `Release ${evidence.release.version}:\n\n${markdownTable(HEADINGS, rows)}`;
}
