import { type ChildProcess, spawn, spawnSync } from 'child_process';
import { createHash } from 'crypto';
import { chmodSync, mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { join, sep } from 'path';
import { deflateRawSync } from 'zlib';
import { ENVIRONMENT, compiledInto } from './compiled';
import { STATEFUL_SET } from './fake';
import { manyManifests } from './sets';

/**
 * Runs the compiled command line in real processes. The proof runs in its own thread, which starts further ones. No
 * test depends on timing.
 */
let folder: string;
let command: string;
const at = (...path: string[]) => join(folder, ...path);

beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'cdk8s-stateful-'));
  command = compiledInto(folder);
  mkdirSync(at('sets'));
  manyManifests(6).forEach((text, i) => writeFileSync(at('sets', `${i}.yaml`), text));
  writeFileSync(at('large.yaml'), STATEFUL_SET.replace('replicas: 3', 'replicas: 9\n  podManagementPolicy: Parallel'));
}, 120_000);
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const prove = (...args: string[]) =>
  spawnSync(process.execPath, [command, 'prove', ...args], { encoding: 'utf8', env: ENVIRONMENT, maxBuffer: 1e8 });
/** With another bound than the default, no result comes with the package: all are explored. */
const SCENARIOS = [
  '--scenario',
  'bootstrap',
  '--guarantee',
  'boot/completes',
  '--guarantee',
  'identity/at-most-one',
  '--max-states',
  '900000',
];

test('the output is the same with one thread, three threads or the default', () => {
  const [one, three, alone] = [['--workers', '1'], ['--workers', '3'], []].map((workers) =>
    prove(at('sets'), '--output', 'json', ...SCENARIOS, ...workers),
  );
  expect({ status: one.status, stderr: one.stderr }).toEqual({ status: 0, stderr: '' });
  expect([three.stdout, alone.stdout]).toEqual([one.stdout, one.stdout]);
}, 120_000);

test('the output is the same if several threads share one large search', () => {
  const args = ['--output', 'json', '--scenario', 'roll-image', '--faults', '3'];
  writeFileSync(at('nine.yaml'), STATEFUL_SET.replace('replicas: 3', 'replicas: 9'));
  const [one, three] = ['1', '3'].map((workers) => prove(at('nine.yaml'), ...args, '--workers', workers));
  expect(/"states": ?5\d{5}\b/.test(one.stdout)).toBe(true);
  expect({ stdout: three.stdout, stderr: three.stderr }).toEqual({ stdout: one.stdout, stderr: '' });
}, 120_000);

