import { writeFileSync } from 'fs';
import { join } from 'path';
import { STATEFUL_SET, runCli, temporaryFolder } from './fake';
import { manyManifests } from './sets';
import { cacheFolder } from '../../src/cache/folder';
import { openCache } from '../../src/cache/outcomes';
import { CORE } from '../../src/cli/core';
import { boundsIn, stopAt } from '../../src/cli/flags/bounds';
import type { Machine } from '../../src/cli/process/machine';
import { EVERY_COUNT, type Report } from '../../src/prove/report';

/** Goal: a run that meets a bound says which answers it has and which are missing, and never passes for a proof. */
const folder = temporaryFolder();
const machine = (changed: Partial<Machine> = {}): Machine => ({
  now: () => 0,
  memoryUsed: () => 0,
  memory: 1e9,
  interrupted: () => false,
  processors: 1,
  openCache,
  ...changed,
});

function prove(changed: Partial<Machine>, ...args: string[]) {
  writeFileSync(join(folder(), 'web.yaml'), STATEFUL_SET);
  const { exitCode, out } = runCli(['prove', join(folder(), 'web.yaml'), '--output', 'json', ...args], CORE, {
    machine: machine(changed),
  });
  return { exitCode, report: JSON.parse(out) as Report };
}

const cellsOf = ({ sets }: Report, scenario: string) =>
  sets[0].cells.filter((cell) => cell.scenario === scenario && cell.exploration !== undefined);

/** A clock that advances by `step` milliseconds whenever it is read. */
function slowClock(step: number): () => number {
  let time = 0;
  return () => (time += step);
}

test('when the time is over, earlier answers stand, and all others are BOUNDED', () => {
  const { exitCode, report } = prove(
    { now: slowClock(3) },
    '--timeout',
    '1',
    '--scenario',
    'bootstrap',
    '--scenario',
    'roll-image',
    '--faults',
    '3',
  );
  expect(exitCode).toBe(3);
  const last = cellsOf(report, 'roll-image');
  expect(last.length).toBeGreaterThan(0);
  for (const { verdict, exploration } of last) {
    expect(verdict).toBe('BOUNDED');
    expect(exploration).toMatchObject({ stopped: 'out of time', states: expect.any(Number) });
    expect(exploration!.frontier).toBeGreaterThan(0);
  }
});

test('when the time is over, all remaining sets are BOUNDED without an explored state', () => {
  manyManifests(12).forEach((text, i) => writeFileSync(join(folder(), `${i}.yaml`), text));
  // The time is over after some states of the first question.
  let looks = 0;
  const { exitCode, out } = runCli(['prove', folder(), '--output', 'json', '--timeout', '1'], CORE, {
    machine: machine({ now: () => (++looks > 5 ? 1000 : 0) }),
  });
  expect(exitCode).toBe(3);
  const { sets, explored } = JSON.parse(out) as Report;
  expect(sets).toHaveLength(12);
  for (const { cells } of sets) {
    const asked = cells.filter(({ exploration, scenario }) => exploration !== undefined && scenario !== EVERY_COUNT);
    expect(asked.length).toBeGreaterThan(30);
    for (const cell of asked)
      expect(cell).toMatchObject({ verdict: 'BOUNDED', exploration: { stopped: 'out of time', states: 0 } });
  }
  const first = sets[0].cells.find(({ verdict }) => verdict === 'BOUNDED')!;
  expect(first.exploration!.states).toBeGreaterThan(0);
  expect(explored).toBe(first.exploration!.states);
});

/** A guarantee that is proved only for these replicas, by its own scenario. */
const DRAIN = ['--scenario', 'drain-each-node', '--guarantee', 'availability/drainable'];

test('after an interrupt the rest is BOUNDED, with the number of states so far', () => {
  let looks = 0;
  const { exitCode, report } = prove({ interrupted: () => ++looks > 3 }, ...DRAIN);
  expect(exitCode).toBe(3);
  const [cell] = cellsOf(report, 'drain-each-node');
  expect(cell).toMatchObject({ verdict: 'BOUNDED', exploration: { stopped: 'interrupted' } });
  expect(cell.exploration!.states).toBeGreaterThan(10);
  writeFileSync(join(folder(), 'web.yaml'), STATEFUL_SET);
  looks = 0;
  const { out } = runCli(['prove', join(folder(), 'web.yaml'), '--verbose', ...DRAIN], CORE, {
    machine: machine({ interrupted: () => ++looks > 3 }),
  });
  expect(out.replace(/\s+/g, ' ')).toMatch(
    /BOUNDED availability\/drainable drain-each-node: interrupted at [\d,]+ states with [\d,]+ not expanded, not a proof/,
  );
});

