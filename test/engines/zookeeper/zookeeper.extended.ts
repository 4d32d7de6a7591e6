/** Runs the start script of ZooKeeper in a shell, without a server. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ensemble } from './ensemble';

interface Start {
  readonly servers?: number;
  readonly environment?: { [name: string]: string };
}

/** Runs the start script of a server that has data, with an entry point that prints its id and arguments. */
function start(folder: string, podName: string, { servers = 3, environment = {} }: Start = {}) {
  const entrypoint = join(folder, 'docker-entrypoint.sh');
  writeFileSync(entrypoint, '#!/bin/sh\necho "$ZOO_MY_ID $*"\n', { mode: 0o755 });
  mkdirSync(join(folder, 'version-2'), { recursive: true });
  writeFileSync(join(folder, 'version-2/currentEpoch'), '1');
  const text = ensemble()
    .find(({ data }) => data?.['start.sh'])
    .data['start.sh'].replace('while sleep 10', 'while false')
    .replace('await_own_name "', ': "')
    .replace('/docker-entrypoint.sh', entrypoint);
  const ZOO_SERVERS = Array.from({ length: servers }, (_, i) => `server.${i + 1}=zk-${i}`).join(' ');
  return spawnSync('sh', ['-c', text], {
    env: {
      ...process.env,
      POD_NAME: podName,
      ZOO_DATA_DIR: folder,
      ZOO_DATA_LOG_DIR: folder,
      ZOO_SERVERS,
      ...environment,
    },
    encoding: 'utf8',
  });
}

const newFolder = () => mkdtempSync(join(tmpdir(), 'zookeeper-'));

test('the server id is the ordinal plus 1, and the entry point of the image is started', () => {
  expect(start(newFolder(), 'zk-0').stdout).toBe('1 zkServer.sh start-foreground\n');
  expect(start(newFolder(), 'my-zk-2-10').stdout).toBe('11 zkServer.sh start-foreground\n');
});

test('a server with data refuses a longer list of members, but accepts a shorter one', () => {
  const folder = newFolder();
  for (const servers of [5, 5, 3]) expect(start(folder, 'zk-2', { servers }).status).toBe(0);
  expect(start(folder, 'zk-2', { servers: 5 })).toMatchObject({
    status: 1,
    stdout: '',
    stderr: expect.stringContaining('Go back to 3 replicas'),
  });
  expect(start(folder, 'zk-2', { servers: 3 }).status).toBe(0);
});

test('with certificates, the keystore has the key and the certificate, and only its owner can read it', () => {
  const folder = newFolder();
  for (const name of ['tls.key', 'tls.crt']) writeFileSync(join(folder, name), `${name}\n`);
  const KEYSTORE = join(folder, 'server.pem');
  expect(start(folder, 'zk-0', { environment: { CERTIFICATES: folder, KEYSTORE } }).status).toBe(0);
  expect(readFileSync(KEYSTORE, 'utf8')).toBe('tls.key\ntls.crt\n');
  expect(statSync(KEYSTORE).mode % 0o1000).toBe(0o600);
});
