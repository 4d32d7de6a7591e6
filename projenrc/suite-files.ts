import { globsToMatcher } from 'jest-util';
import { repositoryFiles } from './files';
import type { Suite } from './suites';

/** The files that jest runs for a suite, as paths below `test`. */
export function suiteFiles({ files = [] }: Suite): string[] {
  if (files.length === 0) return [];
  const paths = repositoryFiles().filter(globsToMatcher(files.map((glob) => `test/${glob}`)));
  return paths.map((path) => path.slice('test/'.length));
}
