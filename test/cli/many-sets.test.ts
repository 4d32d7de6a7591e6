import { createHash } from 'crypto';
import { existsSync, mkdirSync, readFileSync, readdirSync, renameSync, rmSync, symlinkSync, writeFileSync } from 'fs';
import { join, sep } from 'path';
import { deflateRawSync, inflateRawSync } from 'zlib';
import { type Ran, runCli, temporaryFolder } from './fake';
import { manyManifests } from './sets';
import { openCache } from '../../src/cache/outcomes';
import type { CachedRun } from '../../src/cache/runs';
import { CORE } from '../../src/cli/core';
import type { Machine } from '../../src/cli/process/machine';
import { recorderOf } from '../../src/cli/proof/run-record';
import { sealedParts } from '../../src/cli/proof/shard-report';
import type { Report } from '../../src/prove/report';
import { PLAIN, type Palette } from '../../src/report/format/palette';
import { IS_THOROUGH } from '../breadth';
import { report as reportWithoutShard } from '../report/fixture';

/**
 * Proofs of many sets: each shape is explored once, and neither the cache nor sharding changes a byte of the output.
 */
const folder = temporaryFolder();
const at = (...path: string[]) => join(folder(), ...path);
const SCENARIOS = [
  '--scenario',
  'bootstrap',
  '--scenario',
  'roll-image',
  '--guarantee',
  'boot/completes',
  '--guarantee',
  'rollout/converges',
];

function writeSets(count: number): string {
  mkdirSync(at('sets'));
  manyManifests(count).forEach((text, i) => writeFileSync(at('sets', `${String(i).padStart(4, '0')}.yaml`), text));
  return at('sets');
}

const machine = (changed: Partial<Machine> = {}): Machine => ({
  now: () => 0,
  memoryUsed: () => 0,
  memory: 1e9,
  interrupted: () => false,
  processors: 1,
  openCache,
  ...changed,
});
const prove = (args: readonly string[], changed: Partial<Machine> = {}): Ran =>
  runCli(['prove', ...args, ...SCENARIOS], CORE, { machine: machine(changed) });
const reportIn = ({ out }: Ran): Report => JSON.parse(out) as Report;
/** The content of a cache entry with a valid digest. */
const entryOf = (text: string): string => `${createHash('sha256').update(text).digest('hex')}\n${text}`;

const MANY = IS_THOROUGH ? 1000 : 100;

test('sets of the same shape are explored once', () => {
  const few = reportIn(prove([writeSets(12), '--output', 'json']));
  manyManifests(MANY).forEach((text, i) => writeFileSync(at('sets', `${String(i).padStart(4, '0')}.yaml`), text));
  const ran = prove([at('sets'), '--verbose']);
  // The first 12 sets have all combinations of replicas and pod management policy. The others differ in names and
  // budgets only, which adds no shapes.
  expect(ran.out).toMatch(
    new RegExp(
      `^${MANY.toLocaleString('en')} StatefulSets in ${MANY.toLocaleString('en')} files[^;]*; ${few.explored.toLocaleString('en')}\\s+states\\s+explored\\s+in\\s+${few.shapes}\\s+shapes,`,
      'm',
    ),
  );
  expect(few.shapes).toBeLessThan(20);
  expect(few.sets).toHaveLength(12);
});

