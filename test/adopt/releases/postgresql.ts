import { bash, Chart, configVolume, EMPTY, exec, fromSecret, scraped, scratch, secretVolume, Variables } from './chart';

interface Values {
  readonly tag?: string;
  /** Whether there is a user and a database `shop`. */
  readonly hasUser?: boolean;
  readonly hasPasswordFiles?: boolean;
  readonly standbys?: number;
  readonly hasTlsAndMetrics?: boolean;
  readonly existingClaim?: string;
}

const SECRETS = '/opt/bitnami/postgresql/secrets/';
const CERTS = '/opt/bitnami/postgresql/certs';
const PORTS = { 'tcp-postgresql': [5432, 'tcp-postgresql'] } as const;

const chart = new Chart('postgresql', '17.1.0', { appVersion: '17.6.0' });
const { fullName } = chart;

function variables(
  { hasUser, hasPasswordFiles = true, standbys, hasTlsAndMetrics }: Values,
  isPrimary: boolean,
): Variables {
  const password = (name: string, key: string): Variables =>
    hasPasswordFiles ? { [`${name}_FILE`]: SECRETS + key } : { [name]: fromSecret(fullName, key) };
  return {
    BITNAMI_DEBUG: 'false',
    POSTGRESQL_PORT_NUMBER: '5432',
    POSTGRESQL_VOLUME_DIR: '/bitnami/postgresql',
    PGDATA: '/bitnami/postgresql/data',
    ...password('POSTGRES_PASSWORD', hasUser ? 'password' : 'postgres-password'),
    ...(hasUser && {
      POSTGRES_USER: 'shop',
      POSTGRES_DATABASE: isPrimary ? 'shop' : undefined,
      ...password('POSTGRES_POSTGRES_PASSWORD', 'postgres-password'),
    }),
    ...(standbys && {
      POSTGRES_REPLICATION_MODE: isPrimary ? 'master' : 'slave',
      POSTGRES_REPLICATION_USER: 'repl_user',
      POSTGRES_CLUSTER_APP_NAME: 'my_application',
      ...password('POSTGRES_REPLICATION_PASSWORD', 'replication-password'),
    }),
    ...(isPrimary
      ? { POSTGRESQL_ENABLE_LDAP: 'no' }
      : { POSTGRES_MASTER_HOST: `${fullName}-primary`, POSTGRES_MASTER_PORT_NUMBER: '5432' }),
    POSTGRESQL_ENABLE_TLS: hasTlsAndMetrics ? 'yes' : 'no',
    ...(hasTlsAndMetrics && {
      POSTGRESQL_TLS_PREFER_SERVER_CIPHERS: 'yes',
      POSTGRESQL_TLS_CERT_FILE: `${CERTS}/server.crt`,
      POSTGRESQL_TLS_KEY_FILE: `${CERTS}/server.key`,
    }),
    POSTGRESQL_LOG_HOSTNAME: 'false',
    POSTGRESQL_LOG_CONNECTIONS: 'false',
    POSTGRESQL_LOG_DISCONNECTIONS: 'false',
    POSTGRESQL_PGAUDIT_LOG_CATALOG: 'off',
    POSTGRESQL_CLIENT_MIN_MESSAGES: 'error',
    POSTGRESQL_SHARED_PRELOAD_LIBRARIES: 'pgaudit',
  };
}

const copyCertificates = chart.container('copy-certs', 'bitnami/os-shell:12', {
  command: bash(`install -m 600 -t ${CERTS} /tmp/certs/*`),
  mounts: { '/tmp/certs': 'raw-certificates', [CERTS]: 'postgresql-certificates' },
});

const exporter = chart.container('metrics', 'bitnami/postgres-exporter:0.17.1', {
  ports: { 'http-metrics': 9187 },
  env: {
    DATA_SOURCE_URI: '127.0.0.1:5432/postgres?sslmode=disable',
    DATA_SOURCE_USER: 'postgres',
    DATA_SOURCE_PASS_FILE: `${SECRETS}postgres-password`,
  },
  mounts: { [SECRETS]: 'postgresql-password' },
});

