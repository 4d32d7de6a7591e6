/** Compares what the present code and each release synthesize for a program. */
import { findObjections, findOverviewChanges } from './objections';
import { findRegressions } from './regressions';
import { Program, Release, synthesize, Variation } from './synthesis';
import * as library from '../../../src';
import { LAST_RELEASE, releasedLibrary, releasedSurface, VERSIONS } from '../../disasters/released-library';

export const RELEASES: Release[] = VERSIONS.map((version) => ({
  version,
  library: releasedLibrary(version),
  surface: releasedSurface(version),
}));
/** A plan takes longer than the comparison. test/engines/updates.test.ts plans the samples of all releases. */
export const PLANNED = RELEASES.filter(({ version }) => ['1.3.0', LAST_RELEASE].includes(version));
const PRESENT: Release = { version: 'present', library };

/** The first has no StatefulSet, and the API server would reject the second. */
const WITHOUT_OVERVIEW = ['examples/postgresql/first-try.ts', 'names for Helm and sed'];

/** Differences that stay. Each pattern is for a line that begins with the release. */
const ACCEPTED: readonly { readonly pattern: RegExp; readonly reason: string }[] = [
  {
    pattern: /^1\.0\.0 list: volumeMounts of metrics /,
    reason: "Since 1.1.0, MySQL's exporter logs in at the socket, which it mounts.",
  },
  {
    pattern: /^1\.2\.0 plan: db-accounts\/rejected: spec\.selector: .*production-web/,
    reason: "In 1.2.0, the library's Deployment took the place of the user's own db-accounts, which now comes back.",
  },
  {
    pattern: /^1\.[012]\.0 list: env of (upload|download) /,
    reason: 'These containers keep their variables under a patch that creates the list: database-operation.test.ts.',
  },
  {
    pattern: /^0\.0\.0 image: (postgres:\d+-trixie|\S+postgres-exporter:v0\.19\.0) /,
    reason: 'Databases run with these since 1.0.0. A tag without its system could change the collation under them.',
  },
  {
    pattern: /^1\.0\.0 image: (busybox:1\.37\.0-musl|nats:[\d.]+-alpine) /,
    reason: 'Since 1.1.0, etcd and NATS run scripts before they start, and their images have no shell.',
  },
  {
    pattern: /^1\.0\.0 pod: CronJob \S+-repair /,
    reason: 'Programs of 1.1.0 rely on the repairs of Cassandra. Without them, deleted rows reappear.',
  },
  {
    pattern: /^1\.2\.0 order: .* were \[etcd,members,patched\], and are \[etcd,patched,members\]/,
    reason:
      'The side-car has its index of 1.1.0 again. Patches with its index of 1.2.0 keep that order: container-order.test.ts.',
  },
  {
    pattern: /^1\.2\.0 right: (\S+)-(accounts may (create|get|patch)|pooler may get) secrets\/\1-pooler-logins /,
    reason: "The pooler reads this Secret instead of the one with the administrator's password.",
  },
];

interface Run {
  readonly variation: Variation;
  readonly defaults?: library.Defaults;
}

/** One line for each difference from a release that is not accepted. */
export function compareWithReleases(program: Program, runs: readonly Run[]): string[] {
  const found: string[] = [];
  for (const { variation, defaults } of runs) {
    if (program.needsDefaults && defaults === undefined) continue;
    const after = synthesize(program, PRESENT, variation, defaults);
    // Otherwise a program that no release can run would pass.
    const mustRun = variation === 'as written' && (defaults === undefined || program.needsDefaults);
    if (mustRun && after instanceof Error) throw after;
    const run = defaults === undefined ? variation : `${variation}, defaults ${defaults}`;
    for (const release of RELEASES) {
      const before = synthesize(program, release, variation, defaults);
      if (before instanceof Error) continue;
      const regressions = findRegressions(before, after);
      const isPlanned = variation === 'as written' && !program.isPartial && PLANNED.includes(release);
      if (isPlanned && !(after instanceof Error)) {
        regressions.push(...findObjections(before, after));
        // 1.3.0 is the first release with `overview`. Without `defaults`, it gave a right that was not asked for.
        const hasOverview = release.version === '1.3.0' && defaults && !WITHOUT_OVERVIEW.includes(program.name);
        if (hasOverview) regressions.push(...findOverviewChanges(before, after));
      }
      found.push(...regressions.map((regression) => `${release.version} ${regression} (${run})`));
    }
  }
  return found.filter((line) => !ACCEPTED.some(({ pattern }) => pattern.test(line)));
}
