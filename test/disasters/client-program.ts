import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { CACHE } from '../engines/shared/servers';

const PROGRAM = join(CACHE, 'disaster-client/client');
let isBuilt = false;

/** Builds the program in the folder `client`, and returns its path. Go builds it again only if it has changed. */
export function clientProgram(): string {
  if (!isBuilt) {
    const env = { ...process.env, CGO_ENABLED: '0' };
    execFileSync('go', ['build', '-buildvcs=false', '-trimpath', '-o', PROGRAM], {
      cwd: join(__dirname, 'client'),
      env,
      stdio: 'inherit',
    });
  }
  isBuilt = true;
  return PROGRAM;
}
