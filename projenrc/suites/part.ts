import { globsToMatcher } from 'jest-util';
import { repositoryFiles } from '../files';
import type { NeedName } from '../needs';

/** Commands and test files that run with the same programs and settings. */
export interface Part {
  readonly name: string;
  readonly needs: readonly NeedName[];
  /** Whether it runs the package as jsii compiles it. */
  readonly isCompiled?: boolean;
  /** Whether it reads data from outside of the repository (test/outside-data.ts). GitHub's runners do not have them. */
  readonly hasOutsideData?: boolean;
  /** Shell commands, which run before jest. */
  readonly commands?: readonly string[];
  /** Globs of the files for jest, below `test`. */
  readonly files?: readonly string[];
  /** A regular expression for the names of the tests to run. Each file must have such a test. */
  readonly only?: string;
  readonly env?: Readonly<Record<string, string>>;
  /** The time limit of one test, in minutes. Default: 30. */
  readonly testMinutes?: number;
  /** Whether its files may run at the same time. Servers that starve look like servers that fail, so most may not. */
  readonly isParallel?: boolean;
  /** Whether jest starts as in `npm test`. In a new clone, that saves the minute in which ts-jest fills its cache. */
  readonly isPrecompiled?: boolean;
  /** Whether each file is a step of its own, so that an interrupted run repeats at most one file. */
  readonly isByFile?: boolean;
  /** Whether jest runs in a network namespace with only loopback, which needs root. Downloads belong in `commands`. */
  readonly isOffline?: boolean;
}

export interface Suite {
  readonly name: string;
  /** The text for test/README.md, in Markdown. */
  readonly checks: string;
  /** The planned time on two cores, with installations. The workflows derive their time limits from it. */
  readonly minutes: number;
  readonly parts: readonly Part[];
}

/** What passes or fails as a whole: a part, or some of its files. */
export interface Step {
  readonly part: Part;
  /** Paths below `test`. Default: all files of the part. */
  readonly files?: readonly string[];
}

/** The tools that install and run the servers of all engines. */
export const SERVERS: readonly NeedName[] = ['nodes', 'gcc', 'go', 'java', 'python'];

let testFiles: readonly string[] | undefined;

/** The paths below `test` that match one of these globs. */
export function filesMatching(globs: readonly string[]): string[] {
  if (globs.length === 0) return [];
  testFiles ??= repositoryFiles().flatMap((path) => (path.startsWith('test/') ? path.slice('test/'.length) : []));
  return testFiles.filter(globsToMatcher([...globs])).sort();
}

export const filesOf = ({ part, files }: Step): readonly string[] => files ?? filesMatching(part.files ?? []);

/** The files of which these parts run every test. */
export const wholeFilesOf = (parts: readonly Part[]): string[] =>
  parts.flatMap((part) => (part.only === undefined ? filesOf({ part }) : []));

export const stepsOf = (part: Part): Step[] =>
  part.isByFile ? filesOf({ part }).map((file) => ({ part, files: [file] })) : [{ part }];

/** The arguments of `npm run suite` that run this step. */
export const nameOf = ({ part, files = [] }: Step): string => [part.name, ...files].join(' ');
