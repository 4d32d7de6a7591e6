import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

type Files = { readonly [file: string]: string };

const NEW_KEY = '-newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes';

/** Runs a script in a folder with the given files, and returns the wanted ones. */
function runIn(given: Files, script: string, wanted: readonly string[]): Files {
  const folder = mkdtempSync('/dev/shm/authority-');
  for (const [name, text] of Object.entries(given)) writeFileSync(join(folder, name), text);
  execFileSync('sh', ['-ec', script], { cwd: folder, stdio: 'ignore' });
  const files = Object.fromEntries(wanted.map((name) => [name, readFileSync(join(folder, name), 'utf8')]));
  rmSync(folder, { recursive: true });
  return files;
}

/** Creates a CA. The function issues a certificate for names such as `DNS:a,DNS:b`, in the files of cert-manager. */
export function newAuthority(): (names: string, days?: number) => Files {
  const create = `openssl req -x509 ${NEW_KEY} -keyout ca.key -out ca.crt -subj /CN=authority -days 2 \\
    -addext keyUsage=critical,keyCertSign`;
  const sign = `openssl req ${NEW_KEY} -keyout tls.key -subj /CN=server |
    openssl x509 -req -CA ca.crt -CAkey ca.key -CAcreateserial -out tls.crt -days "$(cat days)" -extfile names`;
  const ca = runIn({}, create, ['ca.crt', 'ca.key']);
  return (names, days = 2) =>
    runIn({ ...ca, days: String(days), names: `subjectAltName=${names}\n` }, sign, ['ca.crt', 'tls.key', 'tls.crt']);
}

/** A certificate of a new CA. */
export const authority = (names: string): Files => newAuthority()(names);

/** The same, and a second certificate of that CA, with another key. */
export const withRenewal = (names: string): Files[] => {
  const issue = newAuthority();
  return [issue(names), issue(names)];
};