test('a scenario stops when half of the memory is taken, and the next one starts when it is free again', () => {
  let looks = 0;
  const { exitCode, report } = prove(
    { now: slowClock(20), memoryUsed: () => (++looks <= 4 ? 2 ** 20 : 0) },
    '--max-memory',
    '1',
    '--scenario',
    'placement',
    '--guarantee',
    'placement/schedulable',
    ...DRAIN,
  );
  expect(exitCode).toBe(3);
  expect(cellsOf(report, 'placement')[0]).toMatchObject({
    verdict: 'BOUNDED',
    bounded: '2 of 3 replicas were explored, within the memory that the run may take',
  });
  expect(cellsOf(report, 'drain-each-node')[0]).toMatchObject({ verdict: 'PROVED', exploration: { frontier: 0 } });
});

describe('memory that the process takes before it has a state', () => {
  const MIB = 2 ** 20;
  const ran = (taken: number, changed: Partial<Machine>, ...args: string[]) => {
    writeFileSync(join(folder(), 'web.yaml'), STATEFUL_SET);
    return runCli(['prove', join(folder(), 'web.yaml'), ...DRAIN, ...args], CORE, {
      machine: machine({ memoryUsed: () => taken * MIB, ...changed }),
    });
  };

  test('causes a warning beside the report, with a sufficient value; the report itself only says BOUNDED', () => {
    const { exitCode, out, error } = ran(71, {}, '--max-memory', '141');
    expect(exitCode).toBe(3);
    expect(out).toContain('UNDECIDED');
    expect(out).not.toMatch(/MiB|warning/);
    expect(error).toBe(
      'warning: --max-memory 141 leaves no memory for states: the process itself takes 71 MiB, and explorations stop at half of the limit. Answers that are not cached are BOUNDED. ' +
        'Write --max-memory 300 or more\n',
    );
    expect(ran(72, {}, '--max-memory', '141').out).toBe(out);
  });

  test('causes the warning without --max-memory too', () => {
    expect(ran(71, { memory: 128 * MIB }).error).toMatch(
      /^warning: three quarters of the available memory \(96 MiB\) leave no memory for states: the process itself takes 71 MiB, /,
    );
  });

  test('causes no warning up to half of the bound', () => {
    expect(ran(71, {}, '--max-memory', '142')).toMatchObject({ exitCode: 0, error: '' });
  });
});

describe('stopAt', () => {
  const bounds = { deadline: 100, memory: 1000 };
  const at = (time: number, memory: number, interrupted = false) =>
    stopAt(bounds, { now: () => time, memoryUsed: () => memory, interrupted: () => interrupted })();

  test.each<[string | undefined, number, number, boolean]>([
    [undefined, 99, 500, false],
    ['out of time', 100, 0, false],
    ['out of memory', 0, 501, false],
    ['interrupted', 100, 501, true],
  ])('%s', (said, time, memory, interrupted) => expect(at(time, memory, interrupted)).toBe(said));

  test('does not query the memory each time', () => {
    let asked = 0;
    const stop = stopAt(bounds, {
      now: slowClock(1),
      memoryUsed: () => {
        asked++;
        return 0;
      },
      interrupted: () => false,
    });
    for (let i = 0; i < 60; i++) stop();
    expect(asked).toBe(3);
  });
});

test('the default bound is three quarters of the available memory', () => {
  expect(boundsIn({}, machine({ memory: 4000 }))).toEqual({ deadline: Infinity, memory: 3000 });
  expect(boundsIn({ timeout: '2', maxMemory: '3' }, machine({ now: () => 10 }))).toEqual({
    deadline: 2010,
    memory: 3 * 2 ** 20,
  });
});

test.each([
  ['--timeout', '0'],
  ['--timeout', '1.5'],
  ['--max-memory', '0'],
  ['--max-memory', '1G'],
  ['--workers', '0'],
  ['--workers', 'all'],
])("%s %s is the user's to put right", (option, value) => {
  expect(runCli(['prove', 'x', option, value], CORE, { machine: machine() })).toMatchObject({
    exitCode: 2,
    out: '',
    error: `error: ${option} takes a whole number from 1 up, not ${value}\n`,
  });
});

test('the default cache follows the XDG specification, and does not exist in CI', () => {
  expect(cacheFolder({ XDG_CACHE_HOME: '/somewhere' })).toBe(join('/somewhere', 'cdk8s-stateful'));
  expect(cacheFolder({ XDG_CACHE_HOME: 'relative' })).toMatch(/\.cache.cdk8s-stateful$/);
  expect(cacheFolder({ XDG_CACHE_HOME: '/somewhere', CI: 'true' })).toBeUndefined();
  expect(cacheFolder({ XDG_CACHE_HOME: '/somewhere', CI: 'false' })).toBe(join('/somewhere', 'cdk8s-stateful'));
});
