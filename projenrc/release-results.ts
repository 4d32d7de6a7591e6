/** What the recorded results of the suites say about the manifests of one release. */
import type { FullRun } from './full-run';
import type { SuiteResult } from './suite-results';
import { ENGINES } from '../test/engines';

/** `earlier`: it has passed, with other manifests than those of the release. */
export type Outcome = 'passed' | 'earlier' | 'failed' | 'not run';

export interface Evidence {
  readonly release: FullRun;
  readonly results: readonly SuiteResult[];
}

/** The latest run of a file, for the manifests of these engines. */
export function outcomeOf(
  { release, results }: Evidence,
  suite: string,
  file: string,
  engines: readonly string[],
): Outcome {
  const own = results.filter((each) => each.suite === suite && (each.files ?? [each.file]).includes(file));
  const latest = own.sort((a, b) => a.date.localeCompare(b.date)).at(-1);
  if (latest === undefined) return 'not run';
  if (latest.result === 'failed') return 'failed';
  const digests = engines.map((name) => release.manifests[ENGINES.findIndex((engine) => engine.name === name)]);
  return digests.every((digest) => latest.manifests?.includes(digest)) ? 'passed' : 'earlier';
}