test('two simultaneous runs can share a cache folder', async () => {
  const run = () =>
    new Promise<string>((resolve) => {
      const child = spawn(
        process.execPath,
        [command, 'prove', at('sets'), '--output', 'json', '--cache', at('cache'), ...SCENARIOS],
        { env: ENVIRONMENT },
      );
      let out = '';
      child.stdout.on('data', (data) => {
        out += data;
      });
      child.on('close', (code) => resolve(`${code} ${out}`));
    });
  const [first, second] = await Promise.all([run(), run()]);
  expect(first).toMatch(/^0 \{/);
  expect(second).toBe(first);
  const files = readdirSync(at('cache'), { recursive: true, encoding: 'utf8' });
  expect(files.filter((name) => name.endsWith('.tmp'))).toEqual([]);
  const [runs, outcomes] = [true, false].map((ofRun) =>
    files.filter((name) => name.includes(sep) && name.startsWith(`runs${sep}`) === ofRun),
  );
  // At least one entry for each shape. Some windows have a second entry, about how their runs end.
  expect(outcomes.length).toBeGreaterThanOrEqual((JSON.parse(first.slice(2)) as { shapes: number }).shapes);
  expect(runs).toHaveLength(1);
  expect(`0 ${prove(at('sets'), '--output', 'json', '--cache', at('cache'), ...SCENARIOS).stdout}`).toBe(first);
  // Without the stored runs, the stored explorations still give the same output.
  rmSync(at('cache', 'runs'), { recursive: true });
  expect(`0 ${prove(at('sets'), '--output', 'json', '--cache', at('cache'), ...SCENARIOS).stdout}`).toBe(first);
}, 120_000);

// Root can write to read-only folders, so the test runs as `nobody` if that user can start Node.js and load the
// packages.
const nobody = process.getuid?.() === 0 ? { uid: 65534, gid: 65534 } : {};
const canStart =
  process.platform === 'linux' &&
  spawnSync(process.execPath, ['-e', 'require("js-yaml")'], { env: ENVIRONMENT, ...nobody }).status === 0;
(canStart ? test : test.skip)(
  'a read-only cache is used (Linux; as root only if `nobody` can run the program)',
  () => {
    const cache = at('restored');
    const args = [command, 'prove', at('sets'), '--cache', cache, ...SCENARIOS];
    const ran = (...more: string[]) =>
      spawnSync(process.execPath, [...args, ...more], { encoding: 'utf8', env: ENVIRONMENT, ...nobody });
    const modes = (folders: number, files: number) => {
      chmodSync(cache, 0o755);
      for (const entry of readdirSync(cache, { recursive: true, withFileTypes: true })) {
        chmodSync(join(entry.parentPath, entry.name), entry.isDirectory() ? folders : files);
      }
      chmodSync(cache, folders);
    };
    prove(at('sets'), '--cache', cache, ...SCENARIOS);
    // A text that no run would print, so that the output shows that it came from the cache.
    const text = deflateRawSync(
      JSON.stringify({ exitCode: 0, shapes: 1, hits: 1, texts: ['from the cache'] }),
    ).toString('base64');
    for (const name of readdirSync(join(cache, 'runs')))
      writeFileSync(join(cache, 'runs', name), `${createHash('sha256').update(text).digest('hex')}\n${text}`);
    const names = () => readdirSync(cache, { recursive: true });
    const before = names();
    chmodSync(folder, 0o755);
    modes(0o555, 0o444);
    try {
      expect(ran()).toMatchObject({ status: 0, stdout: 'from the cache', stderr: '' });
      expect(ran('--faults', '0')).toMatchObject({ status: 0, stdout: expect.stringContaining('Exit 0'), stderr: '' });
      expect(names()).toEqual(before);
    } finally {
      modes(0o755, 0o644);
    }
  },
  120_000,
);

let started: ChildProcess | undefined;

interface Ended {
  readonly code: number | null;
  readonly out: string;
  readonly error: string;
}

/**
 * Starts a proof that would run for a very long time, and sends a signal once it explores.
 *
 * @param environment STUCK blocks the exploration; HALF_WRITTEN blocks after half of the report is written; ECHO delivers the first signal twice
 * @param again sends the signal again, 700 ms after the process received it or began to write the report
 */
function interrupted(signal: NodeJS.Signals, environment: Record<string, string> = {}, again = false): Promise<Ended> {
  return new Promise((resolve) => {
    const args = [
      'prove',
      at('large.yaml'),
      '--max-states',
      '60000000',
      '--faults',
      '9',
      '--output',
      `json=${at('report.json')}`,
    ];
    const child = spawn(process.execPath, [command, ...args], {
      env: { ...ENVIRONMENT, ...environment, NODE_OPTIONS: `--require ${at('say.js')}` },
    });
    started = child;
    let out = '';
    let error = '';
    child.stdout.on('data', (data) => {
      out += data;
    });
    child.stderr.on('data', (data) => {
      const message = String(data);
      error += message.replace(/exploring|received|writing/g, '');
      if (message.includes('exploring')) child.kill(signal);
      if (message.includes(environment.HALF_WRITTEN ? 'writing' : 'received') && again)
        setTimeout(() => child.kill(signal), 700);
    });
    child.on('close', (code) => resolve({ code, out, error }));
  });
}

describe('a signal', () => {
  // Loaded in each thread before the program. It reports on stderr when the first exploration is running (which calls
  // hrtime between two batches) and when a signal arrives.
  beforeAll(() =>
    writeFileSync(
      at('say.js'),
      `
    const { writeSync } = require('fs');
    if (require('worker_threads').isMainThread) {
      for (const signal of ['SIGINT', 'SIGTERM']) {
        process.on(signal, () => writeSync(2, 'received'));
        if (process.env.ECHO) process.once(signal, () => process.kill(process.pid, signal));
      }
    } else {
      const fs = require('fs');
      const { appendFileSync } = fs;
      if (process.env.HALF_WRITTEN) fs.appendFileSync = (path, text) => {
        appendFileSync(path, text.slice(0, 10));
        writeSync(2, 'writing');
        Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);
      };
      let isReported = false;
      const { bigint } = process.hrtime;
      process.hrtime.bigint = () => {
        if (!isReported && /isOver/.test(new Error().stack)) {
          isReported = true;
          writeSync(2, 'exploring');
          if (process.env.STUCK) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);
        }
        return bigint.call(process.hrtime);
      };
    }`,
    ),
  );

  beforeEach(() => rmSync(at('report.json'), { force: true }));
  // Kills a process that a failed test left running.
  afterEach(() => started?.kill('SIGKILL'));

  test.each<[string, NodeJS.Signals, Record<string, string>]>([
    ['Ctrl-C', 'SIGINT', {}],
    ['Ctrl-C, delivered twice because a parent process forwards it,', 'SIGINT', { ECHO: '1' }],
    ['SIGTERM', 'SIGTERM', {}],
    ['SIGTERM, delivered twice,', 'SIGTERM', { ECHO: '1' }],
  ])(
    '%s ends the run with a partial report and exit code 3',
    async (_, signal, environment) => {
      const { code, out, error } = await interrupted(signal, environment);
      expect(code).toBe(3);
      expect(error).toBe('interrupted: the report so far follows; Ctrl-C again ends the run without it\n');
      expect(out).toContain('Exit 3: not everything could be decided');
      expect(out).toMatch(/run\s+it\s+to\s+its\s+end/);
      const report = readFileSync(at('report.json'), 'utf8');
      expect(JSON.parse(report)).toMatchObject({ exitCode: 3 });
      expect(report).toMatch(/"stopped": ?"interrupted"/);
    },
    120_000,
  );

  test.each([
    ['explores', 'STUCK'],
    ['writes its report', 'HALF_WRITTEN'],
  ])(
    'a second Ctrl-C while the program %s ends it at once, and leaves no partial files',
    async (_, when) => {
      const before = readdirSync(folder);
      const { code, out, error } = await interrupted('SIGINT', { [when]: '1' }, true);
      expect({ code, out }).toEqual({ code: 130, out: '' });
      expect(error).toMatch(/\ninterrupted: there is no report\n$/);
      expect(readdirSync(folder)).toEqual(before);
    },
    120_000,
  );
});

test('a wrong option and a closed pipe end the process as they do without threads', () => {
  expect(prove('x', '--faults', 'many')).toMatchObject({
    status: 2,
    stdout: '',
    stderr: 'error: --faults takes a whole number from 0 up, not many\n',
  });
  const ran = spawnSync(
    'sh',
    ['-c', `"${process.execPath}" "${command}" prove "${at('sets')}" ${SCENARIOS.join(' ')} | head -1`],
    { encoding: 'utf8', env: ENVIRONMENT },
  );
  expect({ stdout: ran.stdout, stderr: ran.stderr }).toEqual({
    stdout: expect.stringMatching(/^team\/app0: PASSED.*\n$/),
    stderr: '',
  });
}, 120_000);

// Other systems ignore this limit.
(process.platform === 'linux' ? describe : describe.skip)('with little address space (Linux)', () => {
  const limited = (kilobytes: number | string, options = '', input = `"${at('sets')}"`) =>
    spawnSync(
      'bash',
      [
        '-c',
        `ulimit -v ${kilobytes}; "${process.execPath}" ${options} "${command}" prove ${input} ${SCENARIOS.join(' ')}`,
      ],
      { encoding: 'utf8', env: ENVIRONMENT },
    );

  test('the report is the same', () => {
    const { status, stdout } = limited('unlimited');
    expect(stdout).toContain('PASSED');
    expect(limited(4_000_000)).toMatchObject({ status, stdout, stderr: '' });
  }, 120_000);

  test('input from a file descriptor is read', () => {
    writeFileSync(at('descriptor.yaml'), STATEFUL_SET);
    expect(limited(4_000_000, '', `/dev/fd/5 5<"${at('descriptor.yaml')}"`).stdout).toContain('PASSED');
  }, 120_000);

  test('a process that gets no memory says so, and is inconclusive', () => {
    const ran = limited(4_000_000, '--disable-wasm-trap-handler --wasm-max-mem-pages=1');
    expect(ran).toMatchObject({ status: 3, stdout: expect.stringContaining('UNDECIDED') });
    expect(ran.stderr).toMatch(
      /^warning: nothing can be explored with so little address space: .*ulimit -v unlimited.* BOUNDED\n$/,
    );
  }, 120_000);
});

test('too little memory for the input gives an error with a command that works', () => {
  const service = (index: number) =>
    `apiVersion: v1\nkind: Service\nmetadata: {name: s${index}}\nspec: {ports: [{port: 80}], selector: {app: s${index}}}\n---\n`;
  const file = at('services.yaml');
  writeFileSync(file, Array.from({ length: 6_000 }, (_, index) => service(index)).join('') + STATEFUL_SET);
  const ran = (options: string) =>
    spawnSync(process.execPath, [command, 'prove', file, '--scenario', 'bootstrap'], {
      encoding: 'utf8',
      env: { ...ENVIRONMENT, NODE_OPTIONS: options },
    });
  const { status, stderr } = ran('--max-old-space-size=40');
  expect(status).toBe(3);
  expect(stderr).toMatch(/^error: Node.js may take \d+ MiB of memory, which is not enough for these files/);
  expect(ran(/NODE_OPTIONS=(\S+)/.exec(stderr)![1])).toMatchObject({ status: 0, stderr: '' });
}, 120_000);
