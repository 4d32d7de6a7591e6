/** The first table of docs/reference/status.md. Its labels follow from the results of the release. */
import { Testing } from 'cdk8s';
import type { Measurements } from './measurements';
import { type Release, resultOf } from './release';
import { unique } from '../../src/manifest/grouped';
import { ENGINES } from '../../test/engines';
import { type Descriptor, engineOf, isServerOf } from '../../test/engines/shared/descriptor';
import { databaseOf, engineLink } from '../engine-features';
import { markdownTable } from '../markdown-table';
import { GATE } from '../suites/gate';
import { filesOf } from '../suites/part';

const HEADINGS = ['engine', 'maturity', 'oldest supported version', 'versions run by any release'];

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

/** Whether a suite has a file for the engine, and has passed. */
function hasPassed(release: Release, suite: string, engine: string): boolean {
  const files = GATE.find(({ name }) => name === suite)!.parts.flatMap((part) => filesOf({ part }));
  return files.some((path) => path.split(/[/.]/).includes(engine)) && resultOf(release, suite) === 'passed';
}

export function labelOf(release: Release, engine: string): 'beta' | 'alpha' | 'experimental' {
  const passed = (suite: string): boolean => hasPassed(release, suite, engine);
  if (['faults', 'limits', 'restores'].every(passed)) return 'beta';
  return ['faults', 'alpha'].some(passed) ? 'alpha' : 'experimental';
}

export function maturityTable(release: Release, { started }: Measurements): string {
  const rows = ENGINES.map((engine) => {
    const own = started.filter((server) => isServerOf(engine, server));
    const versions = unique(own.map((server) => /\d[\d.]*/.exec(server)![0]));
    versions.sort((a, b) => a.localeCompare(b, 'en', { numeric: true }));
    return [
      engineLink(engine, engine.title),
      labelOf(release, engine.name),
      oldestVersion(engine),
      versions.join(', '),
    ];
  });
  return `Release ${release.version}:\n\n${markdownTable(HEADINGS, rows)}`;
}
