/** A login for charts goes only to its scheme, host and port, wherever the server redirects. */
import { ChildProcess, execFileSync, spawn } from 'child_process';
import { once } from 'events';
import { mkdtempSync, readFileSync, rmSync } from 'fs';
import { AddressInfo, createServer } from 'net';
import { tmpdir } from 'os';
import { join } from 'path';
import { type ChartServer, startChartServer } from './merge/chart-server';
import { createFetcher } from '../../src/input/fetch';
import type { Source } from '../../src/input/fetch/source';
import { programsOutside } from '../../src/input/render/program';
import { HOST_SILENT } from '../messages';

const folder = mkdtempSync(join(tmpdir(), 'cdk8s-stateful-'));
const certificate = join(folder, 'tls.crt');
const login = 'bot:s3cret';
const environment = process.env;
let secure: ChartServer;
let plain: ChartServer;
let other: ChartServer;

beforeAll(async () => {
  const key = join(folder, 'tls.key');
  const names = 'subjectAltName=IP:127.0.0.1,IP:::ffff:127.0.0.1,DNS:charts.test,DNS:files.charts.test';
  execFileSync(
    'openssl',
    [
      'req',
      '-x509',
      '-newkey',
      'rsa:2048',
      '-nodes',
      '-subj',
      '/CN=charts',
      '-addext',
      names,
      '-keyout',
      key,
      '-out',
      certificate,
    ],
    { stdio: 'pipe' },
  );
  secure = await startChartServer({ key: readFileSync(key, 'utf8'), cert: readFileSync(certificate, 'utf8') });
  plain = await startChartServer();
  other = await startChartServer();
  for (const server of [secure, plain, other]) server.publish('blog', '1.0.0', {});
  other.serve({ token: '{"token": "granted"}' });
});

beforeEach(() => {
  process.env = { PATH: environment.PATH, SSL_CERT_FILE: certificate };
  for (const server of [secure, plain, other]) {
    server.mode({});
    server.requests();
  }
});

afterAll(async () => {
  process.env = environment;
  await Promise.all([secure.stop(), plain.stop(), other.stop()]);
  rmSync(folder, { recursive: true });
});

/** `fetched`, or the reason why the chart is not. */
function pull(origin: string, kind: string, path = 'charts'): string {
  const repository = `${kind === 'registry' ? origin.replace(/^https?/, 'oci') : origin}/${path}`;
  return fetchWith([origin], { kind: 'chart', repository, name: 'blog', version: '1.x' }).failure?.reason ?? 'fetched';
}

function fetchWith(origins: readonly string[], source: Source) {
  const logins = origins.map((origin) => ({ origin, user: 'bot', password: 's3cret' }));
  return createFetcher(programsOutside([]), { logins })(source);
}

const loginsAt = (server: ChartServer) => [...new Set(server.requests().map(({ authorization }) => authorization))];

/** An origin that only the proxy reaches. */
function behindProxy(host = 'charts.test'): string {
  process.env.HTTPS_PROXY = `http://proxy:word@${plain.host}`;
  return `https://${secure.host.replace('127.0.0.1', host)}`;
}

test('a redirect from HTTPS to HTTP gets no login', () => {
  secure.mode({ login, redirect: `http://${other.host}` });
  expect(pull(`https://${secure.host}`, 'index')).toBe('fetched');
  expect(loginsAt(other)).toEqual([undefined]);
});

describe.each(['index', 'registry'])('for a chart from the %s', (kind) => {
  test('another port gets no login', () => {
    plain.mode({ login, redirect: `http://${other.host}` });
    expect(pull(`http://${plain.host}`, kind)).toBe('fetched');
    expect(loginsAt(other)).toEqual([undefined]);
  });

  test('a subdomain gets no login', () => {
    secure.mode({ login, redirect: behindProxy('files.charts.test') });
    expect(pull(behindProxy(), kind)).toContain('401');
  });

  test('the same origin keeps the login, also through a proxy', () => {
    secure.mode({ login, redirect: behindProxy() });
    expect(pull(behindProxy(), kind)).toBe('fetched');
    expect(loginsAt(plain)).toEqual([`Basic ${btoa('proxy:word')}`]);
  });

  test('a server with an unknown authority gets no request', () => {
    delete process.env.SSL_CERT_FILE;
    expect(pull(behindProxy(), kind)).toContain('certificate');
    expect(secure.requests()).toEqual([]);
  });

  test('a server that hangs up is named', () => {
    plain.mode({ status: 0 });
    expect(pull(`http://${plain.host}`, kind)).toContain(`${plain.host} ${HOST_SILENT}`);
  });
});

