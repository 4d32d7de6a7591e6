import { one, saidBy, withFile } from './server';

const said = saidBy('hygiene/server-parameters');
const args = (list: string) => ({ container: `args: [${list}]` });

it.each([
  ['postgres:17.5', args('-c, io_workers=4'), 'error', 'no parameter io_workers'],
  ['postgres:17.5', args('-c, of_a_later_patch=4'), 'warning', 'may not start'],
  ['pgvector/pgvector:0.8.0-pg16', args('-c, wal_level=minimal'), 'error', 'max_wal_senders'],
  [
    'mariadb:11.8.2',
    withFile('/etc/mysql/conf.d', 'a.cnf', '[mysqld]\nwait_timeout = 60s'),
    'error',
    'no whole number',
  ],
  ['valkey/valkey:8.1', args('--appendonly, "true"'), 'error', 'none of its values'],
] as const)('%s with %j', (image, parts, severity, words) => {
  expect(said(image, parts)).toEqual(one(severity, words));
});

it.each([
  ['a release that is not recorded', 'postgres:13.16', args('-c, shared_buffers=256Mi')],
  ['a variable', 'postgres:17.5', args('-c, shared_buffers=$(SIZE)')],
  ['a client in the same image', 'postgres:17.5', { container: 'command: [psql, --host=db]' }],
  ['an option that another rule reports', 'mysql:8.4.2', args('--skip-host-cache')],
  ['an option of a plugin', 'mysql:8.4.2', args('--group-replication-start-on-boot=off')],
])('says nothing of %s', (_, image, parts) => expect(said(image, parts)).toEqual([]));
