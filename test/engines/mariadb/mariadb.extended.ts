import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Credentials, Engine } from '../../../src';
import { synthesized } from '../shared/synthesized';

test('start.sh escapes settings, and ends on SIGTERM while it waits for its peers', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'mariadb-'));
  const objects = synthesized({
    name: 'db',
    engine: Engine.mariadb({ version: '11.8' }),
    replicas: 3,
    credentials: Credentials.fromSecretName('passwords'),
  });
  const { data } = objects.find(({ kind, data: files }) => kind === 'ConfigMap' && files['start.sh'] !== undefined);
  mkdirSync(join(folder, 'mysql'));
  writeFileSync(join(folder, 'replicas'), data.replicas);
  writeFileSync(
    join(folder, 'start.sh'),
    data['start.sh'].replaceAll(/\/tmp|\/scripts/g, folder).replaceAll('/var/lib/mysql', `${folder}/mysql`),
  );
  writeFileSync(join(folder, 'getent'), '#!/bin/sh\necho 10.0.0.7', { mode: 0o755 });
  // The other servers do not answer.
  writeFileSync(join(folder, 'socat'), '#!/bin/sh\necho waiting >&2\nexit 1', { mode: 0o755 });
  const env = {
    PATH: `${folder}:${process.env.PATH}`,
    POD_NAME: 'db-0',
    POD_IP: '10.0.0.7',
    DATABASE: 'db',
    SERVICE: 'db-headless',
    PASSWORD: 'secret',
  };
  const server = spawn('bash', [join(folder, 'start.sh'), 'init_connect=SET @a = "x#y",\n@b = "C:\\temp"'], { env });
  try {
    await once(server.stderr, 'data');
    expect(readFileSync(join(folder, 'server.cnf'), 'utf8')).toContain(
      String.raw`init_connect="SET @a = \"x#y\",\n@b = \"C:\\temp\""`,
    );
    server.kill('SIGTERM');
    // The script must handle the signal itself: the kernel ignores unhandled signals for process 1.
    expect(await once(server, 'exit')).toEqual([143, null]);
  } finally {
    rmSync(folder, { recursive: true });
  }
});
