/** Goal: Patroni leaves the lock to another server if this one has no room for the WAL segment of a promotion. */
import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Credentials, Engine } from '../../../src';
import { PINNED } from '../../../src/constructs/scripts/script';
import { temporaryFolder } from '../../cli/fake';
import { synthesized } from '../shared/synthesized';

const folder = temporaryFolder();

test.each([
  [4, false],
  [100, true],
])('a server with %d MiB free may be promoted: %s', (free, mayPromote) => {
  const engine = Engine.postgresql({ version: '17' });
  const objects = synthesized({
    name: 'db',
    engine,
    replicas: 3,
    credentials: Credentials.fromSecretName('passwords'),
  });
  const { containers, initContainers = [] } = objects.find(({ kind }) => kind === 'StatefulSet').spec.template.spec;
  const variables = [...initContainers, ...containers].flatMap(({ env = [] }) => env);
  const settings = JSON.parse(variables.find(({ name }) => name === 'SETTINGS').value);
  const scripts = Object.assign({}, ...objects.filter(({ kind }) => kind === 'ConfigMap').map(({ data }) => data));
  writeFileSync(join(folder(), 'may-promote.sh'), scripts['may-promote.sh']);
  writeFileSync(join(folder(), 'df'), `#!/bin/sh\necho Filesystem\necho data 0 0 ${free * 1024}`, { mode: 0o755 });

  // Without this command, Patroni always promotes.
  const command = (settings.postgresql.pre_promote ?? 'true').replace(PINNED, folder());
  const env = { PATH: `${folder()}:${process.env.PATH}`, PGDATA: folder() };
  expect(spawnSync('sh', ['-c', command], { env }).status === 0).toBe(mayPromote);
});
