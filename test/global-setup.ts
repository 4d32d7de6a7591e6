import { execFileSync } from 'child_process';
import { join } from 'path';
import makeRunFolders from './explored-once-folder';

/** Jest calls this before each run, also while it watches. */
export default function setUp(): void {
  execFileSync(process.execPath, [join(__dirname, '../projenrc/embed.js')]);
  makeRunFolders();
}
