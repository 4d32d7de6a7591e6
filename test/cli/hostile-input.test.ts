/** Goal: small input gets an answer. Each of these would take minutes, or all memory, without its bound. */
import { writeFileSync } from 'fs';
import { join } from 'path';
import { runCli, STATEFUL_SET, temporaryFolder } from './fake';
import { scheduleProblem } from '../../src/admission/cron-schedule';
import { schemaErrors } from '../../src/admission/custom-resource';
import { MAX_ADOPTED_REPLICAS } from '../../src/adopt/release/find-release';
import { CORE } from '../../src/cli/core';
import { envsubst } from '../../src/input/gitops/envsubst';
import { glob } from '../../src/input/units/glob';
import { MAX_QUANTITY_LENGTH, parseQuantity } from '../../src/manifest/quantity';
import { adopted } from '../adopt/adopted';
import { recordingOf } from '../diagnose/recordings';
import { yamlValue } from '../../src/manifest/yaml';

const folder = temporaryFolder();
const set = (): any => JSON.parse(JSON.stringify(yamlValue(STATEFUL_SET)));

function fileOf(name: string, objects: readonly object[]): string {
  writeFileSync(join(folder(), name), objects.map((object) => JSON.stringify(object)).join('\n---\n'));
  return join(folder(), name);
}

test('a schedule with forty units and a wrong end is refused', () => {
  expect(scheduleProblem(`@every ${'11s'.repeat(40)}x`)).toContain('invalid duration');
  expect(['11s'.repeat(40), '1.h', '.5h1.25m'].map((each) => scheduleProblem(`@every ${each}`))).toEqual([
    undefined,
    undefined,
    undefined,
  ]);
});

test("the pattern of a user's schema runs as in Go, and a huge one is left out", () => {
  const errorsOf = (pattern: string, spec: string) => schemaErrors({ spec }, { properties: { spec: { pattern } } });
  expect(errorsOf('^(a+)+$', `${'a'.repeat(60)}!`)).toHaveLength(1);
  expect([errorsOf('^[[:alpha:]]+\\z', 'ab'), errorsOf('(?i)^a$', 'b')].map(({ length }) => length)).toEqual([0, 1]);
  expect(errorsOf(`^${'(?:a?){1000}'.repeat(3)}$`, 'b')).toHaveLength(1);
  expect(errorsOf(`^${'(?:a?){1000}'.repeat(330)}$`, 'b')).toEqual([]);
});

test('a quantity is read up to its limit', () => {
  expect(parseQuantity('9'.repeat(MAX_QUANTITY_LENGTH))).toMatchObject({ format: 'DecimalSI' });
  expect(parseQuantity('9'.repeat(MAX_QUANTITY_LENGTH + 1))).toContain('more than 1000 characters');
});

test('variables of Flux that multiply each other stay as they are written', () => {
  const variables = { A: 'a'.repeat(30_000) };
  expect(envsubst('${A}'.repeat(30_000), variables).text).toMatch(/^a+(?:\$\{A\})+$/);
  expect(envsubst('${A//a/${A}}', variables).text).toBe('${A}');
});

test('a pattern of paths with many choices and stars is matched', () => {
  expect(glob('{a,b}'.repeat(8) + '*a'.repeat(50_000), true)('a.yaml')).toBe(false);
});

const doubling = Array.from({ length: 2000 }, (_, i) => ({ name: `V${i + 1}`, value: `$(V${i})$(V${i})` }));

test.each([
  ['variables that double each other', { env: [{ name: 'V0', value: 'nginx ' }, ...doubling] }],
  [
    'a script that repeats a long variable',
    { command: ['sh', '-c', `A=${'x'.repeat(20_000)}; run ${'$A'.repeat(20_000)}`] },
  ],
  ['many hosts in one command', { args: ['a@'.repeat(50_000)] }],
  ['here-documents without an end', { command: ['sh', '-c', '<<a b\n'.repeat(10_000)] }],
])('plan ends for %s', (_, fields) => {
  const changed = set();
  Object.assign(changed.spec.template.spec.containers[0], fields);
  const { out } = runCli(
    ['plan', fileOf('old.yaml', [set()]), fileOf('new.yaml', [changed]), '--output', 'json'],
    CORE,
  );
  expect(JSON.parse(out).sets[0].outcome).toBe('configured');
});

describe('two billion replicas', () => {
  const withReplicas = (replicas: number, object = set()) => ({ ...object, spec: { ...object.spec, replicas } });
  const MOST = 2 ** 31 - 1;

  test('leave a stated guarantee undecided or refuted', () => {
    const metadata = {
      name: 'web',
      annotations: { 'cdk8s-stateful/guarantees': 'at least 2 ready during update, drain' },
    };
    const { out } = runCli(
      ['prove', fileOf('set.yaml', [{ ...withReplicas(MOST), metadata }]), '--output', 'json'],
      CORE,
    );
    expect(out).toContain('stated/at-least-ready');
    expect(JSON.parse(out).exitCode).not.toBe(0);
  });

  test('are diagnosed', () => {
    const { objects } = recordingOf('crash-of-one-member');
    const live = objects.map((object) => (object.kind === 'StatefulSet' ? withReplicas(MOST, object) : object));
    expect(runCli(['diagnose', fileOf('live.yaml', live)], CORE).exitCode).toBe(1);
  });

  test('are refused by replay and adopt', () => {
    expect(runCli(['replay', fileOf('set.yaml', [withReplicas(MOST)]), '--scenario', 'bootstrap'], CORE)).toMatchObject(
      {
        exitCode: 2,
        error: expect.stringContaining('write fewer replicas'),
      },
    );
    expect(() => adopted([withReplicas(MAX_ADOPTED_REPLICAS + 1)])).toThrow('adopt takes at most 1,000');
    expect(adopted([withReplicas(MAX_ADOPTED_REPLICAS)]).adoption.name).toBe('web');
  });
});
