import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { HELPERS } from '../../../src/images/helpers';
import { DEFAULT_PATH, Image } from '../../nodes/image';
import { layersOf } from '../../nodes/layers';
import { exporter } from '../shared/exporter';
import { standIn } from '../shared/official-images';
import { installed } from '../shared/servers';
import { toolImage } from '../shared/tool-images';

/** The clients of conda-forge would look in /tmp, unlike those of the official image. */
const SOCKET = { PGHOST: '/var/run/postgresql' };

/** Each release in /usr/lib/postgresql/RELEASE. Debian 13 lacks 15 and 18. */
const PROGRAMS: { readonly [release: string]: () => Partial<Image> } = {
  15: () => ({ system: installed('debian-12'), packages: ['postgresql-15', 'locales'] }),
  17: () => ({ packages: ['postgresql-17', 'locales'] }),
  // With the libraries of Debian's build, which the programs of 17 need during an upgrade.
  18: () => ({
    packages: ['locales', 'openssl', 'libpq5', 'libicu76', 'libxml2', 'libxslt1.1', 'libreadline8t64', 'tzdata'],
    folders: { '/usr/lib/postgresql/18': join(installed('postgresql-18.6'), 'programs') },
    environment: SOCKET,
  }),
};

/** For upgrades: 18.6 refuses the tables of 17.12, which is younger, and gives their columns the option pg_attver. */
const EARLY_17 = (): Partial<Image> => ({
  packages: ['locales'],
  folders: { '/usr/lib/postgresql/17': join(installed('postgresql-17.10'), 'programs') },
  environment: SOCKET,
});

/** Only its parameters are recorded. */
const RELEASE_16 = (): Partial<Image> => ({
  packages: ['locales'],
  folders: { '/usr/lib/postgresql/16': join(installed('postgresql-16'), 'programs') },
});

export const RELEASES = Object.keys(PROGRAMS);

/** https://github.com/docker-library/postgres, without its entry point: the constructs name their own command. */
function official(release: string, programs = PROGRAMS[release]): Image {
  const installation = programs();
  return standIn(Number(release) >= 18 ? 'postgres:18-trixie' : 'postgres:17-trixie', {
    ...installation,
    packages: [...installation.packages!, 'libnss-wrapper'],
    users: { postgres: 999 },
    environment: {
      ...installation.environment,
      PATH: `${DEFAULT_PATH}:/usr/lib/postgresql/${release}/bin`,
      PG_MAJOR: release,
    },
    build: `localedef -i en_US -f UTF-8 en_US.UTF-8
      mkdir -p /docker-entrypoint-initdb.d
      install -d -m 1777 -o postgres -g postgres /var/lib/postgresql ${Number(release) < 18 ? '/var/lib/postgresql/data' : ''}
      install -d -m 3777 -o postgres -g postgres /run/postgresql`,
    command: ['postgres'],
    stopSignal: 'SIGINT',
  });
}

/** integrations/patroni/Dockerfile on top of that. */
function withPatroni(image: Image): Image {
  const [, run] = /^RUN ((?:.*\\\n)*.*)/m.exec(
    readFileSync(join(__dirname, '../../../integrations/patroni/Dockerfile'), 'utf8'),
  )!;
  const environment = { ...image.environment, PATH: `/opt/patroni/bin:${image.environment!.PATH}` };
  const programs = [...image.programs!, 'patroni', 'patronictl', 'python3', 'python3.11', 'python3.13'];
  return { ...image, environment, programs, build: `${image.build}\n${run}`, stopSignal: 'SIGTERM' };
}

/** The pgBackRest of Debian, with its own loader and libraries. Debian 13 has 2.55.1, for the images of earlier releases. */
function pgbackrestFolder(name: string): string {
  const build = `mkdir /opt/pgbackrest; cd /opt/pgbackrest
    cp -L /usr/bin/pgbackrest /etc/ssl/certs/ca-certificates.crt $(ldd /usr/bin/pgbackrest | grep -o '/[^ ]*') .
    patchelf --set-interpreter "$PWD"/ld-linux* --force-rpath --set-rpath "$PWD" pgbackrest`;
  const source = /:17\.1[01]\b/.test(name)
    ? { packages: ['pgbackrest', 'ca-certificates', 'patchelf'] }
    : { system: installed('helpers') };
  return join(layersOf({ ...source, users: {}, build }).at(-1)!, 'opt/pgbackrest');
}

/** https://github.com/percona/percona-docker, without its PostgreSQL. Red Hat compiles `lib64` into its Python. */
const percona = (name: string): Image =>
  standIn(HELPERS.patroni.image, {
    system: installed('patroni'),
    folders: { '/opt/pgbackrest': pgbackrestFolder(name) },
    build: `ln -s /opt/pgbackrest/pgbackrest /usr/bin; mkdir -p /etc/pki/tls/certs
      ln -s /opt/pgbackrest/ca-certificates.crt /etc/pki/tls/certs/ca-bundle.crt`,
    users: { postgres: 26 },
    user: 26,
    environment: { PYTHONPLATLIBDIR: 'lib64' },
  });

/** https://github.com/cloudnative-pg/pgbouncer-containers, with the package of Debian in place of that of PGDG. */
const pgbouncer = (): Image => ({
  system: installed('helpers'),
  users: { pgbouncer: 998 },
  user: 998,
  build: 'ln -s /usr/sbin/pgbouncer /usr/bin/pgbouncer',
});

/** The stand-in for an image that the manifests name. */
export function postgresqlImage(name: string): Image {
  if (name.includes('percona')) return percona(name);
  if (name.includes('pgbouncer')) return standIn(HELPERS.pooler.image, pgbouncer());
  if (name === 'postgres:16') return official('16', RELEASE_16);
  const other = toolImage(name) ?? (name.includes('exporter') ? exporter('postgres_exporter') : undefined);
  if (other) return other;
  const plain = official(/:(?:pg)?(\d+)/.exec(name)![1], name.includes(':17.10-') ? EARLY_17 : undefined);
  const image = name.includes('pgvector')
    ? { ...plain, packages: [...plain.packages!, 'postgresql-17-pgvector'] }
    : plain;
  return name.includes('patroni') ? withPatroni(image) : image;
}
