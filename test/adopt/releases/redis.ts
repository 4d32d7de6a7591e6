import {
  bash,
  Chart,
  CHECKSUM,
  configVolume,
  DOMAIN,
  EMPTY,
  exec,
  fromField,
  keyVolume,
  lines,
  scraped,
  scriptVolume,
  Variables,
} from './chart';

const SCRIPTS = '/opt/bitnami/scripts/start-scripts';
const CERTS = '/opt/bitnami/redis/certs';
const PASSWORD_FILE = '/opt/bitnami/redis/secrets/redis-password';
const HEADLESS = `shop-redis-headless.${DOMAIN}`;
const PORTS = { 'tcp-redis': [6379, 'redis'] } as const;
const ROLE_SETTINGS = lines('dir /data', 'rename-command FLUSHDB ""', 'rename-command FLUSHALL ""');

/** `adopt` reads the flags from the array ARGS, and takes any later command for one of the user. */
const startScript = (product: string, before: readonly string[], flags: readonly string[]): string =>
  lines(
    '#!/bin/bash',
    `cp /opt/bitnami/${product}/mounted-etc/*.conf /opt/bitnami/${product}/etc`,
    ...before,
    ...flags.map((each) => `ARGS+=(${each})`),
    `exec ${product}-server "\${ARGS[@]}"`,
  );

const includes = (product: string, role: string): string[] =>
  [product, role].map((file) => `--include /opt/bitnami/${product}/etc/${file}.conf`);
const LOGIN = 'export REDISCLI_AUTH=$(cat "$REDIS_PASSWORD_FILE")';
const PASSWORD_FLAGS = '--requirepass "$REDISCLI_AUTH" --masterauth "$REDISCLI_AUTH"';
const TLS_FLAGS = [
  '--port 0 --tls-port "$REDIS_TLS_PORT" --tls-auth-clients "$REDIS_TLS_AUTH_CLIENTS"',
  '--tls-cert-file "$REDIS_TLS_CERT_FILE" --tls-key-file "$REDIS_TLS_KEY_FILE" --tls-ca-cert-file "$REDIS_TLS_CA_FILE"',
];
const PORT_FLAG = '--port "$REDIS_PORT"';

/** Sets `primary` and `me`. The first pod is the primary unless a Sentinel names another. */
const FIND_PRIMARY = [
  LOGIN,
  `HEADLESS_SERVICE="${HEADLESS}"`,
  'me=$POD_NAME.$HEADLESS_SERVICE',
  'primary=$(timeout 5 redis-cli -h shop-redis -p 26379 sentinel get-master-addr-by-name mymaster | grep ^shop-) || primary=shop-redis-node-0.$HEADLESS_SERVICE',
];

const SENTINEL_SCRIPTS = {
  'start-node.sh': startScript(
    'redis',
    [...FIND_PRIMARY, 'if [ "$primary" != "$me" ]; then', '  ARGS=(--replicaof "$primary" 6379)', 'fi'],
    [PORT_FLAG, '--replica-announce-ip "$me"', PASSWORD_FLAGS, ...includes('redis', 'replica')],
  ),
  'start-sentinel.sh': lines(
    '#!/bin/bash',
    ...FIND_PRIMARY,
    String.raw`cd /opt/bitnami/redis-sentinel
until getent hosts "$primary"; do sleep 1; done
{
  printf 'sentinel %s\n' 'resolve-hostnames yes' 'announce-hostnames yes' "announce-ip $me"
  sed "s/ shop-redis-node-0[^ ]* / $primary /" mounted-etc/sentinel.conf
  printf '%s\n' "requirepass $REDISCLI_AUTH" "sentinel auth-pass mymaster $REDISCLI_AUTH"
} > etc/sentinel.conf
exec redis-server "$PWD/etc/sentinel.conf" --sentinel`,
  ),
  'prestop-redis.sh': lines(
    '#!/bin/bash',
    LOGIN,
    `is_primary() { redis-cli role | grep -qx master; }
if is_primary; then redis-cli -p 26379 sentinel failover mymaster; fi
for _ in {1..20}; do if is_primary; then sleep 1; fi; done`,
  ),
};

const SENTINEL_SETTINGS = lines(
  'dir "/tmp"',
  'port 26379',
  `sentinel monitor mymaster shop-redis-node-0.${HEADLESS} 6379 2`,
  'sentinel down-after-milliseconds mymaster 60000',
  'sentinel failover-timeout mymaster 180000',
  'sentinel parallel-syncs mymaster 1',
);

const mountsOf = (product: string): { [path: string]: string } => ({
  [SCRIPTS]: 'start-scripts',
  '/health': 'health',
  '/data': `${product}-data`,
  [`/opt/bitnami/${product}/mounted-etc`]: 'config',
  [`/opt/bitnami/${product}/etc/`]: 'empty-dir/app-conf-dir',
  '/tmp': 'empty-dir/tmp-dir',
});

