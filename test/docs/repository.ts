import { execSync } from 'child_process';
import { mkdirSync, writeFileSync } from 'fs';
import { join } from 'path';
import { snippet } from './manual';

/** Splits a command into words, as a shell does. */
export const wordsOf = (command: string): string[] =>
  [...command.matchAll(/"([^"]*)"|(\S+)/g)].map(([, quoted, plain]) => quoted ?? plain);

export function initGit(cwd: string): void {
  execSync('git init -q -b main && git config user.name Test && git config user.email test@example.com', { cwd });
}

/** Fills an empty folder with a repository and the files that commands in sentences name. Returns the repository. */
export function sampleRepository(folder: string): string {
  const cwd = join(folder, 'repository');
  const manifest = snippet('how-to/review-a-change', 'apps/db.yaml');
  for (const path of ['repository/apps', 'old/dist']) {
    mkdirSync(join(folder, path), { recursive: true });
    writeFileSync(join(folder, path, 'db.yaml'), manifest);
  }
  initGit(cwd);
  execSync('git add . && git commit -q -m "Run a database"', { cwd });
  return cwd;
}
