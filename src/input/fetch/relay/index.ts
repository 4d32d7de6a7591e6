/**
 * Keeps a login from helm, which would send it along a redirect to any port, scheme and subdomain of its host (Go,
 * net/http/client.go:shouldCopyHeaderOnRedirect). helm talks to a relay on the loopback interface instead.
 */
import { randomUUID } from 'crypto';
import { existsSync, readFileSync } from 'fs';
import { getCACertificates } from 'tls';
import { MessageChannel, receiveMessageOnPort, Worker } from 'worker_threads';
import { ProxyChoice } from './proxy-choice';
import { Relay, type RelayOptions, type Upstream } from './relay';
import { Transport } from './transport';
import type { ProgramResult } from '../../render/run-program';
import type { Login } from '../credentials';

const START_TIMEOUT_MS = 30_000;

/**
 * The relay needs a thread, because this one is blocked while helm runs. It gets its code as text, which is the same
 * from source, in the bundle and in the library.
 */
const threadCode = (): string => `
  const { authorities, environment, options, socksFile } = require('worker_threads').workerData;
  const modules = { http: require('http'), https: require('https'), socks: require(socksFile), tls: require('tls') };
  modules.tls.setDefaultCACertificates(authorities);
  const proxies = new (${ProxyChoice})(require('net'), environment);
  new (${Relay})(new (${Transport})(modules, proxies), options).listen(modules.http);`;

/** The store of the system follows SSL_CERT_FILE only on Linux. */
function readAuthorities({ SSL_CERT_FILE = '' }: NodeJS.ProcessEnv): string[] {
  const own = existsSync(SSL_CERT_FILE) ? [readFileSync(SSL_CERT_FILE, 'utf8')] : [];
  return [...getCACertificates(), ...getCACertificates('system'), ...own];
}

/** @param run gets the relay's origin, and a login for it that keeps other users of the machine out */
export function withRelay(upstream: Upstream, run: (relay: Login) => ProgramResult): ProgramResult {
  const { port1: received, port2: errors } = new MessageChannel();
  const port = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
  const client = { user: 'helm', password: randomUUID() };
  // The name of Docker Hub is not its address.
  const isDockerHub = upstream.isRegistry && upstream.origin === 'https://docker.io';
  const origin = isDockerHub ? 'https://registry-1.docker.io' : upstream.origin;
  const options: RelayOptions = { ...upstream, origin, client, port, errors };
  const environment = { ...process.env };
  // In the package, projenrc/bundle.js replaces this name by that of a bundle.
  const socksFile = require.resolve('socks');
  const workerData = { authorities: readAuthorities(environment), environment, options, socksFile };
  const worker = new Worker(threadCode(), { eval: true, workerData, transferList: [errors], execArgv: [] });
  try {
    if (Atomics.wait(port, 0, 0, START_TIMEOUT_MS) === 'timed-out') return { reason: 'no local port can be opened' };
    const result = run({ ...client, origin: `http://127.0.0.1:${port[0]}` });
    if (result.reason === undefined) return result;
    const reason: string = receiveMessageOnPort(received)?.message ?? result.reason;
    return { ...result, reason: reason.replaceAll(`127.0.0.1:${port[0]}`, new URL(origin).host) };
  } finally {
    received.close();
    void worker.terminate();
  }
}