const volumesOf = ({ fullName }: Chart): { [name: string]: object } => ({
  'start-scripts': scriptVolume(`${fullName}-scripts`),
  'health': scriptVolume(`${fullName}-health`),
  'config': configVolume(`${fullName}-configuration`),
  'redis-password': { secret: { secretName: fullName, items: [{ key: 'redis-password', path: 'redis-password' }] } },
  'redis-certificates': keyVolume('shop-certificate'),
  'sentinel-data': EMPTY,
});

const chart = new Chart('redis', '23.1.1', { appVersion: '8.0.2' });
const REDIS_MOUNTS = { ...mountsOf('redis'), '/opt/bitnami/redis/secrets/': 'redis-password' };

/** The objects of every release of Redis but its sets and Services. */
const shared = (scripts: { [name: string]: string }, ports: number[], settings = {}): object[] => [
  ...chart.policy('shop-redis', chart.selector(), ports),
  chart.account(),
  chart.secret({ 'redis-password': 'default-pass' }),
  chart.configMap('shop-redis-configuration', {
    'redis.conf': lines('appendonly yes', 'save ""'),
    'master.conf': ROLE_SETTINGS,
    'replica.conf': ROLE_SETTINGS,
    'users.acl': '',
    ...settings,
  }),
  chart.configMap('shop-redis-health', {
    'ping.sh': lines('#!/bin/bash', LOGIN, 'redis-cli "$@" ping | grep -x PONG'),
  }),
  chart.configMap('shop-redis-scripts', scripts),
];

const server = (script: string, env: Variables, fields = {}): object =>
  chart.container('redis', 'bitnami/redis:8.0.2-debian-12-r0', {
    command: ['/bin/bash'],
    args: ['-ec', `${SCRIPTS}/${script}`],
    ports: { redis: 6379 },
    env: {
      BITNAMI_DEBUG: 'false',
      ALLOW_EMPTY_PASSWORD: 'no',
      REDIS_PASSWORD_FILE: PASSWORD_FILE,
      REDIS_TLS_ENABLED: 'no',
      REDIS_PORT: '6379',
      ...env,
    },
    mounts: REDIS_MOUNTS,
    probe: exec('/health/ping.sh'),
    ...fields,
  });

const set = (name: string, component: string, replicas: number, containers: object[], annotations = {}): object[] => [
  ...chart.budget(name, component),
  chart.set(name, {
    component,
    replicas,
    containers,
    serviceName: 'shop-redis-headless',
    claim: 'redis-data',
    volumes: volumesOf(chart),
    annotations: { ...CHECKSUM, ...annotations },
  }),
];

const MASTER_SERVICES = [
  chart.service('shop-redis-headless', PORTS, { isHeadless: true }),
  chart.service('shop-redis-master', PORTS, { component: 'master' }),
];
const masterScript = (...flags: string[]): string =>
  startScript('redis', [LOGIN], [...flags, PASSWORD_FLAGS, ...includes('redis', 'master')]);
const OF_A_REPLICA = { REDIS_MASTER_PORT_NUMBER: '6379', REDIS_MASTER_PASSWORD_FILE: PASSWORD_FILE };

const replicated = (): object[] => [
  ...shared(
    {
      'start-master.sh': masterScript(PORT_FLAG),
      'start-replica.sh': startScript(
        'redis',
        [LOGIN],
        [
          PORT_FLAG,
          '--replicaof "$REDIS_MASTER_HOST" "$REDIS_MASTER_PORT_NUMBER"',
          PASSWORD_FLAGS,
          ...includes('redis', 'replica'),
        ],
      ),
    },
    [6379],
  ),
  ...MASTER_SERVICES,
  chart.service('shop-redis-replicas', PORTS, { component: 'replica' }),
  ...set('shop-redis-master', 'master', 1, [server('start-master.sh', { REDIS_REPLICATION_MODE: 'master' })]),
  ...set('shop-redis-replicas', 'replica', 2, [
    server('start-replica.sh', {
      REDIS_REPLICATION_MODE: 'replica',
      REDIS_MASTER_HOST: `shop-redis-master-0.${HEADLESS}`,
      ...OF_A_REPLICA,
    }),
  ]),
];

