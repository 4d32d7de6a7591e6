import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { wholePage } from './manual';
import { blocksOf, changed, commandsOf, shows } from './page';
import { runProgram } from './program';
import { CORE } from '../../src/cli/core';
import { runCli } from '../cli/fake';

const PAGE = wholePage('tutorials/first-database');

/** The titles of the sections, in order. */
export const SECTIONS = [...PAGE.matchAll(/^## (.*)/gm)].map(([, title]) => title);

/** Follows the tutorial in a new folder, with the sources in place of the package that its first section installs. */
export class Tutorial {
  public readonly folder = mkdtempSync(join(tmpdir(), 'first-database-'));
  /** The commands whose output was compared. */
  public readonly typed: string[] = [];

  /** @param kubectl types a command for the cluster, and returns its output. Without it, these commands are skipped */
  constructor(private readonly kubectl?: (command: string) => Promise<string>) {}

  public async follow(titles: readonly string[]): Promise<void> {
    const text = titles
      .map((title) => PAGE.split(/^## /m).find((section) => section.startsWith(`${title}\n`))!)
      .join('');
    const main = join(this.folder, 'main.ts');
    for (const part of text.match(/^```[^\n]*\n[^]*?^```$/gm)!) {
      const [block] = blocksOf(part);
      if (block.language === 'typescript') writeFileSync(main, block.text);
      if (block.language === 'diff') writeFileSync(main, changed(readFileSync(main, 'utf8'), block.text));
      for (const { command, output } of commandsOf(part)) {
        const printed = command.startsWith('kubectl ')
          ? await this.kubectl?.(`cd ${this.folder}\n${command}`)
          : this.typeHere(command);
        if (printed === undefined) continue;
        if (!shows(output, printed)) expect({ command, printed }).toEqual({ command, printed: output });
        this.typed.push(command);
      }
    }
  }

  public end(): void {
    rmSync(this.folder, { recursive: true });
  }

  private typeHere(command: string): string | undefined {
    const [program, ...args] = command.split(' ');
    if (program === 'npm' || program === 'mkdir') return undefined;
    const before = process.cwd();
    process.chdir(this.folder);
    try {
      if (args[0] === 'cdk8s-stateful')
        return runCli(args.slice(1), CORE).out.replace(/(?<=-migrate-)[0-9a-f]{8}/g, '...');
      if (command === 'npx tsc && node main.js') runProgram(readFileSync('main.ts', 'utf8'));
      else if (program === 'cp') cpSync(args[1], args[2], { recursive: true });
      else throw new Error(`the test does not know the command ${command}`);
      return '';
    } finally {
      process.chdir(before);
    }
  }
}
