import { one, saidBy, withFile } from './server';

const said = saidBy('hygiene/dropped-options');
const probe = (script: string) => ({ container: `livenessProbe: {exec: {command: [sh, -c, "${script}"]}}` });

it.each([
  ['mysql:8.0.39', 'mysql:8.4.2', { container: 'args: [--skip-host-cache]' }, 'no option skip_host_cache'],
  [
    'mysql:5.7.44',
    'mysql:8.0.39',
    withFile('/etc/mysql/conf.d', 'a.cnf', '[mysqld]\nquery_cache_size = 0'),
    'query_cache_size',
  ],
  ['postgres:12.20', 'postgres:13.16', { container: 'args: [-c, wal_keep_segments=8]' }, 'wal_keep_segments'],
  ['mongo:6', 'mongo:7', { container: 'args: [--nojournal]' }, 'nojournal'],
  ['mongo:5.0', 'mongo:6.0', probe('mongo --eval 1'), 'no program mongo'],
  ['mariadb:10.11', 'mariadb:11.4', probe('MYSQL_PWD=a /usr/bin/mysqladmin ping'), 'no program mysqladmin'],
])('%s has what %s lacks', (older, newer, parts, words) => {
  expect(said(older, parts)).toEqual([]);
  expect(said(newer, parts)).toEqual(one('error', words));
});

it.each([
  ['an option that may be unknown', 'mysql:8.4.2', { container: 'args: [--loose-skip-host-cache]' }],
  ['a tag without a version', 'mysql:latest', { container: 'args: [--skip-host-cache]' }],
  ['the name of a program as an argument', 'mariadb:11.4', probe('healthcheck.sh --su mysql')],
])('accepts %s', (_, image, parts) => expect(said(image, parts)).toEqual([]));