test('an index can name its own server', () => {
  const blog = [
    { name: 'blog', version: '1.0.0', apiVersion: 'v2', urls: [`https://${secure.host}/charts/blog-1.0.0.tgz`] },
  ];
  secure.serve({ 'absolute/index.yaml': JSON.stringify({ apiVersion: 'v1', entries: { blog } }) });
  secure.mode({ login });
  expect(pull(`https://${secure.host}`, 'index', 'absolute')).toBe('fetched');
});

test('the token service of a registry gets the login', () => {
  plain.mode({ realm: `http://${other.host}/token` });
  other.mode({ login });
  expect(pull(`http://${plain.host}`, 'registry')).toBe('fetched');
});

test('a token service without TLS gets no login of a registry with TLS', () => {
  secure.mode({ realm: `http://${other.host}/token` });
  pull(behindProxy(), 'registry');
  expect(loginsAt(other).filter(Boolean)).toEqual([]);
});

test('a registry that an index names gets its own login, and is blamed without one', () => {
  const blog = [{ name: 'blog', version: '1.0.0', apiVersion: 'v2', urls: [`oci://${secure.host}/charts/blog:1.0.0`] }];
  plain.serve({ 'pointing/index.yaml': JSON.stringify({ apiVersion: 'v1', entries: { blog } }) });
  secure.mode({ login });
  const source = { kind: 'chart', repository: `http://${plain.host}/pointing`, name: 'blog', version: '1.x' } as const;
  expect(fetchWith([], source).failure?.reason).toContain(`${secure.host} answers 401`);
  expect(fetchWith([`https://${secure.host}`], source).failure).toBeUndefined();
  expect(loginsAt(plain)).toEqual([undefined]);
});

test('git trusts SSL_CERT_FILE, and finds NAME.git with a login', () => {
  secure.tag('blog', 'v1.0.0', { 'app.yaml': '' });
  secure.mode({ login });
  const source = { kind: 'git', repository: `https://${secure.host}/org/blog`, revision: 'v1.0.0' } as const;
  expect(fetchWith([`https://${secure.host}`], source).failure).toBeUndefined();
});

test.each([
  ['2.0.0', 'stable'],
  ['2.0.1+up1', '2.0.1_up1'],
])('version %s is pulled by the tag %s, with a token for anybody', (version, tag) => {
  plain.publish('tagged', version, {}, tag);
  plain.mode({ realm: `http://${other.host}/token` });
  const repository = `oci://${plain.host}/charts`;
  expect(
    fetchWith([], { kind: 'chart', repository, name: 'tagged', version: tag, isTag: true }).failure,
  ).toBeUndefined();
  expect(loginsAt(other)).toEqual([undefined]);
});

describe('through a SOCKS proxy', () => {
  let proxy: ChildProcess;
  let port: number;
  /** 127.0.0.1 in another spelling, because no proxy is asked for that address. */
  const hostOf = (server: ChartServer) => server.host.replace('127.0.0.1', '[::ffff:7f00:1]');

  beforeAll(async () => {
    const placeholder = createServer().listen(0, '127.0.0.1');
    await once(placeholder, 'listening');
    port = (placeholder.address() as AddressInfo).port;
    await once(placeholder.close(), 'close');
    proxy = spawn('microsocks', ['-i', '127.0.0.1', '-p', String(port), '-u', 'proxy', '-P', 'word'], {
      stdio: 'ignore',
    });
    execFileSync('bash', ['-c', `until : < /dev/tcp/127.0.0.1/${port}; do sleep 0.1; done`], {
      stdio: 'ignore',
      timeout: 30_000,
    });
  });
  afterAll(() => void proxy.kill());

  test.each(['http', 'https'])('a chart is pulled by %s', (scheme) => {
    const server = scheme === 'http' ? plain : secure;
    const pullWith = (password: string) => {
      process.env[`${scheme}_proxy`] = `socks5://proxy:${password}@127.0.0.1:${port}`;
      return pull(`${scheme}://${hostOf(server)}`, 'index');
    };
    server.mode({ login });
    expect(pullWith('word')).toBe('fetched');
    expect(pullWith('wrong')).toContain('Socks5 Authentication failed');
  });
});
