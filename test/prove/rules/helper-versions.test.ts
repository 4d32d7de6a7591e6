/** Goal: `prove` and `plan` stop a release of the servers that their helpers cannot back up, and warn of an unknown one. */
import { Chart, Size, Testing, Yaml } from 'cdk8s';
import { Backups, Bucket, DatabaseEngine, Engine, StatefulDatabase, StatefulDatabaseProps } from '../../../src';
import { planOfUnits } from '../../../src/plan';
import { prove } from '../../../src/prove';
import { planText } from '../../../src/report/plan/text';
import { read } from '../../plan/manifests';

const PERCONA = 'mirror.example/percona/percona-distribution-postgresql';
const backups = Backups.toBucket(Bucket.s3({ name: 'backups', region: 'eu-central-1', secretName: 'key' }));

function textOf(
  engine: DatabaseEngine,
  props: Partial<StatefulDatabaseProps> = {},
  edit = (_: StatefulDatabase): unknown => _,
): string {
  const chart = new Chart(Testing.app(), 'chart', { namespace: 'shop' });
  const usual = { replicas: 3, storage: Size.gibibytes(10), clients: [], backups };
  edit(new StatefulDatabase(chart, 'db', { ...usual, engine, ...props }));
  return Yaml.stringify(...Testing.synth(chart));
}

const findingsOf = (text: string) =>
  prove({ ...read(text), files: 1 }, { guarantees: ['hygiene/helper-versions'] }).sets.flatMap(
    ({ diagnostics }) => diagnostics,
  );

const postgresql = (version: string, tag?: string, from?: string): DatabaseEngine =>
  Engine.postgresql({
    version,
    failover: { patroniImage: tag && `${PERCONA}:${tag}` },
    upgradeFrom: from === undefined ? undefined : { version: from },
  });

test.each<[string, string | undefined, string[]]>([
  ['18', undefined, []],
  ['19', undefined, []],
  ['18', '17.11.1-1', ['warning']],
  ['18', '17.12.1-2', []],
  ['19', '17.11.1-1', ['error']],
  ['19', '17.10-1', ['error']],
  ['19.1', '18.4-1', ['error']],
  ['19', '17.11.1-3', ['warning']],
  ['19', '18.7.1-2', []],
  ['19', '19.0.1-2', []],
  ['19', '17', []],
  ['20', undefined, ['warning']],
])('PostgreSQL %s with the tag %s of Percona: %j', (version, tag, severities) => {
  expect(findingsOf(textOf(postgresql(version, tag))).map(({ severity }) => severity)).toEqual(severities);
});

test.each([
  [undefined, 0],
  ['mirror.example/pgbouncer:1.26.2', 0],
  ['mirror.example/pgbouncer:1.26', 0],
  ['mirror.example/pgbouncer:1.26.1', 1],
  ['mirror.example/pgbouncer:1.25.2-202601010000-trixie', 1],
])('a pooler with the image %s has %i warnings', (image, count) => {
  const findings = findingsOf(textOf(postgresql('17'), {}, (database) => database.addPooler({ image })));
  expect(findings.map(({ reason }) => reason)).toEqual(Array(count).fill(expect.stringContaining('CVE-2026-145683')));
});

test('without backups, only Patroni counts', () => {
  expect(findingsOf(textOf(postgresql('19', '17.11.1-1'), { backups: undefined }))).toEqual([]);
  expect(findingsOf(textOf(postgresql('20'), { backups: undefined }))).toMatchObject([
    { severity: 'warning', message: expect.stringContaining('Patroni') },
  ]);
});

test("the tag of the user's own image does not hide the release", () => {
  const text = textOf(postgresql('19', '17.11.1-1'), { image: 'registry.example/our-database:2' });
  expect(findingsOf(text)).toMatchObject([{ severity: 'error' }]);
});

test.each([
  ['2.14.7', 0],
  ['2.15.0', 1],
])('NATS %s with backups has %i warnings', (version, count) => {
  expect(findingsOf(textOf(Engine.nats({ version })))).toHaveLength(count);
});

function planned(before: DatabaseEngine, after: DatabaseEngine): string {
  const unit = { before: read(textOf(before)), after: read(textOf(after)) };
  return planText(planOfUnits([unit])).replace(/\s+/g, ' ');
}

test('plan stops the upgrade, and passes it with the advised image or with the default', () => {
  const text = planned(postgresql('18', '17.11.1-1'), postgresql('19', '17.11.1-1', '18'));
  expect(text).toMatch(/BREAKS.*pgBackRest 2\.59\.0.*Exit 1/);
  const [, tag] = /patroniImage: '[^']*:([^']*)'/.exec(text)!;
  expect(planned(postgresql('18', '17.11.1-1'), postgresql('19', tag, '18'))).toMatch(/^(?!.*pgBackRest 2).*Exit 0/);
  expect(planned(postgresql('18'), postgresql('19', undefined, '18'))).toMatch(/^(?!.*pgBackRest 2).*Exit 0/);
});

test('plan warns of a release that the library does not know', () => {
  expect(planned(postgresql('19'), postgresql('20', undefined, '19'))).toMatch(
    /WARNING.*only known to support.*Exit 0/,
  );
});
