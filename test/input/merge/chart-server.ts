/** A chart repository, an OCI registry and a git server on 127.0.0.1. They run in a thread, because `plan` blocks this one. */
import { execFileSync } from 'child_process';
import { createHash } from 'crypto';
import { once } from 'events';
import { mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { dirname, join } from 'path';
import { Worker } from 'worker_threads';

/** Serves the files of a folder. `mode.json` in it can demand a login, or make every answer an error. */
const SERVER = `
const { appendFileSync, readFileSync } = require('fs');
const { spawn } = require('child_process');
const { createHash } = require('crypto');
const { parentPort, workerData: { folder, tls } } = require('worker_threads');
const server = require(tls ? 'https' : 'http').createServer({ ...tls }, (request, response) => {
  const path = request.url.split('?')[0];
  const { authorization } = request.headers;
  appendFileSync(folder + '/requests', JSON.stringify({ path, authorization }) + '\\n');
  const { status, login, redirect, realm } = JSON.parse(readFileSync(folder + '/mode.json'));
  if (status === 0) return request.socket.destroy();
  if (status) return response.writeHead(status).end();
  if (realm && authorization !== 'Bearer granted') return response.writeHead(401, { 'www-authenticate': 'Bearer realm="' + realm + '",service="charts"' }).end();
  if (login && authorization !== 'Basic ' + btoa(login)) return response.writeHead(401, { 'www-authenticate': 'Basic realm="charts"' }).end();
  if (redirect && !request.url.endsWith('?moved')) return response.writeHead(307, { location: redirect + path + '?moved' }).end();
  if (/(?<!\\.git)\\/info\\/refs$/.test(path)) return response.writeHead(301, { location: request.url.replace('/info/', '.git/info/') }).end();
  if (path.includes('.git/')) {
    const env = { GIT_PROJECT_ROOT: folder + '/served', GIT_HTTP_EXPORT_ALL: '1', PATH_INFO: path, REQUEST_METHOD: request.method };
    const backend = spawn('git', ['http-backend'], {
      env: { ...process.env, ...env, QUERY_STRING: request.url.split('?')[1] ?? '', CONTENT_TYPE: request.headers['content-type'] ?? '' },
    });
    request.pipe(backend.stdin);
    return require('stream/consumers').buffer(backend.stdout).then((answer) => {
      const end = answer.indexOf('\\r\\n\\r\\n');
      const header = (name) => new RegExp('^' + name + ': (\\\\S+)', 'm').exec(answer.toString('latin1', 0, end))?.[1];
      response.writeHead(Number(header('Status') ?? 200), { 'content-type': header('Content-Type') ?? 'text/plain' }).end(answer.subarray(end + 4));
    });
  }
  try {
    const body = path === '/v2/' ? '{}' : readFileSync(folder + '/served' + path);
    response.writeHead(200, {
      'content-type': path.includes('/manifests/') ? 'application/vnd.oci.image.manifest.v1+json' : 'application/octet-stream',
      'content-length': body.length,
      'docker-content-digest': 'sha256:' + createHash('sha256').update(body).digest('hex'),
    }).end(body);
  } catch {
    response.writeHead(404).end();
  }
}).on('connect', (request, socket) => {
  // As a proxy, it takes every host for this machine.
  appendFileSync(folder + '/requests', JSON.stringify({ path: request.url, authorization: request.headers['proxy-authorization'] }) + '\\n');
  socket.write('HTTP/1.1 200 OK\\r\\n\\r\\n');
  require('stream').pipeline(socket, require('net').connect(request.url.split(':')[1], '127.0.0.1'), socket, () => {});
}).listen(0, '127.0.0.1', () => parentPort.postMessage(server.address().port));`;

export type Contents = { readonly [path: string]: string | Uint8Array };

export function writeAll(folder: string, files: Contents): void {
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), content);
  }
}

export interface ChartServer {
  readonly host: string;
  /** Packages a chart, and serves it at `http://HOST/charts` and at `oci://HOST/charts`. */
  readonly publish: (name: string, version: string, files: Contents, tag?: string) => void;
  /** Commits files to the repository `http://HOST/org/NAME.git`, with a tag. */
  readonly tag: (name: string, tag: string, files: Contents) => void;
  readonly serve: (files: Contents) => void;
  /** The answer to all requests: a status, or 0 for none; a redirect to an origin; or a demand for a token. */
  readonly mode: (mode: {
    readonly status?: number;
    readonly login?: string;
    readonly redirect?: string;
    readonly realm?: string;
  }) => void;
  /** The requests since the last call. */
  readonly requests: () => { readonly path: string; readonly authorization?: string }[];
  readonly stop: () => Promise<void>;
}

export async function startChartServer(tls?: { readonly key: string; readonly cert: string }): Promise<ChartServer> {
  const folder = mkdtempSync(join(tmpdir(), 'cdk8s-stateful-'));
  const served = join(folder, 'served');
  writeAll(folder, { 'mode.json': '{}', 'requests': '' });
  const worker = new Worker(SERVER, { eval: true, workerData: { folder, tls } });
  const [port] = await once(worker, 'message');
  const host = `127.0.0.1:${port}`;
  return {
    host,
    publish: (name, version, files, tag = version) => {
      const chart = join(folder, 'source', version, name);
      writeAll(chart, { 'Chart.yaml': `apiVersion: v2\nname: ${name}\nversion: ${version}\n`, ...files });
      execFileSync('helm', ['package', chart, '--destination', join(served, 'charts')]);
      execFileSync('helm', ['repo', 'index', join(served, 'charts')]);
      const base = join(served, 'v2/charts', name);
      const stored = (kind: string, mediaType: string, content: Uint8Array) => {
        const digest = `sha256:${createHash('sha256').update(content).digest('hex')}`;
        writeAll(base, { [`${kind}/${digest}`]: content });
        return { mediaType, digest, size: content.length };
      };
      const manifest = Buffer.from(
        JSON.stringify({
          schemaVersion: 2,
          config: stored(
            'blobs',
            'application/vnd.cncf.helm.config.v1+json',
            Buffer.from(JSON.stringify({ apiVersion: 'v2', name, version })),
          ),
          layers: [
            stored(
              'blobs',
              'application/vnd.cncf.helm.chart.content.v1.tar+gzip',
              readFileSync(join(served, 'charts', `${name}-${version}.tgz`)),
            ),
          ],
        }),
      );
      stored('manifests', '', manifest);
      writeAll(base, { [`manifests/${tag}`]: manifest });
      writeAll(base, {
        'tags/list': JSON.stringify({
          tags: readdirSync(join(base, 'manifests')).filter((each) => !each.startsWith('sha256')),
        }),
      });
    },
    tag: (name, tag, files) => {
      const cwd = join(served, 'org', `${name}.git`);
      writeAll(cwd, files);
      for (const args of [
        ['init', '-q'],
        ['add', '-A'],
        ['commit', '-qm', tag],
        ['tag', tag],
      ]) {
        execFileSync('git', ['-c', 'user.name=Test', '-c', 'user.email=test@example.com', ...args], { cwd });
      }
    },
    serve: (files) => writeAll(served, files),
    mode: (mode) => writeAll(folder, { 'mode.json': JSON.stringify(mode) }),
    requests: () => {
      const lines = readFileSync(join(folder, 'requests'), 'utf8').split('\n').filter(Boolean);
      writeAll(folder, { requests: '' });
      return lines.map((line) => JSON.parse(line));
    },
    stop: async () => {
      await worker.terminate();
      rmSync(folder, { recursive: true });
    },
  };
}
