/** Goal: each client of the API server in a pod ignores HTTPS_PROXY, which a bucket may need. */
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createServer } from 'node:https';
import { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { sourceOf } from '../../projenrc/scripts';
import { temporaryFolder } from '../cli/fake';
import { authority } from '../engines/shared/authority';

const folder = temporaryFolder();
const STORE = sourceOf('postgresql/server/store.py').replace('/var/run/secrets/kubernetes.io/serviceaccount', '.');

test.each([
  ['kubernetes-api.sh', 'sh', `${sourceOf('scripts/library/kubernetes-api.sh')}\napi pods`],
  ['node-zone.sh', 'sh', sourceOf('shared/node-zone.sh')],
  ['store.py', 'python3', `${STORE}\nprint(api('pods'))`],
])('%s', async (_name, program, code) => {
  const certificate = authority('IP:127.0.0.1');
  const answer = JSON.stringify({ metadata: { labels: { zone: 'north' } } }, undefined, 2);
  const api = createServer({ key: certificate['tls.key'], cert: certificate['tls.crt'] }, (_, out) => out.end(answer));
  await once(api.listen(0, '127.0.0.1'), 'listening');
  const files = { ...certificate, token: 'token', namespace: 'shop', code };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder(), name), text);
  const port = String((api.address() as AddressInfo).port);
  const env = {
    PATH: process.env.PATH,
    // The server is no proxy, so a request through it fails.
    HTTPS_PROXY: `http://127.0.0.1:${port}`,
    KUBERNETES_SERVICE_HOST: '127.0.0.1',
    KUBERNETES_SERVICE_PORT: port,
    NODE_NAME: 'node',
    POD_NAME: 'db-0',
    PGDATA: 'data',
    PASSFILE: 'passfile',
    SETTINGS: '{"scope": "db"}',
    token_folder: '.',
    zone_file: 'zone',
    zone_label: 'zone',
  };
  const { stdout } = await promisify(execFile)(program, ['code'], { cwd: folder(), env }).finally(() => api.close());
  expect(stdout).toContain('north');
});
