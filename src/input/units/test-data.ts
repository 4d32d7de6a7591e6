import { posix } from 'path';
import { isChartFile, isPartOfChart } from '../charts/files';
import { isBelow } from './paths';
import { once } from '../../manifest/once';

const FOLDER =
  /^_*(?:test[-_]?(?:data|files|cases?|fixtures|resources|assets)|fixtures?|golden(?:[-_]?files)?|snapshots__|tests|(?:e2e|integration|unit)[-_]?tests?)_*$/i;
/** These are also names of environments. */
const TESTS = /^(?:test|e2e)$/i;
const FILE = /(?:^|[._-])golden[._-]|_test\.\w+$/i;

const ENVIRONMENTS = /^(?:overlays?|envs?|environments?|clusters?|stages?|namespaces?)$/i;
const OTHER_ENVIRONMENT = /^(?:prod(?:uction)?|prd|live|stag(?:e|ing)|dev(?:elopment)?|qa|uat)$/i;

/** `apps` for `apps/prod/db.yaml`. */
function parentsOfEnvironments(path: string): string[] {
  const names = posix.dirname(path).split('/');
  return names.flatMap((name, at) => (OTHER_ENVIRONMENT.test(name) ? names.slice(0, at).join('/') : []));
}

/**
 * Tests whether a file is input or expected output of tests, by its path. Only the part below the named folders counts:
 * `prove test/` is about these files.
 *
 * @param paths all files, which show whether a folder `test` is one of several environments
 */
function testDataAmong(paths: readonly string[], named: readonly string[]): (path: string) => boolean {
  const withEnvironments = once(() => new Set(paths.flatMap(parentsOfEnvironments)));
  const files = new Set(named);
  const folders = [...named].sort((a, b) => b.length - a.length);
  return (path) => {
    if (files.has(path) || !/test|e2e|fixture|golden|snapshot/i.test(path)) return false;
    const folder = folders.find((candidate) => isBelow(candidate, path));
    if (folder === undefined) return false;
    const names = posix.dirname(path).split('/');
    const first = folder === '.' ? 0 : folder.split('/').length;
    const isEnvironment = (at: number): boolean =>
      ENVIRONMENTS.test(names[at - 1] ?? '') || withEnvironments().has(names.slice(0, at).join('/'));
    return (
      FILE.test(posix.basename(path)) ||
      names.some((name, at) => at >= first && (FOLDER.test(name) || (TESTS.test(name) && !isEnvironment(at))))
    );
  };
}

/** The test data among the files, by their paths alone. */
export const namedAsTests = (paths: readonly string[], named: readonly string[]): ReadonlySet<string> =>
  new Set(paths.filter(testDataAmong(paths, named)));

/**
 * The files of `namedAsTests` that nothing applies.
 *
 * @param applied the folders that the user named or chose, and those that Flux or Argo CD points at
 */
export function testDataIn(
  paths: readonly string[],
  byName: ReadonlySet<string>,
  applied: readonly string[],
): string[] {
  if (byName.size === 0) return [];
  const charts = new Set(
    paths.filter((path) => isChartFile(path) && !byName.has(path)).map((path) => posix.dirname(path)),
  );
  const isWithinUnit = testDataAmong(paths, [...new Set(applied)]);
  return [...byName].filter((path) => isWithinUnit(path) && !isPartOfChart(charts, path));
}
