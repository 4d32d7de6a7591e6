import { Image } from '../../nodes/image';
import { exporter } from '../shared/exporter';
import { installed } from '../shared/servers';
import { toolImage } from '../shared/tool-images';

/** Debian's MariaDB of the same release, arranged like https://github.com/MariaDB/mariadb-docker */
const image = (release: 'trixie' | 'bookworm'): Image => ({
  system: installed(release),
  users: { mysql: 999 },
  build: 'install -d -m 1777 -o mysql /run/mysqld /var/lib/mysql',
});

/** The stand-in for an image that the manifests name. */
export const mariadbImage = (name: string): Image => toolImage(name)
  ?? (name.startsWith('prom/') ? exporter('mysqld_exporter') : image(name === 'mariadb:10.11' ? 'bookworm' : 'trixie'));
