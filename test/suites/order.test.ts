/** Goal: each long test has a place, the gate can be run, and each command of the pages chooses tests. */
import { load } from 'js-yaml';
import { read, repositoryFiles } from '../../projenrc/files';
import { chooseSteps, PARTS } from '../../projenrc/suites/choose';
import { COMMIT } from '../../projenrc/suites/commit';
import { engineNames, enginesTouchedBy, stepsOfEngines } from '../../projenrc/suites/engine-steps';
import { GATE, SUITES } from '../../projenrc/suites/gate';
import { filesMatching, filesOf, nameOf, type Part } from '../../projenrc/suites/part';
import { turnsOf, turnsText } from '../../projenrc/suites/pool';
import type { Run } from '../../projenrc/suites/runs';

const FILES = repositoryFiles();
const filesIn = (parts: readonly Part[]): string[] => parts.flatMap((part) => filesOf({ part }));
const chosen = (...words: string[]): string[] => chooseSteps(words).map(nameOf);

describe('the parts', () => {
  test('run every test of each file that `npm test` leaves out, and only the search with three faults repeats a file', () => {
    const listed = filesIn(PARTS.filter(({ name, only }) => only === undefined && name !== 'three-faults'));
    const isLeftOut = (path: string) => !path.endsWith('.test.ts') && !path.endsWith('.extended.ts');
    expect(listed.filter(isLeftOut).sort()).toEqual(filesMatching(['**/*.@(suite|thorough).ts']));
    expect(filesIn(COMMIT.parts)).toEqual(expect.arrayContaining(filesMatching(['**/*.extended.ts'])));
  });

  test('name only files that exist', () => {
    const slow: string[] = JSON.parse(read('projenrc/slow-tests.json'));
    const globs = [...slow, ...PARTS.flatMap(({ files = [] }) => files)];
    expect(globs.filter((glob) => filesMatching([glob]).length === 0)).toEqual([]);
  });

  test('are marked if they read outside data', () => {
    const readers = filesMatching(['**/*.ts']).filter((path) =>
      /^import .*\/outside-data';$/m.test(read(`test/${path}`)),
    );
    expect(readers.length).toBeGreaterThan(0);
    expect(filesIn(PARTS.filter(({ hasOutsideData }) => hasOutsideData))).toEqual(expect.arrayContaining(readers));
  });

  test('have names that nothing else has', () => {
    const names = ['gate', 'pool', 'changed', ...engineNames(), ...[...GATE, ...PARTS].map(({ name }) => name)];
    expect(names.filter((name, index) => names.indexOf(name) !== index)).toEqual([]);
  });

  test('of each commit are those of test/README.md', () => {
    const section = /## Each commit[^#]*(?:#[^#]+)*/.exec(read('test/README.md'))![0];
    expect(section.match(/(?<=^\| `)\w+/gm)).toEqual(COMMIT.parts.map(({ name }) => name));
  });
});

describe('the gate', () => {
  test('plans at most ten suites of at most 100 minutes, eight hours in all, and 40 minutes for each commit', () => {
    const minutes = GATE.map((suite) => suite.minutes);
    expect(GATE.length).toBeLessThanOrEqual(10);
    expect(Math.max(...minutes)).toBeLessThanOrEqual(100);
    expect(minutes.reduce((a, b) => a + b)).toBeLessThanOrEqual(480);
    expect(COMMIT.minutes).toBeLessThanOrEqual(40);
  });

  test('and kind-examples are all that a release waits for', () => {
    const jobsOf = (name: string) => (load(read(`.github/workflows/${name}.yml`)) as any).jobs;
    const { publish, gate } = jobsOf('release');
    expect([publish.needs, gate.uses]).toEqual([['gate'], './.github/workflows/gate.yml']);
    expect(Object.keys(jobsOf('gate'))).toEqual(SUITES.map(({ name }) => name).filter((name) => name !== 'kind'));
  });
});

describe('a name chooses', () => {
  test.each([
    [['durability'], ['two-faults']],
    [['durability/valkey'], ['two-faults durability/valkey.suite.ts']],
    [['three-faults', '/valkey'], ['three-faults durability/valkey.suite.ts']],
    [['test/drill/valkey.suite.ts'], ['drill drill/valkey.suite.ts']],
    [['faults', 'valkey'], ['engine engines/valkey/engine.suite.ts']],
    [['engines/nats/engine'], ['servers engines/nats/engine.suite.ts']],
    [['nats'], ['short engines/nats/engine.suite.ts']],
    // A pass of the short test is no pass of the step in `faults`.
    [['valkey'], ['short engines/valkey/engine.suite.ts']],
  ])('%j: %j', (words, steps) => expect(chosen(...words)).toEqual(steps));

  test('nothing if it is mistyped', () => expect(() => chosen('valkye')).toThrow('nothing matches "valkye"'));
});

describe('the pool', () => {
  const all = turnsOf('', []).map(({ step }) => nameOf(step));
  const [first, second, third] = all;
  const later = all.slice(3).map((step) => `2026-02-01 ${step}\n`);
  const next = (committed: string, runs: Partial<Run>[] = []) =>
    turnsOf(committed + later.join(''), runs as Run[]).map(({ step }) => nameOf(step));

  test('begins with a new file, and then with the file that has waited longest', () => {
    const committed = `2026-01-02 ${first}\r\n2026-01-01 ${second}\n2025-01-01 servers deleted.suite.ts\n`;
    expect(next(committed).slice(0, 3)).toEqual([third, second, first]);
  });

  test('puts a file last when it has run, even if it failed', () => {
    expect(next('', [{ step: first, date: '2026-02-01T10:00', result: 'failed' }]).at(-1)).toBe(first);
  });

  test('reads the turns that it writes', () => {
    const turns = turnsOf(later.join(''), []);
    expect(turnsOf(turnsText(turns), [])).toEqual(turns);
  });
});

describe('a change', () => {
  test.each([
    ['src/constructs/engines/valkey/start.sh', ['valkey']],
    ['src/constructs/engines/mysql/replica.sh', ['mariadb', 'mysql']],
    ['src/constructs/engines/search/start.sh', ['elasticsearch', 'opensearch']],
    ['src/constructs/scripts/any.sh', engineNames()],
    ['src/plan/index.ts', []],
  ])('of %s touches %j', (path, engines) => expect(enginesTouchedBy([path])).toEqual(engines));

  test('in each folder of the engines touches an engine', () => {
    const paths = FILES.filter((path) => /^src\/constructs\/engines\/[^/]+\//.test(path));
    expect(paths.filter((path) => enginesTouchedBy([path]).length === 0)).toEqual([]);
  });

  test("of an engine names that engine's files, also files that it shares", () => {
    const names = stepsOfEngines(['valkey'], 'pool').map(nameOf);
    const expected = ['servers engines/valkey/disasters.suite.ts', 'servers edits/table.suite.ts'];
    expect(names).toEqual(expect.arrayContaining([...expected, 'three-faults durability/variants-valkey.suite.ts']));
    expect(names).not.toContain('servers engines/kafka/disasters.suite.ts');
    expect(stepsOfEngines(['valkey'], 'gate').map(nameOf)).toContain('drill drill/valkey.suite.ts');
  });
});

test('each npm script and each test that a page names exists', () => {
  // `synth` is a script of users' projects.
  const scripts = [...Object.keys(JSON.parse(read('package.json')).scripts), 'synth'];
  const pages = FILES.filter((path) => path.endsWith('.md') && path !== 'CHANGELOG.md');
  const commands = pages.flatMap((page) =>
    [...read(page).matchAll(/npm run (?:-s )?([a-z][\w:-]*)(?: -- (?:--install )?([a-z][\w./-]*))?/g)].map(
      ([, script, first]) => ({ page, script, first }),
    ),
  );
  expect(commands.filter(({ script }) => !scripts.includes(script))).toEqual([]);
  const names = commands.flatMap(({ script, first }) => (script === 'suite' && first) || []);
  for (const name of names.filter((each) => !['gate', 'pool', 'changed'].includes(each)))
    expect(chosen(name)).not.toEqual([]);
});
