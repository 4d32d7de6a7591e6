/** Goal: the snapshots that the last release wrote still match, and the changelog names what an update restarts. */
import { withNewerTags } from './comparison/regressions';
import { Sample, synthesizeSample, withRestarts } from './comparison/restarts';
import { read } from '../../projenrc/files';
import * as present from '../../src';
import * as snapshots from '../../src/jest';
import { LAST_RELEASE, releasedLibrary, releasedSnapshots } from '../disasters/released-library';
import { ENGINES } from '../engines';
import { postgresql } from '../engines/postgresql/descriptor';

const released = releasedLibrary(LAST_RELEASE);
const stored = releasedSnapshots(LAST_RELEASE);

/** Reloaded ones between others, and some that replace the library's own. */
const parameters = {
  work_mem: '8MB',
  huge_pages: 'off',
  max_connections: '200',
  wal_sender_timeout: '20s',
  TimeZone: 'UTC',
  reserved_connections: '4',
  synchronous_commit: 'off',
  max_wal_size: '2GB',
};
const DATABASES = [
  ...ENGINES.map((descriptor) => ({ descriptor, mode: { options: {} } })),
  { descriptor: postgresql, mode: { options: { parameters, failover: {} } } },
  { descriptor: postgresql, mode: { options: { parameters, standalone: true }, replicas: 1 } },
];
const SAMPLES: Sample[] = Object.values(released.Defaults).flatMap((defaults) =>
  DATABASES.map((database) => ({ ...database, defaults })),
);

const stablePart = (table: object) => Object.entries(table).map(([loss, { writes, acts }]) => [loss, writes, acts]);

const CASES = SAMPLES.map((sample) => [sample.descriptor.name, sample.defaults, sample] as const);

test.each(CASES)('%s with defaults %s keeps its snapshots (%#)', (_name, _defaults, sample) => {
  const [before, after] = [released, present].map((library) => synthesizeSample(library, sample));
  expect(snapshots.overview(after)).toBe(withNewerTags(stored.overview(before)));
  expect(stablePart(snapshots.losses(after))).toEqual(stablePart(stored.losses(before)));
  expect(snapshots.timeline(after, 'roll-image')).toBe(stored.timeline(before, 'roll-image'));
});

test.each(['bootstrap', 'rollback'])('the timeline of %s has no hash', (scenario) => {
  const timeline = snapshots.timeline(synthesizeSample(present, SAMPLES[0]), scenario);
  expect(timeline).toContain('create revision');
  expect(timeline).not.toMatch(/db-[4-9bcdf]{6,}/);
});

test('the changelog has the table of `npm run generate -- restarts`', () => {
  expect(read('CHANGELOG.md')).toBe(withRestarts(read('CHANGELOG.md')));
});
