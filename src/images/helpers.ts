/** The images that the constructs add beside the servers. The stand-ins of the tests and the manual read this table too. */

export interface Helper {
  readonly image: string;
  /** The release of each program that the pods take from the image. */
  readonly programs: { readonly [name: string]: string };
  /** For each program, the page to read before each release of this library. */
  readonly advisories: readonly string[];
}

/** An image whose tag has the release of its only program. */
const helper = (program: string, release: string, image: string, advisories: string): Helper => ({
  image: image.replace('RELEASE', release),
  programs: { [program]: release },
  advisories: [advisories],
});

const releasesOf = (repository: string): string => `https://github.com/${repository}/releases`;

export const HELPERS = {
  /** Release 3.1.2 of Percona's operator names this tag. The notes of 3.1.1 have the releases of the programs. */
  patroni: {
    image: 'docker.io/percona/percona-distribution-postgresql:17.12.1-4',
    programs: { Patroni: '4.1.5', pgBackRest: '2.60.1' },
    advisories: ['https://patroni.readthedocs.io/en/latest/releases.html', 'https://pgbackrest.org/release.html'],
  },
  pooler: helper(
    'PgBouncer',
    '1.26.2',
    'ghcr.io/cloudnative-pg/pgbouncer:RELEASE',
    'https://www.pgbouncer.org/changelog.html',
  ),
  curl: helper('curl', '8.23.0', 'docker.io/curlimages/curl:RELEASE', 'https://curl.se/docs/security.html'),
  haproxy: helper('HAProxy', '3.2', 'docker.io/library/haproxy:RELEASE', 'https://www.haproxy.org/bugs/bugs-3.2.html'),
  rclone: helper('rclone', '1.76.1', 'docker.io/rclone/rclone:RELEASE', 'https://rclone.org/changelog/'),
  restic: helper('restic', '0.20.0', 'docker.io/restic/restic:RELEASE', releasesOf('restic/restic')),
  shell: helper('BusyBox', '1.37.0', 'docker.io/library/busybox:RELEASE-musl', 'https://busybox.net/news.html'),
  natsBox: {
    image: 'docker.io/natsio/nats-box:0.19.2',
    programs: { natscli: '0.3.0' },
    advisories: [releasesOf('nats-io/natscli')],
  },
  postgresqlExporter: helper(
    'postgres_exporter',
    '0.19.0',
    'quay.io/prometheuscommunity/postgres-exporter:vRELEASE',
    releasesOf('prometheus-community/postgres_exporter'),
  ),
  mysqlExporter: helper(
    'mysqld_exporter',
    '0.18.0',
    'docker.io/prom/mysqld-exporter:vRELEASE',
    releasesOf('prometheus/mysqld_exporter'),
  ),
  valkeyExporter: helper(
    'redis_exporter',
    '1.100.0',
    'docker.io/oliver006/redis_exporter:vRELEASE-alpine',
    releasesOf('oliver006/redis_exporter'),
  ),
  mongodbExporter: helper(
    'mongodb_exporter',
    '0.47.2',
    'docker.io/percona/mongodb_exporter:RELEASE',
    releasesOf('percona/mongodb_exporter'),
  ),
  /** Later releases have a path that connects to any address which a caller names, and no switch for it. */
  searchExporter: helper(
    'elasticsearch_exporter',
    '1.9.0',
    'quay.io/prometheuscommunity/elasticsearch-exporter:vRELEASE',
    releasesOf('prometheus-community/elasticsearch_exporter'),
  ),
  natsExporter: helper(
    'prometheus-nats-exporter',
    '0.20.1',
    'docker.io/natsio/prometheus-nats-exporter:RELEASE',
    releasesOf('nats-io/prometheus-nats-exporter'),
  ),
  javaAgent: helper(
    'opentelemetry-javaagent',
    '2.30.0',
    'ghcr.io/open-telemetry/opentelemetry-operator/autoinstrumentation-java:RELEASE',
    releasesOf('open-telemetry/opentelemetry-java-instrumentation'),
  ),
} satisfies Record<string, Helper>;