function withSentinel(): object[] {
  const env = { POD_NAME: fromField('metadata.name'), REDIS_SENTINEL_TLS_ENABLED: 'no', REDIS_SENTINEL_PORT: '26379' };
  const mounts = { ...REDIS_MOUNTS, '/opt/bitnami/redis-sentinel/etc': 'sentinel-data' };
  return [
    ...shared(SENTINEL_SCRIPTS, [6379, 26379], { 'sentinel.conf': SENTINEL_SETTINGS }),
    chart.service('shop-redis-headless', { ...PORTS, 'tcp-sentinel': [26379, 'redis-sentinel'] }, { isHeadless: true }),
    chart.service('shop-redis', { 'tcp-redis': [6379, 6379], 'tcp-sentinel': [26379, 26379] }, { component: 'node' }),
    ...set('shop-redis-node', 'node', 3, [
      server(
        'start-node.sh',
        { ...env, ...OF_A_REPLICA, REDIS_DATA_DIR: '/data' },
        { mounts, lifecycle: { preStop: exec(`${SCRIPTS}/prestop-redis.sh`) } },
      ),
      chart.container('sentinel', 'bitnami/redis-sentinel:8.0.2-debian-12-r0', {
        command: bash(`${SCRIPTS}/start-sentinel.sh`),
        ports: { 'redis-sentinel': 26379 },
        env: { ...env, REDIS_PASSWORD_FILE: PASSWORD_FILE },
        mounts: { ...mounts, '/opt/bitnami/redis-sentinel/mounted-etc': 'config' },
        probe: exec('/health/ping.sh -p 26379'),
      }),
    ]),
  ];
}

function withTlsAndMetrics(): object[] {
  const mounts = { ...REDIS_MOUNTS, [CERTS]: 'redis-certificates' };
  const env = {
    REDIS_REPLICATION_MODE: 'master',
    REDIS_PORT: undefined,
    REDIS_TLS_ENABLED: 'yes',
    REDIS_TLS_PORT: '6379',
    REDIS_TLS_AUTH_CLIENTS: 'no',
    REDIS_TLS_CERT_FILE: `${CERTS}/tls.crt`,
    REDIS_TLS_KEY_FILE: `${CERTS}/tls.key`,
    REDIS_TLS_CA_FILE: `${CERTS}/ca.crt`,
  };
  const exporter = chart.container('metrics', 'bitnami/redis-exporter:1.76.0', {
    command: bash('REDIS_PASSWORD=$(cat /secrets/redis-password) exec redis_exporter'),
    ports: { metrics: 9121 },
    env: {
      REDIS_ALIAS: 'shop-redis',
      REDIS_USER: 'default',
      REDIS_ADDR: 'rediss://localhost:6379',
      REDIS_EXPORTER_TLS_CA_CERT_FILE: `${CERTS}/ca.crt`,
    },
    mounts: { '/secrets/': 'redis-password', [CERTS]: 'redis-certificates' },
  });
  return [
    ...shared({ 'start-master.sh': masterScript(...TLS_FLAGS) }, [6379, 9121]),
    ...MASTER_SERVICES,
    chart.service('shop-redis-metrics', { 'http-metrics': [9121, 'metrics'] }),
    ...set(
      'shop-redis-master',
      'master',
      1,
      [server('start-master.sh', env, { mounts, probe: exec('/health/ping.sh --tls --insecure') }), exporter],
      scraped(9121),
    ),
  ];
}

/** One server without a password and without an append-only file. */
function valkey(): object[] {
  const own = new Chart('valkey', '4.0.2', { appVersion: '8.1.1', labels: { 'app.kubernetes.io/part-of': 'valkey' } });
  const [name, component] = ['shop-valkey-primary', 'primary'];
  const flags = [
    '--port "$VALKEY_PORT" --protected-mode no',
    ...includes('valkey', component),
    '"--maxmemory-policy allkeys-lru"',
  ];
  const container = own.container('valkey', 'bitnami/valkey:8.1.1-debian-12-r3', {
    command: bash(`${SCRIPTS}/start-primary.sh`),
    ports: { redis: 6379 },
    env: {
      BITNAMI_DEBUG: 'false',
      VALKEY_REPLICATION_MODE: component,
      ALLOW_EMPTY_PASSWORD: 'yes',
      VALKEY_TLS_ENABLED: 'no',
      VALKEY_PORT: '6379',
    },
    mounts: mountsOf('valkey'),
    probe: exec('/health/ping.sh'),
  });
  return [
    ...own.policy('shop-valkey', own.selector(), [6379]),
    ...own.budget(name, component),
    own.account(),
    own.configMap('shop-valkey-configuration', { 'valkey.conf': 'save 3600 1', 'primary.conf': ROLE_SETTINGS }),
    own.configMap('shop-valkey-health', { 'ping.sh': lines('#!/bin/sh', 'valkey-cli ping | grep -x PONG') }),
    own.configMap('shop-valkey-scripts', { 'start-primary.sh': startScript('valkey', [], flags) }),
    own.service('shop-valkey-headless', PORTS, { isHeadless: true }),
    own.service(name, PORTS, { component }),
    own.set(name, {
      component,
      serviceName: 'shop-valkey-headless',
      claim: 'valkey-data',
      containers: [container],
      volumes: volumesOf(own),
    }),
  ];
}

export const REDIS = {
  'redis-default': replicated(),
  'redis-sentinel': withSentinel(),
  'redis-tls-metrics': withTlsAndMetrics(),
  'valkey-snapshots': valkey(),
};
