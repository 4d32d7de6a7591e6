/** Goal: a real server of a later release refuses each option of src/images/dropped.ts, and accepts a control. */
import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { DROPPED_OPTIONS } from '../../src/images/dropped';
import { installed } from './shared/servers';
import { temporaryFolder } from '../cli/fake';

const folder = temporaryFolder();

function output(program: string, ...args: readonly string[]): string {
  const { stdout, stderr, error } = spawnSync(program, args, { encoding: 'utf8', cwd: folder(), timeout: 30_000 });
  if (error) throw error;
  return stdout + stderr;
}

function mysql(name: string, since: string): string {
  const args = ['--no-defaults', '--validate-config', '--user=root', '--secure-file-priv=NULL', `--${name}=1`];
  if (since.startsWith('8')) return output(join(installed('mysql-8.4'), 'programs/bin/mysqld'), ...args);
  return output('chroot', installed('sid'), '/usr/sbin/mysqld', ...args);
}

function mongodb(name: string): string {
  writeFileSync(join(folder(), 'mongod.conf'), `${name}: true\n`);
  const args = name.startsWith('-') ? [name] : ['--config', 'mongod.conf'];
  return output(join(installed('mongodb-8.0'), 'programs/bin/mongod'), ...args, '--outputConfig');
}

/** None of these calls starts a server. */
const SERVERS: { readonly [engine: string]: readonly [control: string, ask: typeof mysql] } = {
  mysql: ['innodb_flush_log_at_trx_commit', mysql],
  mongodb: ['--quiet', mongodb],
  etcd: ['--enable-pprof', (name) => output(join(installed('etcd'), 'etcd'), `${name}=true`, '--version')],
  postgresql: [
    'fsync',
    (name) => output(join(installed('postgresql-on-host'), 'programs/bin/postgres'), '-C', 'port', '-c', `${name}=1`),
  ],
};

const REFUSAL = /unknown (?:variable|option)|unrecogni[sz]ed (?:option|configuration parameter)|not defined/i;

test.each(DROPPED_OPTIONS)('$engine $since', ({ engine, since, names }) => {
  const [control, ask] = SERVERS[engine];
  expect([control, ...names].filter((name) => !REFUSAL.test(ask(name, since)))).toEqual([control]);
});
