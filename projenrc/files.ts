import { execFileSync } from 'child_process';
import { existsSync, readdirSync, readFileSync } from 'fs';
import { join } from 'path';

export const ROOT = join(__dirname, '..');

/** The text of files, by their paths in the repository. */
export type Files = Readonly<Record<string, string>>;

export const read = (path: string): string => readFileSync(join(ROOT, path), 'utf8');

/** The paths of all files that git does not ignore. */
export function repositoryFiles(): string[] {
  const listed = execFileSync('git', ['ls-files', '-z', '--cached', '--others', '--exclude-standard'], {
    cwd: ROOT,
    encoding: 'utf8',
  });
  return listed.split('\0').filter((path) => path !== '' && existsSync(join(ROOT, path)));
}

/** The files of `npm test` and of the part `extended` whose source matches, as paths below `test`. */
export function globsOfTestsWith(source: RegExp): string[] {
  const paths = readdirSync(join(ROOT, 'test'), { recursive: true, encoding: 'utf8' }).map((path) =>
    path.replaceAll('\\', '/'),
  );
  return paths.filter((path) => /\.(test|extended)\.ts$/.test(path) && source.test(read(`test/${path}`))).sort();
}

/** Jest's options for globs below `test`. An option has to follow them, or jest reads the next argument as a glob. */
export const testMatch = (globs: readonly string[]): string[] =>
  globs.map((glob) => `--testMatch=<rootDir>/test/${glob}`);