describe('a cache', () => {
  const cached = (changed: Partial<Machine> = {}, ...more: string[]) =>
    prove([at('sets'), '--output', 'json', '--cache', at('cache'), ...more], changed);
  const entries = () =>
    readdirSync(at('cache'), { recursive: true, encoding: 'utf8' }).filter((name) => name.includes(sep));
  const runs = () =>
    entries()
      .filter((name) => name.startsWith(`runs${sep}`))
      .map((name) => at('cache', name));
  const forgetRuns = () => rmSync(at('cache', 'runs'), { recursive: true });

  test.each([
    ['JSON', ['--output', 'json']],
    ['text', ['--fail-on', 'limit']],
    ['both', ['--output', 'text', '--output', 'json=FILE']],
  ])('does not change the output: %s', (_, outputs) => {
    writeSets(6);
    const json = at('report.json');
    const args = [at('sets'), ...SCENARIOS, ...outputs.map((word) => word.replace('FILE', json))];
    const ran = (...more: string[]) => {
      rmSync(json, { force: true });
      const result = runCli(['prove', ...args, ...more], CORE, {
        machine: machine({ cacheFolder: at('not used') }),
        progress: () => undefined,
      });
      return { ...result, json: existsSync(json) ? readFileSync(json, 'utf8') : '' };
    };
    const { error, ...without } = ran('--no-cache');
    const cold = ran('--cache', at('cache'));
    const count = entries().length - 1;
    expect(runs()).toHaveLength(1);
    // Once with the cached run, and once with only the cached outcomes of its explorations.
    const known = ran('--cache', at('cache'));
    forgetRuns();
    const warm = ran('--cache', at('cache'));
    expect([cold, known, warm]).toEqual([cold, known, warm].map((each) => ({ ...without, error: each.error })));
    expect(error).toContain(`${count} shapes, 0 of them known from earlier runs`);
    for (const again of [known, warm])
      expect(again.error).toContain(`${count} shapes, ${count} of them known from earlier runs`);
    expect(entries()).toHaveLength(count + 1);
    expect(existsSync(at('not used'))).toBe(false);
  });

  test('does not repeat a run after a file was added that cannot be read', () => {
    const args = ['prove', writeSets(1), ...SCENARIOS, '--cache', at('cache')];
    expect(runCli(args, CORE, { machine: machine() }).exitCode).toBe(0);
    symlinkSync('nothing', at('sets', 'new.yaml'));
    expect(runCli(args, CORE, { machine: machine() })).toMatchObject({
      exitCode: 2,
      error: expect.stringContaining('new.yaml is a link to nothing'),
    });
  });

  test('stores a run under everything that its output depends on', () => {
    writeSets(2);
    writeFileSync(at('cluster.yaml'), 'nodes: [{name: a}]\n');
    const args = ['--verbose', '--fail-on', 'limit', '--cluster', at('cluster.yaml')];
    const keeping = ['--cache', at('cache')];
    const ran = (more: readonly string[], palette: Palette = PLAIN) =>
      runCli(['prove', at('sets'), ...args, ...SCENARIOS, ...more], CORE, { machine: machine(), palette });
    const first = ran(keeping);
    const outputs = [first.out];
    const expectNew = (more: readonly string[] = [], palette?: Palette) => {
      const again = ran([...more, ...keeping], palette);
      expect(again).toEqual(ran([...more, '--no-cache'], palette));
      expect(outputs).not.toContain(again.out);
      outputs.push(again.out);
    };
    for (const flag of [
      '--kubernetes 1.33',
      '--faults 0',
      '--guarantee order/create',
      '--scenario delete',
      '--output json',
      '--max-states 9',
      '--shard 1/2',
    ])
      expectNew(flag.split(' '));
    expectNew([], { ...PLAIN, good: (text) => `!${text}` });
    writeFileSync(at('cluster.yaml'), 'nodes: [{name: b}, {name: c}]\n');
    expectNew();
    // lone.yaml has the only object called app3, so construct-metadata.json assigns a construct path to it.
    writeFileSync(at('sets', 'lone.yaml'), manyManifests(4)[3].split('---\n')[1]);
    for (const path of ['app/web', 'app/db']) {
      writeFileSync(
        at('sets', 'construct-metadata.json'),
        JSON.stringify({ version: '1.0.0', resources: { app3: { path } } }),
      );
      expectNew();
    }
    renameSync(at('sets', '0001.yaml'), at('sets', 'other.yaml'));
    expectNew();
    writeFileSync(at('sets', 'other.yaml'), manyManifests(3)[2]);
    expectNew();
    writeFileSync(at('cluster.yaml'), 'nodes: [{name: a}]\n');
    rmSync(at('sets'), { recursive: true });
    writeSets(2);
    expect(ran([...keeping, '--workers', '1', '--timeout', '100']).out).toBe(first.out);
  });

  test('does not store certificates, so each run writes one', () => {
    writeSets(1);
    const certified = () => cached({}, '--certificate', at('proof.cdk'));
    const first = certified();
    const proof = readFileSync(at('proof.cdk'));
    rmSync(at('proof.cdk'));
    expect(certified()).toEqual(first);
    expect(readFileSync(at('proof.cdk'))).toEqual(proof);
    expect(runs()).toEqual([]);
  });

  test('does not store a run whose output is too long', () => {
    const output = { format: 'text' } as const;
    const kept: CachedRun[] = [];
    for (const most of [5, 6]) {
      const { record, keep } = recorderOf([output], most);
      expect([...record(output, ['abc', 'def'])]).toEqual(['abc', 'def']);
      keep(
        {
          read: () => undefined,
          write: (_, run) => {
            kept.push(run);
          },
        },
        '',
        { exitCode: 0, shapes: 1, hits: 2 },
      );
    }
    expect(kept).toEqual([{ exitCode: 0, shapes: 1, hits: 2, texts: ['abcdef'] }]);
  });

  test('replaces a damaged entry of a run', () => {
    writeSets(2);
    const { out } = cached();
    const [file] = runs();
    const sound = readFileSync(file, 'utf8');
    const [digest, text] = sound.split('\n');
    const changed = Buffer.from(inflateRawSync(Buffer.from(text, 'base64')).toString().replace('PROVED', 'REFUTED'));
    for (const broken of [
      '',
      digest,
      sound.slice(0, -1),
      `${digest}\n${deflateRawSync(changed).toString('base64')}`,
      entryOf('no base64 of anything'),
      entryOf(deflateRawSync('{}').toString('base64')),
    ]) {
      writeFileSync(file, broken);
      expect(cached().out).toBe(out);
      expect(readFileSync(file, 'utf8')).toBe(sound);
    }
  });

  test('replaces damaged entries of explorations', () => {
    writeSets(2);
    const { out } = cached();
    forgetRuns();
    const files = entries().map((name) => at('cache', name));
    const sound = files.map((file) => readFileSync(file, 'utf8'));
    // Truncated, empty, a changed digit, a changed field.
    writeFileSync(files[0], sound[0].slice(0, -1));
    writeFileSync(files[1], '');
    writeFileSync(files[2], sound[2].replace(/"states":\d/, '"states":9'));
    writeFileSync(files[3], sound[3].replace('"asleep":false', '"asleep":true '));
    expect(cached().out).toBe(out);
    expect(runs()).toHaveLength(1);
    expect(files.map((file) => readFileSync(file, 'utf8'))).toEqual(sound);
  });

  test('deletes its oldest entries when it reaches its size limit', () => {
    writeSets(6);
    const { shapes } = reportIn(cached({ openCache: (path) => openCache(path, 1000) }));
    expect(entries().length).toBeLessThan(shapes);
    expect(entries().length).toBeGreaterThan(0);
  });

  test('never deletes files of others', () => {
    writeSets(6);
    cached();
    mkdirSync(at('cache', 'ab'), { recursive: true });
    writeFileSync(at('cache', 'ab', 'notes.txt'), 'x'.repeat(3000));
    // A new shape, so that the cache has something to write and must make room for it.
    writeFileSync(at('sets', '0000.yaml'), manyManifests(1)[0].replace('replicas: 1', 'replicas: 3'));
    cached({ openCache: (path) => openCache(path, 0) });
    expect(entries()).toEqual([join('ab', 'notes.txt')]);
  });

  test('refuses a folder with other files and leaves it unchanged', () => {
    writeSets(2);
    const files = readdirSync(at('sets'));
    expect(prove([at('sets'), '--cache', at('sets')])).toMatchObject({
      exitCode: 2,
      out: '',
      error: `error: --cache ${at('sets')}: it holds other files, such as 0000.yaml: name a directory for the cache alone, such as ${at('sets', '.cdk8s-stateful')}\n`,
    });
    expect(readdirSync(at('sets'))).toEqual(files);
    // The cache of another tool has a CACHEDIR.TAG too.
    mkdirSync(at('other'));
    writeFileSync(at('other', 'CACHEDIR.TAG'), 'Signature: 8a477f597d28d172789f06886806bc55\n# Somebody else\n');
    expect(prove([at('sets'), '--cache', at('other')]).error).toContain('it holds other files, such as CACHEDIR.TAG: ');
  });

  test('marks an empty folder as a cache, also the default one', () => {
    writeSets(1);
    mkdirSync(at('cache'));
    expect(cached().exitCode).toBe(0);
    expect(readFileSync(at('cache', 'CACHEDIR.TAG'), 'utf8')).toMatch(
      /^Signature: 8a477f597d28d172789f06886806bc55\n# .*cdk8s-stateful/,
    );
    mkdirSync(at('of the user', 'ab'), { recursive: true });
    prove([at('sets')], { cacheFolder: at('of the user') });
    expect(prove([at('sets'), '--cache', at('of the user')]).exitCode).toBe(0);
    // An empty CACHEDIR.TAG: another run has just created the folder and is about to write the tag.
    mkdirSync(at('begun'));
    writeFileSync(at('begun', 'CACHEDIR.TAG'), '');
    expect(prove([at('sets'), '--cache', at('begun')]).exitCode).toBe(0);
  });

  (existsSync('/proc/self') ? test : test.skip)(
    'refuses a path where no folder can be created (skipped without /proc)',
    () => {
      writeSets(1);
      expect(prove([at('sets'), '--cache', '/proc/nowhere/below'])).toMatchObject({
        exitCode: 2,
        error: expect.stringContaining('is not a writable directory (there is no such file or directory)'),
      });
      expect(prove([at('sets')], { cacheFolder: '/proc/nowhere/below' }).exitCode).toBe(0);
    },
  );

  test('stores no interrupted exploration, and refuses a path that is not a writable folder', () => {
    writeSets(1);
    let asked = 0;
    cached({ interrupted: () => ++asked > 1 });
    expect(entries()).toEqual([]);
    writeFileSync(at('file'), '');
    expect(prove([at('sets'), '--cache', at('file')])).toMatchObject({
      exitCode: 2,
      error: expect.stringContaining('is not a writable directory'),
    });
    expect(prove([at('sets'), '--cache', ''])).toMatchObject({
      exitCode: 2,
      error: 'error: --cache names no directory\n',
    });
    expect(prove([at('sets')], { cacheFolder: at('file') }).exitCode).toBe(0);
  });
});

