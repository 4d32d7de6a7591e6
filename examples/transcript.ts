import { execFileSync } from 'child_process';
import { cpSync, mkdtempSync, rmSync } from 'fs';
import { devNull, tmpdir } from 'os';
import { join } from 'path';
import { TOOL_VERSION } from '../src/base/version';
import { CORE } from '../src/cli/core';
import type { Terminal } from '../src/cli/output/terminal';
import { run } from '../src/cli/program';

/** Without the user's settings, which may sign commits, run hooks or name another repository. */
function runGit(command: string): void {
  const author = ['-c', 'user.name=Example', '-c', 'user.email=example@example.com'];
  const env = { PATH: process.env.PATH, GIT_CONFIG_GLOBAL: devNull, GIT_CONFIG_NOSYSTEM: '1' };
  execFileSync('git', [...author, ...command.split(' ')], { env, stdio: 'pipe' });
}

/** Runs the commands of an example, and prints each with its output. */
export class Transcript {
  /** Whether each command has had the expected exit code. */
  public isAsExpected = true;

  constructor(private readonly terminal: Terminal) {}

  public passes(command: string): void {
    this.runChecker(command, 0);
  }

  public fails(command: string): void {
    this.runChecker(command, 1);
  }

  public git(command: string): void {
    this.show(`git ${command}`);
    runGit(command);
  }

  /** Takes the steps in a temporary copy of an example, whose folder `repository` is committed to the branch `main`. */
  public inRepository(example: string, steps: () => void): void {
    const previous = process.cwd();
    const copy = mkdtempSync(join(tmpdir(), 'cdk8s-stateful-example-'));
    try {
      cpSync(join(__dirname, example), copy, { recursive: true });
      process.chdir(join(copy, 'repository'));
      runGit('init --initial-branch=main');
      runGit('add .');
      runGit('commit -m deploy');
      steps();
    } finally {
      process.chdir(previous);
      rmSync(copy, { recursive: true, force: true });
    }
  }

  private runChecker(command: string, expected: number): void {
    this.show(`npx cdk8s-stateful ${command}`);
    const exitCode = run(command.split(' '), () => CORE, this.terminal, TOOL_VERSION);
    this.terminal.out('\n');
    if (exitCode === expected) return;
    this.terminal.error(`This example expects the exit code ${expected}, and got ${exitCode}.\n`);
    this.isAsExpected = false;
  }

  private show(command: string): void {
    this.terminal.out(`${this.terminal.palette.strong(`> ${command}`)}\n`);
  }
}