function servers(values: Values, component: 'primary' | 'read'): object[] {
  const { tag = '17.6.0-debian-12-r4', hasPasswordFiles = true, standbys, hasTlsAndMetrics, existingClaim } = values;
  const isPrimary = component === 'primary';
  const name = standbys ? `${fullName}-${component}` : fullName;
  const isConfigured = isPrimary && standbys !== undefined;
  const server = chart.container('postgresql', `bitnami/postgresql:${tag}`, {
    ports: { 'tcp-postgresql': 5432 },
    env: variables(values, isPrimary),
    probe: exec('pg_isready -h 127.0.0.1 -U postgres'),
    mounts: {
      ...scratch('postgresql', 'conf', 'tmp'),
      ...(isConfigured && { '/bitnami/postgresql/conf/conf.d/': 'postgresql-extended-config' }),
      ...(hasPasswordFiles && { [SECRETS]: 'postgresql-password' }),
      ...(hasTlsAndMetrics && { [CERTS]: 'postgresql-certificates' }),
      '/dev/shm': 'dshm',
      '/bitnami/postgresql': existingClaim ? 'data/pg' : 'data',
    },
  });
  return [
    ...chart.policy(name, chart.selector(component), hasTlsAndMetrics ? [5432, 9187] : [5432]),
    ...chart.budget(name, component),
    ...(isConfigured ? [chart.configMap(`${name}-extended-configuration`, { 'override.conf': 'work_mem=8MB' })] : []),
    chart.service(`${name}-hl`, PORTS, { component, isHeadless: true }),
    chart.service(name, PORTS, { component }),
    chart.set(name, {
      component,
      serviceName: `${name}-hl`,
      replicas: isPrimary ? 1 : standbys,
      claim: existingClaim ? undefined : 'data',
      initContainers: hasTlsAndMetrics ? [copyCertificates] : [],
      containers: hasTlsAndMetrics ? [server, exporter] : [server],
      volumes: {
        'postgresql-extended-config': configVolume(`${name}-extended-configuration`),
        'postgresql-password': secretVolume(fullName),
        'raw-certificates': secretVolume('shop-certificate'),
        'postgresql-certificates': EMPTY,
        'dshm': { emptyDir: { medium: 'Memory' } },
        ...(existingClaim && { data: { persistentVolumeClaim: { claimName: existingClaim } } }),
      },
      spec: isConfigured
        ? { persistentVolumeClaimRetentionPolicy: { whenDeleted: 'Delete', whenScaled: 'Retain' } }
        : {},
    }),
  ];
}

const postgresql = (values: Values): object[] => [
  ...(values.existingClaim ? [chart.claim(values.existingClaim)] : []),
  ...(values.hasTlsAndMetrics
    ? [
        chart.service(
          `${fullName}-metrics`,
          { 'http-metrics': [9187, 'http-metrics'] },
          { component: 'primary', annotations: scraped(9187) },
        ),
      ]
    : []),
  ...servers(values, 'primary'),
  ...(values.standbys ? servers(values, 'read') : []),
  chart.account(),
  chart.secret({
    'postgres-password': 'postgres-pass',
    ...(values.hasUser && { password: 'shop-pass' }),
    ...(values.standbys && { 'replication-password': 'replication-pass' }),
  }),
];

export const POSTGRESQL = {
  'postgresql-default': postgresql({}),
  'postgresql-replicated': postgresql({ hasUser: true, standbys: 2 }),
  'postgresql-tls-metrics': postgresql({ hasUser: true, hasTlsAndMetrics: true }),
  'postgresql-existing-claim': postgresql({ hasUser: true, existingClaim: 'mine' }),
  'postgresql-11': postgresql({ hasUser: true, tag: '11.22.0-debian-11-r4', hasPasswordFiles: false }),
};
