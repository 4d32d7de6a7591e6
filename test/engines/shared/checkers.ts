/** The linters of the languages that pods run. Each returns its findings as lines of text. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { PositionEncoding, Workspace } from '@astral-sh/ruff-wasm-nodejs';
import { Linter } from 'eslint';
import { provide } from '../../../projenrc/install';

/** A finding of ShellCheck. `file` is the index of its script. */
interface ShellFinding {
  readonly file: string;
  readonly line: number;
  readonly code: number;
  readonly message: string;
}

/** SC2120: a function of a shared part has arguments that only some scripts pass. */
const IGNORED = [2120];

/** Runs the ShellCheck on the PATH. Without one, that of conda-forge is installed in .cache. */
function shellcheck(scripts: readonly string[]): ShellFinding[] {
  const PATH = spawnSync('shellcheck', ['--version']).error === undefined ? process.env.PATH : provide(['shellcheck'], false);
  const cwd = mkdtempSync(join(tmpdir(), 'scripts-'));
  try {
    scripts.forEach((text, index) => writeFileSync(join(cwd, String(index)), text));
    const args = ['--norc', '--severity=warning', '--format=json', ...Object.keys(scripts)];
    const { error, status, stdout, stderr } = spawnSync('shellcheck', args, { cwd, encoding: 'utf8', env: { ...process.env, PATH } });
    if (status !== 0 && status !== 1) throw new Error(`shellcheck failed: ${error ?? stderr}`);
    return JSON.parse(stdout);
  } finally {
    rmSync(cwd, { recursive: true });
  }
}

/** The warnings and errors of each script. The scripts begin with a `#!` line. */
export function checkShell(scripts: readonly string[]): string[][] {
  const findings = shellcheck(scripts).filter(({ code }) => !IGNORED.includes(code));
  return scripts.map((text, index) => findings.filter(({ file }) => file === String(index))
    .map(({ line, code, message }) => `SC${code} ${message} In: ${text.split('\n')[line - 1]}`));
}

/** The rules of Pyflakes, for the oldest Python in an image. */
export const checkPython = (text: string): string[] =>
  new Workspace({ 'target-version': 'py38', 'lint': { select: ['E9', 'F'] } }, PositionEncoding.Utf16).check(text)
    .map(({ code, message }: any) => `${code} ${message}`);

/** https://www.mongodb.com/docs/mongodb-shell/reference/methods/ */
const MONGOSH = { connect: false, db: true, print: false, process: false, quit: false, require: false, rs: false };

export const checkJavaScript = (text: string): string[] => new Linter({ configType: 'flat' }).verify(text, {
  languageOptions: { sourceType: 'script', globals: MONGOSH },
  rules: { 'no-const-assign': 'error', 'no-global-assign': 'error', 'no-undef': 'error', 'no-unreachable': 'error', 'no-unused-vars': 'error' },
}).map(({ ruleId, message }) => `${ruleId} ${message}`);
