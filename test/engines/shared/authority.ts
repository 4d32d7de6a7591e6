import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

type Files = { readonly [file: string]: string };

/**
 * Creates a certificate for these names and the certificate of its authority, in the files that cert-manager writes.
 */
export const authority = (names: string): Files => issue(names)[0];

/** The same, and a second certificate of that authority, with another key. */
export const withRenewal = (names: string): Files[] => issue(names, names);

/** One certificate for each list of names, all of one new authority. */
export function issue(...lists: string[]): Files[] {
  const folder = mkdtempSync('/dev/shm/authority-');
  const openssl = (...args: string[]) => execFileSync('openssl', args, { cwd: folder, stdio: 'ignore' });
  const key = ['-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:prime256v1', '-nodes'];
  openssl(
    'req',
    '-x509',
    ...key,
    '-keyout',
    'ca.key',
    '-out',
    'ca.crt',
    '-subj',
    '/CN=authority',
    '-days',
    '2',
    '-addext',
    'keyUsage=critical,keyCertSign',
  );
  const certificates = lists.map((names): Files => {
    writeFileSync(join(folder, 'names'), `subjectAltName=${names}\n`);
    openssl('req', ...key, '-keyout', 'tls.key', '-out', 'tls.csr', '-subj', '/CN=server');
    openssl(
      'x509',
      '-req',
      '-in',
      'tls.csr',
      '-CA',
      'ca.crt',
      '-CAkey',
      'ca.key',
      '-CAcreateserial',
      '-out',
      'tls.crt',
      '-days',
      '2',
      '-extfile',
      'names',
    );
    return Object.fromEntries(
      ['ca.crt', 'tls.key', 'tls.crt'].map((name) => [name, readFileSync(join(folder, name), 'utf8')]),
    );
  });
  rmSync(folder, { recursive: true });
  return certificates;
}
