import fs from 'fs';
import { join } from 'path';
import { STATEFUL_SET, fakeCore, runCli, temporaryFolder } from './fake';
import { type Streams, processStreams, terminalOn } from '../../src/cli/output/terminal';
import { PLAIN } from '../../src/report/format/palette';
import { HOSTILE, cell, refuted, report, set } from '../report/fixture';

const folder = temporaryFolder();
const at = (name: string) => join(folder(), name);
const core = () => fakeCore({ prove: () => refuted });

function manifest(): string {
  fs.writeFileSync(at('web.yaml'), STATEFUL_SET);
  return at('web.yaml');
}

describe('a file that cannot be written', () => {
  test('does not prevent the report and the other files', () => {
    const whole = runCli(['prove', manifest()], core()).out;
    const outputs = ['missing/report.json', 'report.json'].flatMap((file) => ['--output', `json=${at(file)}`]);
    const { exitCode, out, error } = runCli(['prove', manifest(), ...outputs], core());
    expect({ exitCode, out }).toEqual({ exitCode: 2, out: whole });
    expect(error).toBe(`error: ${at('missing/report.json')} cannot be written: there is no such file or directory\n`);
    expect(fs.existsSync(at('report.json'))).toBe(true);
  });

  test('does not prevent the timeline of a replay either', () => {
    const replay = ['replay', manifest(), '--scenario', 'roll-image'];
    const { exitCode, out } = runCli([...replay, '--output', `json=${at('missing/timeline.json')}`], core());
    expect({ exitCode, out }).toEqual({ exitCode: 2, out: runCli(replay, core()).out });
  });
});

describe('a narrow terminal', () => {
  const longest = (text: string) => Math.max(...text.split('\n').map(({ length }) => length));

  test('gets short lines, and files get the usual ones', () => {
    const args = ['prove', manifest(), '--output', `text=${at('report.txt')}`, '--output', 'text'];
    const usual = runCli(args, core()).out;
    expect(longest(usual)).toBeGreaterThan(80);
    const { out } = runCli(args, core(), { columns: 60 });
    // Commands stay on one line, to be copied.
    expect(longest(out.replace(/^ +replay +.*$/gm, ''))).toBeLessThanOrEqual(60);
    expect(out.replace(/\s+/g, '')).toBe(usual.replace(/\s+/g, ''));
    expect(fs.readFileSync(at('report.txt'), 'utf8')).toBe(usual);
    expect(runCli(args, core(), { columns: 200 }).out).toBe(usual);
  });

  test('gets short lines of help', () => {
    expect(longest(runCli(['merge', '--help'], core(), { columns: 50 }).out)).toBeLessThanOrEqual(50);
  });
});

describe('the terminal', () => {
  const { stdout, stderr, env } = process;
  const before = { ...env };
  const isTTY = [stdout, stderr].map((stream) => stream.isTTY);
  afterEach(() => {
    process.env = { ...before };
    [stdout.isTTY, stderr.isTTY] = isTTY;
  });

  /** The streams of a terminal of 80 columns. */
  function streamsIn(environment: Record<string, string>): Streams {
    const { CI, NO_COLOR, ...others } = before;
    process.env = { ...others, TERM: 'xterm', ...environment };
    for (const stream of [stdout, stderr]) Object.assign(stream, { isTTY: true, columns: 80 });
    return processStreams();
  }

  test.each([
    [{}, { colours: true, columns: 80, progressColumns: 80 }],
    [{ NO_COLOR: '1' }, { colours: false, columns: 80, progressColumns: 80 }],
    [{ TERM: 'dumb' }, { colours: false, columns: 80 }],
    [{ CI: 'true' }, { colours: true, columns: 80 }],
  ])('with %j', (environment, streams) => {
    expect(streamsIn(environment)).toEqual(streams);
  });

  test('gets no escape codes if it wants no colours, not even for the progress', () => {
    const written = jest.spyOn(fs, 'writeSync').mockReturnValue(0);
    const { palette, progress } = terminalOn({ colours: false, progressColumns: 10 });
    for (const line of ['bootstrap: 12,345 states', 'delete', '']) progress!(line);
    const lines = written.mock.calls.map(([, line]) => line);
    written.mockRestore();
    expect(palette).toBe(PLAIN);
    expect(lines).toEqual(['\rbootstrap', '\rdelete   ', `\r${' '.repeat(9)}\r`]);
  });
});

test.each(['text', 'markdown', 'junit', 'sarif', 'gitlab', 'json', 'github'])(
  'a CI runner finds no command of the manifest in %s',
  (format) => {
    // After wrapping, the second word begins a line.
    const message = `${'x'.repeat(90)} ::add-mask::x ${HOSTILE} ##vso[task.complete]`;
    const hostile = cell('boot/completes', 'bootstrap', {
      verdict: 'REFUTED',
      diagnostic: {
        rule: 'boot/completes',
        severity: 'error',
        message,
        advice: message,
        reason: message,
        where: { file: 'web.yaml', line: 1, column: 1 },
      },
    });
    const broken = report({ sets: [set({ cells: [hostile] })], exitCode: 1 });
    const { out } = runCli(['prove', manifest(), '--output', format], fakeCore({ prove: () => broken }));
    expect(out).toContain('add-mask');
    expect(out).not.toMatch(/##\w*\[|^\s*::(?!error file=)/m);
  },
);
