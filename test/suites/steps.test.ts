/** Goal: no step passes without running. */
import { mkdirSync, writeFileSync } from 'fs';
import { join } from 'path';
import { provide } from '../../projenrc/install';
import { countKnownFaults, requireRun } from '../../projenrc/suites/jest-results';
import { dataFolder, summaryOf } from '../../projenrc/suites/main';
import { temporaryFolder } from '../cli/fake';

const folder = temporaryFolder();
const file = (name: string, ...statuses: string[]) => ({
  name,
  assertionResults: statuses.map((status) => ({ status })),
});

describe('a step fails', () => {
  test('if a program is missing, and names its package', () => {
    expect(() => provide(['spin', 'z3'], false, folder())).toThrow(
      'missing: spin, z3. On Debian 12: apt-get install spin z3',
    );
    mkdirSync(join(folder(), 'bin'));
    writeFileSync(join(folder(), 'bin/spin'), '');
    expect(provide(['spin'], false, join(folder(), 'bin'))).toBe(join(folder(), 'bin'));
  });

  test('if no test ran', () => {
    expect(() => requireRun({ testResults: [file('a', 'pending')] }, true)).toThrow('No test ran.');
  });

  test('if no test of one file ran, unless the caller chose tests', () => {
    const results = { testResults: [file('a', 'passed', 'pending'), file('b', 'pending')] };
    expect(() => requireRun(results, false)).toThrow('No test ran in b.');
    expect(() => requireRun(results, true)).not.toThrow();
  });
});

describe('outside data', () => {
  test('are in the folder that is named, which has to exist', () => {
    expect(() => dataFolder(folder(), 'data')).toThrow(
      `CDK8S_STATEFUL_TEST_DATA names ${join(folder(), 'data')}, which does not exist`,
    );
    mkdirSync(join(folder(), 'data'));
    expect(dataFolder(folder(), 'data')).toBe(join(folder(), 'data'));
  });

  test('are otherwise beside the clone, but not in any folder of that name', () => {
    const clone = join(folder(), 'clone');
    expect(dataFolder(clone, undefined)).toBeUndefined();
    mkdirSync(join(folder(), 'shared'));
    expect(dataFolder(clone, '')).toBeUndefined();
    mkdirSync(join(folder(), 'shared/truth/rollouts'), { recursive: true });
    expect(dataFolder(clone, undefined)).toBe(join(folder(), 'shared'));
  });

  test('that are missing are named in the summary, and their part has not passed', () => {
    expect(summaryOf([{ knownFaults: 0, line: 'passed  lint (1 min)' }], ['data']).split('\n')).toEqual([
      'passed  lint (1 min)',
      'NOT RUN data: no outside data were used. To run it, set CDK8S_STATEFUL_TEST_DATA to their folder.',
      'steps: 1 passed, 0 failed, 1 not run',
    ]);
  });
});

test('a known fault counts as failed on purpose', () => {
  const assertionResults = ['starts', 'known fault: loses writes'].map((title) => ({ title, status: 'passed' }));
  const knownFaults = countKnownFaults({ testResults: [{ name: 'a', assertionResults }] });
  expect(summaryOf([{ knownFaults, line: '' }], [])).toContain('failed on purpose, for a known fault: 1');
});
