import { execSync } from 'child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { dirname, join, resolve } from 'path';
import { buildSync } from 'esbuild';
import { blocksOf, changed, commandsOf, shows } from './page';
import { CORE } from '../../src/cli/core';
import { runCli } from '../cli/fake';

const PAGE = join(__dirname, '../../docs/how-to/review-a-change.md');

/** Splits a command into words, as a shell does. */
const wordsOf = (command: string): string[] =>
  [...command.matchAll(/"([^"]*)"|(\S+)/g)].map(([, quoted, plain]) => quoted ?? plain);

const ROOT = join(__dirname, '../..');
const SECTION = '## In a cdk8s project';

/** Follows a text in a new repository. Returns it with the present output. */
function follow(text: string, prepare: () => void): { readonly followed: string; readonly ran: number } {
  const folder = mkdtempSync(join(tmpdir(), 'cdk8s-stateful-'));
  const before = process.cwd();
  process.chdir(folder);
  let ran = 0;
  try {
    execSync('git init -q -b main && git config user.name Test && git config user.email test@example.com');
    prepare();
    const followed = text.replace(/^```[^\n]*\n[^]*?^```$/gm, (part) => {
      for (const { language, name, text: written } of blocksOf(part)) {
        if (language === 'diff') {
          writeFileSync(name, changed(readFileSync(name, 'utf8'), written));
        } else if (name !== '') {
          mkdirSync(dirname(name), { recursive: true });
          writeFileSync(name, written);
          if (language === 'typescript') execSync('git add . && git commit -q -m "Run a database"');
        }
      }
      return commandsOf(part).reduce((known, { command, output }) => {
        if (command.startsWith('git ')) {
          execSync(command, { stdio: 'ignore' });
          return known;
        }
        const printed = runCli(wordsOf(command).slice(2), CORE).out;
        ran++;
        if (process.env.REWRITE && !shows(output, printed)) return known.replace(`${command}\n${output}`, () => `${command}\n${printed}`);
        if (!shows(output, printed)) expect(printed).toBe(output);
        return known;
      }, part);
    });
    return { followed, ran };
  } finally {
    process.chdir(before);
    rmSync(folder, { recursive: true });
  }
}

/** A project as `cdk8s init typescript-app` makes it, with the packages of this one. */
function initProject(): void {
  writeFileSync('cdk8s.yaml', 'language: typescript\napp: npx ts-node main.ts\nimports:\n  - k8s\n');
  writeFileSync('.gitignore', '*.d.ts\n*.js\n!jest.config.js\nnode_modules\ndist/\n');
  // Types are checked in test/package, with the compiled package.
  writeFileSync('tsconfig.json', '{"compilerOptions": {"module": "commonjs", "target": "es2022"}, "ts-node": {"transpileOnly": true}}');
  mkdirSync('node_modules');
  const peers = ['cdk8s', 'cdk8s-plus-28', 'constructs'];
  for (const name of [...peers, '.bin', 'ts-node', 'typescript']) symlinkSync(join(ROOT, 'node_modules', name), join('node_modules', name));
  buildSync({
    entryPoints: [join(ROOT, 'src/index.ts')], outfile: resolve('node_modules/cdk8s-stateful/index.js'), bundle: true, platform: 'node', external: peers,
  });
}

test('every command of the guide prints what the guide shows', () => {
  const page = readFileSync(PAGE, 'utf8');
  const [before, rest] = page.split(SECTION);
  const end = rest.indexOf('\n## ');
  const repository = follow(`${before}${SECTION}${rest.slice(end)}`, () => undefined);
  const project = follow(rest.slice(0, end), initProject);
  expect([repository.ran, project.ran]).toEqual([2, 1]);
  if (process.env.REWRITE) writeFileSync(PAGE, repository.followed.replace(SECTION, () => `${SECTION}${project.followed}`));
});
