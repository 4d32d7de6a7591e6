/** The proxies and certificate authorities of the machine, from the places in which helm looks for them. */
import { readFileSync, readdirSync } from 'fs';
import { delimiter, join } from 'path';
import * as tls from 'tls';

export interface Network {
  readonly httpProxy?: string;
  readonly httpsProxy?: string;
  /** Domains and addresses, each with an optional port; blocks of addresses; or `*`. */
  readonly noProxy: readonly string[];
  /** In PEM. */
  readonly authorities: string[];
}

/** Go, crypto/x509/root_linux.go. */
const SYSTEM_FILE = '/etc/ssl/cert.pem';
const SYSTEM_FOLDERS = ['/etc/ssl/certs', '/etc/pki/tls/certs'];

export function readNetwork(environment: NodeJS.ProcessEnv): Network {
  const variable = (name: string): string | undefined => environment[name] || environment[name.toLowerCase()];
  return {
    httpProxy: variable('HTTP_PROXY'),
    httpsProxy: variable('HTTPS_PROXY'),
    noProxy:
      variable('NO_PROXY')
        ?.toLowerCase()
        .match(/[^\s,]+/g) ?? [],
    authorities: readAuthorities(environment),
  };
}

function readAuthorities({ SSL_CERT_FILE, SSL_CERT_DIR }: NodeJS.ProcessEnv): string[] {
  const folders = SSL_CERT_DIR ? SSL_CERT_DIR.split(delimiter) : SYSTEM_FOLDERS;
  const listed = folders.flatMap((folder) => ifReadable(() => readdirSync(folder).map((name) => join(folder, name))));
  const files = [SSL_CERT_FILE || SYSTEM_FILE, ...listed];
  const fromFiles = new Set(files.flatMap((file) => ifReadable(() => [readFileSync(file, 'utf8')])));
  if (process.platform === 'linux') return [...fromFiles];
  // Node reads the stores of macOS and Windows since 22.15.
  const { getCACertificates } = tls as { getCACertificates?: (type: 'system') => string[] };
  return [...fromFiles, ...tls.rootCertificates, ...(getCACertificates?.('system') ?? [])];
}

function ifReadable(read: () => string[]): string[] {
  try {
    return read();
  } catch {
    return [];
  }
}