describe('shards', () => {
  const shard = (of: string, ...args: string[]) =>
    prove([at('sets'), '--shard', of, '--output', `json=${at(`${of.replace('/', '-')}.json`)}`, ...args]);
  const readShard = (name: string): any => JSON.parse(readFileSync(at(`${name}.json`), 'utf8'));
  /** Serializes a shard report with a valid digest, as a run does. */
  const sealed = ({ shard: { digest, ...of }, ...report }: any): string =>
    [...sealedParts({ ...report, shard: of })].join('');
  const merge = (...names: string[]) =>
    runCli(['merge', ...names.map((name) => at(`${name}.json`)), '--output', 'json'], CORE);

  test('merge to the same bytes as a run without shards, in any order', () => {
    writeSets(7);
    const whole = prove([at('sets'), '--output', 'json']);
    const parts = ['1/3', '2/3', '3/3'].map((of) => shard(of));
    expect(parts.map(({ exitCode }) => exitCode)).toEqual([0, 0, 0]);
    const sizes = ['1-3', '2-3', '3-3'].map(
      (name) => (JSON.parse(readFileSync(at(`${name}.json`), 'utf8')) as Report).sets.length,
    );
    expect(sizes.every((size) => size > 0 && size < 7)).toBe(true);
    expect(merge('2-3', '3-3', '1-3')).toEqual({ exitCode: whole.exitCode, out: whole.out, error: '' });
  });

  test('keep sets of the same shape together, and a shard without sets succeeds', () => {
    mkdirSync(at('sets'));
    manyManifests(13)
      .filter((_, i) => i % 6 === 0)
      .forEach((text, i) => writeFileSync(at('sets', `${i}.yaml`), text));
    expect(shard('2/2')).toMatchObject({ exitCode: 0, out: expect.stringContaining('shard 2/2, 0 of 3 StatefulSets') });
    expect(shard('1/2').out).toMatch(
      /shard 1\/2, 3 of 3 StatefulSets in 3 files[^]*\nExit 0: nothing has to change\.\nThis is one shard: `merge` answers for the whole run\.\n/,
    );
    expect(merge('1-2', '2-2').exitCode).toBe(0);
  });

  test('that are missing, duplicated or incomplete are refused', () => {
    writeSets(3);
    shard('1/2');
    shard('2/2');
    expect(merge('1-2')).toMatchObject({
      exitCode: 2,
      out: '',
      error: expect.stringContaining('the report of shard 2/2 is missing'),
    });
    expect(merge('1-2', '2-2', '2-2')).toMatchObject({
      exitCode: 2,
      error: expect.stringContaining('shard 2/2 is there twice'),
    });
    const report = readShard('2-2');
    for (const places of [[], [0], [7]]) {
      writeFileSync(
        at('changed.json'),
        sealed({ ...report, sets: report.sets.slice(0, places.length), shard: { ...report.shard, places } }),
      );
      expect(merge('1-2', 'changed')).toMatchObject({
        exitCode: 2,
        out: '',
        error: expect.stringMatching(places[0] === 7 ? 'is not a complete report' : 'do not have each of them once'),
      });
    }
  });

  describe('from different runs are refused with a message that names the difference:', () => {
    const refusal = (): string => {
      const { exitCode, out, error } = merge('1-2', '2-2');
      expect({ exitCode, out }).toEqual({ exitCode: 2, out: '' });
      return error;
    };
    const refusalFor = (what: string): string =>
      `error: shard 2/2 is from another run than shard 1/2: ${what}: prove all shards with the same files, options and version\n`;
    const part = (of: string, ...args: string[]) => shard(of, '--guarantee', 'boot/completes', ...args);
    beforeEach(() => {
      writeSets(3);
      part('1/2');
    });

    test.each([
      ['--kubernetes', '1.33', 'its version of Kubernetes is 1.33.13, and not 1.34.4'],
      [
        '--feature-gates',
        'MaxUnavailableStatefulSet=true',
        'its version of Kubernetes is 1.34.4 with MaxUnavailableStatefulSet=true, and not 1.34.4',
      ],
      ['--fail-on', 'limit', 'its --fail-on is limit, and not avoidable'],
      ['--faults', '0', 'its files or its options differ'],
      ['--max-states', '1000', 'its files or its options differ'],
      ['--scenario', 'restart-all', 'its files or its options differ'],
      ['--guarantee', 'order/create', 'its files or its options differ'],
    ])('%s', (option, value, what) => {
      part('2/2', option, value);
      expect(refusal()).toBe(refusalFor(what));
    });

    test('another flag or cluster profile', () => {
      part('2/2', '--no-reductions');
      expect(refusal()).toBe(refusalFor('its files or its options differ'));
      writeFileSync(at('cluster.yaml'), 'nodes: [{name: a}]');
      part('2/2', '--cluster', at('cluster.yaml'));
      expect(refusal()).toBe(refusalFor('its files or its options differ'));
    });

    test('a changed file or another number of files', () => {
      writeFileSync(at('sets', '0000.yaml'), manyManifests(3)[0].replace('1.0', '1.1'));
      part('2/2');
      expect(refusal()).toBe(refusalFor('its files or its options differ'));
      writeFileSync(at('sets', '0001b.yaml'), manyManifests(4)[3]);
      part('2/2');
      expect(refusal()).toBe(refusalFor('its number of files is 4, and not 3'));
    });

    test('another version of the tool or number of shards', () => {
      part('2/2');
      const report = readShard('2-2');
      writeFileSync(at('2-2.json'), sealed({ ...report, tool: { ...report.tool, version: '9.9.9' } }));
      expect(refusal()).toBe(refusalFor(`its version of this tool is 9.9.9, and not ${report.tool.version}`));
      part('2/3');
      expect(merge('1-2', '2-3').error).toBe(refusalFor('its number of shards is 3, and not 2').replace('2/2', '2/3'));
    });
  });

  test.each([
    ['text', 'x', 'is not JSON'],
    ['JSON of another tool', '{}', 'is not a report of this tool'],
    [
      'a report with another format version',
      '{"tool":{"name":"cdk8s-stateful"},"formatVersion":"9.9"}',
      'has format version 9.9',
    ],
    [
      'an incomplete report of a later format 1.x',
      '{"tool":{"name":"cdk8s-stateful"},"formatVersion":"1.7"}',
      'is not a complete report',
    ],
    [
      'an incomplete report',
      '{"tool":{"name":"cdk8s-stateful"},"formatVersion":"1.0"}',
      'is not a complete report: it was changed or cut off',
    ],
    ['a report of a run without shards', JSON.stringify(reportWithoutShard()), 'a report is not from a shard'],
    [
      'a report with an invalid set',
      '{"tool":{"name":"cdk8s-stateful"},"formatVersion":"1.0","sets":[null],"diagnostics":[],"shapes":0,"hits":0}',
      'is not a complete report: it was changed or cut off',
    ],
    [
      'a report with an invalid shard',
      '{"tool":{"name":"cdk8s-stateful"},"formatVersion":"1.0","sets":[],"diagnostics":[],"shapes":0,"hits":0,"shard":{}}',
      'is not a complete report: it was changed or cut off',
    ],
  ])('are refused if the file is %s', (_, text, message) => {
    writeFileSync(at('a.json'), text);
    expect(merge('a')).toMatchObject({ exitCode: 2, out: '', error: expect.stringContaining(message) });
  });

  test('are refused after any change to the file', () => {
    writeSets(1);
    shard('1/1', '--guarantee', 'boot/completes');
    const text = readFileSync(at('1-1.json'), 'utf8');
    const changed = (change: (report: any) => void): string => {
      const report = JSON.parse(text);
      change(report);
      return `${JSON.stringify(report, undefined, 2)}\n`;
    };
    expect(changed(() => undefined)).toBe(text);
    expect(merge('1-1').exitCode).toBe(0);
    for (const other of [
      text.replace('"PROVED"', '"REFUTED"'),
      text.replace(/"states": \d+/, '"states": 1'),
      text.replace(/"digest": "./, '"digest": "x'),
      text.replaceAll('\n', '\r\n'),
      changed(({ sets }) => sets[0].cells.pop()),
      changed(({ sets }) => sets[0].notes.push('fine')),
      changed((report) => {
        report.hits += 1;
      }),
      changed(({ shard: of }) => {
        of.failOn = 'warning';
      }),
    ]) {
      expect(other).not.toBe(text);
      writeFileSync(at('1-1.json'), other);
      expect(merge('1-1')).toEqual({
        exitCode: 2,
        out: '',
        error: expect.stringContaining(
          `error: ${at('1-1.json')} was changed after it was written: it does not match its digest: write one with `,
        ),
      });
    }
    writeFileSync(
      at('1-1.json'),
      changed(({ shard: of }) => {
        delete of.digest;
      }),
    );
    expect(merge('1-1')).toMatchObject({
      exitCode: 2,
      out: '',
      error: expect.stringContaining('is not a complete report'),
    });
  });

  let sound: string | undefined;
  test.each<[string, (report: any) => void]>([
    [
      'more shards than allowed',
      ({ shard: of }) => {
        of.of = 1e15;
      },
    ],
    [
      'a fractional shard number',
      ({ shard: of }) => {
        of.number = 0.5;
      },
    ],
    [
      'a shard number above the number of shards',
      ({ shard: of }) => {
        of.number = 2;
      },
    ],
    [
      'more places than sets',
      ({ shard: of }) => {
        of.places = [0, 1, 2];
      },
    ],
    [
      'a place above the number of sets',
      ({ shard: of }) => {
        of.places = [7];
      },
    ],
    [
      'an invalid shape',
      ({ shard: of }) => {
        of.shapes = [7];
      },
    ],
    [
      'an invalid digest of the run',
      ({ shard: of }) => {
        of.run = 7;
      },
    ],
    [
      'an invalid severity',
      ({ shard: of }) => {
        of.failOn = 'all';
      },
    ],
    [
      'an invalid cell',
      ({ sets }) => {
        sets[0].cells = [{}];
      },
    ],
    [
      'an invalid verdict',
      ({ sets }) => {
        sets[0].cells[0].verdict = 'FINE';
      },
    ],
    [
      'an invalid finding',
      ({ sets }) => {
        sets[0].diagnostics = [7];
      },
    ],
    [
      'a missing tool version',
      (report) => {
        delete report.tool.version;
      },
    ],
    [
      'an invalid Kubernetes version',
      (report) => {
        report.kubernetes = 1;
      },
    ],
    [
      'invalid feature gates',
      (report) => {
        report.featureGates = null;
      },
    ],
    [
      'a negative number of files',
      (report) => {
        report.files = -1;
      },
    ],
  ])('are refused if a report has %s', (_, change) => {
    if (sound === undefined) {
      writeSets(1);
      shard('1/1', '--guarantee', 'boot/completes');
      expect(merge('1-1').exitCode).toBe(0);
      sound = readFileSync(at('1-1.json'), 'utf8');
    }
    const report = JSON.parse(sound);
    change(report);
    writeFileSync(at('1-1.json'), sealed(report));
    expect(merge('1-1')).toEqual({
      exitCode: 2,
      out: '',
      error: expect.stringContaining(
        `error: ${at('1-1.json')} is not a complete report: it was changed or cut off: write one with `,
      ),
    });
  });

  test.each(['0/2', '3/2', '1', '1/0', 'a/b', '1/1001'])('%s is refused as a value of --shard', (of) => {
    expect(runCli(['prove', 'x', '--shard', of])).toMatchObject({
      exitCode: 2,
      error: expect.stringContaining('--shard takes the number of this shard'),
    });
  });
});
