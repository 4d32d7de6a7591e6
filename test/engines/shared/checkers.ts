/** The linters of the languages that pods run. Each returns its findings as lines of text. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type * as Ruff from '@astral-sh/ruff-wasm-nodejs';
import { requireTool, toolProgram } from '../../../projenrc/tools';

const { PositionEncoding, Workspace } = requireTool<typeof Ruff>('check', '@astral-sh/ruff-wasm-nodejs');

/** A finding of ShellCheck. `file` is the index of its script. */
interface ShellFinding {
  readonly file: string;
  readonly line: number;
  readonly code: number;
  readonly message: string;
}

/** SC2120: a function of a shared part has arguments that only some scripts pass. */
const IGNORED = [2120];

/** Runs a linter in a folder with these files, and returns the JSON that it prints. */
function lint<Report>(
  program: string,
  args: readonly string[],
  files: readonly [name: string, text: string][],
): Report {
  const cwd = mkdtempSync(join(tmpdir(), 'scripts-'));
  try {
    for (const [name, text] of files) writeFileSync(join(cwd, name), text);
    const { error, status, stdout, stderr } = spawnSync(program, ['--format=json', ...args], { cwd, encoding: 'utf8' });
    if (status !== 0 && status !== 1) throw new Error(`${program} failed: ${error ?? stderr}`);
    return JSON.parse(stdout);
  } finally {
    rmSync(cwd, { recursive: true });
  }
}

const shellcheck = (scripts: readonly string[]): ShellFinding[] =>
  lint('shellcheck', ['--norc', '--severity=warning', ...Object.keys(scripts)], Object.entries(scripts));

/** The warnings and errors of each script. The scripts begin with a `#!` line. */
export function checkShell(scripts: readonly string[]): string[][] {
  const findings = shellcheck(scripts).filter(({ code }) => !IGNORED.includes(code));
  return scripts.map((text, index) =>
    findings
      .filter(({ file }) => file === String(index))
      .map(({ line, code, message }) => `SC${code} ${message} In: ${text.split('\n')[line - 1]}`),
  );
}

/** The rules of Pyflakes, for the oldest Python in an image. */
export const checkPython = (text: string): string[] =>
  new Workspace({ 'target-version': 'py38', 'lint': { select: ['E9', 'F'] } }, PositionEncoding.Utf16)
    .check(text)
    .map(({ code, message }: any) => `${code} ${message}`);

/** https://www.mongodb.com/docs/mongodb-shell/reference/methods/ */
const MONGOSH = {
  connect: false,
  db: true,
  print: false,
  process: false,
  quit: false,
  require: false,
  rs: false,
  sleep: false,
  _getEnv: false,
};

const OXLINT = {
  categories: { correctness: 'off' },
  globals: MONGOSH,
  rules: {
    'no-const-assign': 'error',
    'no-global-assign': 'error',
    'no-undef': 'error',
    'no-unreachable': 'error',
    'no-unused-vars': 'error',
  },
};

export function checkJavaScript(text: string): string[] {
  const { diagnostics } = lint<{ diagnostics: { message: string }[] }>(
    toolProgram('check', 'oxlint'),
    ['script.cjs'],
    [
      ['.oxlintrc.json', JSON.stringify(OXLINT)],
      ['script.cjs', text],
    ],
  );
  return diagnostics.map(({ message }) => message);
}
