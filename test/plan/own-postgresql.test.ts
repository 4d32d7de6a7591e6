/** Goal: a mistake that `plan` finds for a plain server of PostgreSQL, it also finds under Patroni. */
import { Size, Testing } from 'cdk8s';
import { Node, NodeLabelQuery } from 'cdk8s-plus-28';
import { planOf } from './manifests';
import { Backups, Bucket, Engine, StatefulDatabase } from '../../src';
import type { PostgresqlOptions, StatefulDatabaseProps } from '../../src';
import { effectsText } from '../../src/report/plan/effects';
import { planText } from '../../src/report/plan/text';
import { yamlOf } from '../prove/rules/database';

interface Program extends Partial<StatefulDatabaseProps> {
  readonly options?: Partial<PostgresqlOptions>;
  readonly extensions?: string[];
  readonly edit?: (database: StatefulDatabase) => unknown;
}

function synthesize({ options, extensions, edit, ...props }: Program, standalone?: boolean): string {
  const chart = Testing.chart();
  const engine = Engine.postgresql({ version: '17', standalone, ...options });
  const usual = { engine, replicas: 1, storage: Size.gibibytes(10) };
  const database = new StatefulDatabase(chart, 'db', { ...usual, ...props });
  edit?.(database);
  database.addDatabase('shop', { extensions });
  return yamlOf(Testing.synth(chart));
}

const textOf = (before: string, after: string): string => planText(planOf(before, after)).replace(/\s+/g, ' ');

describe.each([
  ['standalone', true],
  ['with failover', undefined],
])('%s', (_, standalone) => {
  const answer = (before: Program | undefined, after: Program): string =>
    textOf(before ? synthesize(before, standalone) : '', synthesize(after, standalone));

  test.each<Program>([
    { options: { version: '17-bookworm' } },
    { image: 'pgvector/pgvector:pg17' },
    { image: 'pgvector/pgvector:0.8.0-pg17' },
    { image: 'postgis/postgis:17-3.5' },
  ])('%j has another C library', (other) => {
    expect(answer({}, other)).toMatch(/BREAKS.*may sort text otherwise than glibc 2.41.*Exit 1/);
    expect(answer(other, {})).toMatch(/BREAKS.*glibc 2.41 may sort text otherwise.*Exit 1/);
  });

  test.each(['postgres:17.6', 'example.com/database:17'])('%s may have another one', (image) =>
    expect(answer({}, { image })).toMatch(/WARNING.*does not show its C library.*Exit 0/),
  );

  test('a mirror has the same one', () =>
    expect(answer({}, { image: 'example.com/postgres:17.6-trixie' })).not.toMatch(/C library|sort text/));

  test.each([
    ['17', 'vector', 'pgvector/pgvector:pg17-trixie'],
    ['16-bookworm', 'vector', 'pgvector/pgvector:pg16-bookworm'],
    ['18', 'postgis', 'postgis/postgis:18-3.6'],
  ])('for %s with %s, the advice is %s, which passes', (version, extension, image) => {
    const before = { options: { version } };
    const after = { ...before, extensions: [extension] };
    expect(answer(before, after)).toContain(`image: '${image}'`);
    expect(answer(before, { ...after, image })).toMatch(/^(?!.*(?:C library|sort text)).*Exit 0/);
  });

  test('no image with another C library is advised', () =>
    expect(answer({}, { extensions: ['postgis'] })).toContain('FROM docker.io/library/postgres:17-trixie'));

  const resources = { memory: { request: Size.gibibytes(1), limit: Size.gibibytes(1) } };
  const onArm = ({ workload }: StatefulDatabase) =>
    workload.scheduling.attract(Node.labeled(NodeLabelQuery.is('kubernetes.io/arch', 'arm64')));

  test.each<[string, Program]>([
    ['network file system', { storageClassName: 'nfs-client' }],
    ['98% of its memory limit', { resources, options: { parameters: { shared_buffers: '1000MB' } } }],
    ['names no release of Debian', { image: 'postgres:17' }],
    ['amd64', { image: 'postgis/postgis:17-3.5', edit: onArm }],
  ])('a new database is told of: %s', (words, program) => expect(answer(undefined, program)).toContain(words));
});

test('a new certificate restarts the servers, and no other pod is taken for one', () => {
  const bucket = Bucket.s3({ name: 'backups', region: 'eu-central-1', secretName: 'key' });
  const before = synthesize({ replicas: 3, tls: false });
  const after = synthesize({ replicas: 3, backups: Backups.toBucket(bucket), edit: (db) => db.addCertificate() });
  const text = textOf(before, after);
  expect(text).toMatch(/ROLLS db .*restarts db-2, db-1, db-0.*only those with encryption can connect/);
  expect(text).not.toMatch(/without a restart|keeps its old certificate/);
  expect(effectsText(planOf(before, after))?.match(/\d+ databases? \w+/g)).toEqual(['1 database restarts']);
});
