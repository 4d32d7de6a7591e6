import { join } from 'node:path';
import { Image } from '../../nodes/image';
import { exporter } from '../shared/exporter';
import { installed } from '../shared/servers';
import { toolImage } from '../shared/tool-images';

/** Debian's MySQL of the same release, arranged like https://github.com/docker-library/mysql */
const mysql = (): Image => ({
  system: installed('sid'),
  users: { mysql: 999 },
  build: 'install -d -m 1777 -o mysql /run/mysqld /var/lib/mysql /var/lib/mysql-files',
});
/** The earlier release in the test of updates, from conda-forge. */
const earlier = (): Image => ({
  ...mysql(),
  system: undefined,
  folders: { '/opt/mysql': join(installed('mysql-8.4'), 'programs') },
  // In the official image, /etc/my.cnf has the path of the server's socket.
  environment: { PATH: '/opt/mysql/bin:/usr/bin:/bin', MYSQL_UNIX_PORT: '/var/run/mysqld/mysqld.sock' },
});
/** https://github.com/docker-library/haproxy */
const haproxy = (): Image => ({ system: installed('sid'), users: { haproxy: 99 }, stopSignal: 'SIGUSR1' });

/** The stand-in for an image that the manifests name. */
export const mysqlImage = (name: string): Image => toolImage(name) ?? (name.startsWith('haproxy') ? haproxy()
  : name.startsWith('prom/') ? exporter('mysqld_exporter') : name === 'mysql:8.4' ? earlier() : mysql());
