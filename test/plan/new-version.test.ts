/** Goal: `plan` says what a new major version meets, and its advice for a construct can be synthesized. */
import { answer, answerOf, database, program, server } from './stage';
import { planOfUnits } from '../../src/plan';
import { yaml } from '../input/merge/repository';
import { applierOf, sideOf } from '../tools/versions';

const postgres = (version: string, folder: string) =>
  server('db', {
    image: `postgres:${version}`,
    env: [
      { name: 'PGDATA', value: folder },
      { name: 'POSTGRES_PASSWORD', value: 'example' },
    ],
  });

describe('a new major version', () => {
  const OLD = yaml(postgres('16.9', '/data/16'));

  test('refuses the old folder', () => {
    expect(answer(OLD, yaml(postgres('17.5', '/data/16'))).failing).toEqual(['db/engine-version']);
  });

  test('starts empty in a new folder', () => {
    const { failing, text } = answer(OLD, yaml(postgres('17.5', '/data/17')));
    expect(failing).toEqual(['db/new-volume']);
    expect(text).toContain('starts with an empty database');
  });

  test('only warns if an init container may fill the new folder', () => {
    const written: any = postgres('17.5', '/data/17');
    const upgrade = {
      name: 'upgrade',
      image: 'example.com/pg-upgrade:1',
      volumeMounts: [{ name: 'data', mountPath: '/data' }],
    };
    written.spec.template.spec.initContainers = [upgrade];
    expect(answer(OLD, yaml(written))).toMatchObject({ failing: [], warnings: ['db/engine-version'] });
  });
});

test.each<[upgrade: object, to: string, rollsBack: boolean]>([
  [{ remediation: { retries: 3 } }, '8.4.5', true],
  [{ remediation: { retries: 3 } }, '8.0.43', false],
  [{ remediation: { retries: 3 }, strategy: { name: 'RetryOnFailure' } }, '8.4.5', false],
  [{}, '8.4.5', false],
])('a HelmRelease with the upgrade %j takes MySQL 8.0.42 to %s', (upgrade, to, rollsBack) => {
  const applier = applierOf('Flux HelmRelease', 'default', { objects: [], settings: { spec: { upgrade } } });
  const [before, after] = ['8.0.42', to].map((tag) =>
    sideOf(
      [server('db', { image: `mysql:${tag}`, volumeMounts: [{ name: 'data', mountPath: '/var/lib/mysql' }] })],
      applier,
    ),
  );
  expect(answerOf(planOfUnits([{ before, after }])).text.includes('Flux rolls the release back')).toBe(rollsBack);
});

describe('the advice for PostgreSQL 17 to 18', () => {
  const at = (version: string, options = '', props = '') =>
    program(database('db', `engine: Engine.postgresql({ version: '${version}', ${options} }), ${props}`));

  test.each([
    ['the official image', () => ''],
    ['an image of your own', (version: string) => `image: 'example.com/postgres:${version}.1'`],
  ])('passes with %s', (_, props) => {
    const old = at('17', '', props('17'));
    const [, code] = /add (upgradeFrom: \{[^}]*\})/.exec(answer(old, at('18', '', props('18'))).text)!;
    expect(answer(old, at('18', code, props('18'))).failing).toEqual([]);
  });

  test('names no upgradeFrom for a standalone server, which refuses that', () => {
    const [needed, preview] = ['replicas: 1', 'replicas: 1, mayStartEmpty: true'].map(
      (props) => answer(at('17', 'standalone: true', props), at('18', 'standalone: true', props)).text,
    );
    expect(needed).toContain('remove standalone in a merge of its own');
    expect(preview).toContain('give it another name');
    expect(needed + preview).not.toContain('upgradeFrom');
  });

  test('passes for a preview under another name', () => {
    const preview = (name: string, version: string) =>
      program(
        database(
          name,
          `engine: Engine.postgresql({ version: '${version}', standalone: true }), replicas: 1, mayStartEmpty: true`,
        ),
      );
    expect(answer(preview('db', '17'), preview('db18', '18')).failing).toEqual([]);
  });
});
