import {
  Chart,
  CHECKSUM,
  DOMAIN,
  exec,
  fromSecret,
  lines,
  POD_VARIABLES,
  projectedVolume,
  scratch,
  ServicePorts,
} from './chart';

const NAME = 'shop-rabbitmq';
const HOME = '/opt/bitnami/rabbitmq';
const PORTS = { amqp: 5672, dist: 25672, stats: 15672, epmd: 4369 };
const SERVICE_PORTS: ServicePorts = {
  'amqp': [5672, 'amqp'],
  'epmd': [4369, 'epmd'],
  'dist': [25672, 'dist'],
  'http-stats': [15672, 'stats'],
};

const SETTINGS = [
  'default_user = user',
  'cluster_partition_handling = autoheal',
  'cluster_formation.peer_discovery_backend = rabbit_peer_discovery_k8s',
];

const VARIABLES = {
  BITNAMI_DEBUG: 'false',
  ...POD_VARIABLES,
  RABBITMQ_NODE_NAME: `rabbit@$(MY_POD_NAME).${NAME}-headless.$(MY_POD_NAMESPACE).svc.cluster.local`,
  RABBITMQ_USE_LONGNAME: 'true',
  RABBITMQ_USERNAME: 'user',
  RABBITMQ_SECURE_PASSWORD: 'yes',
  RABBITMQ_FORCE_BOOT: 'no',
  RABBITMQ_LDAP_ENABLE: 'no',
  RABBITMQ_LOAD_DEFINITIONS: 'no',
  RABBITMQ_LOGS: '-',
  RABBITMQ_ULIMIT_NOFILES: '65535',
  RABBITMQ_PLUGINS: 'rabbitmq_management, rabbitmq_peer_discovery_k8s, rabbitmq_auth_backend_ldap',
};

const SERVER = {
  ports: PORTS,
  probe: { tcpSocket: { port: 'stats' } },
  lifecycle: { preStop: exec('rabbitmqctl stop_app') },
};

const shared = (chart: Chart): object[] => [
  ...chart.policy(NAME, chart.selector(), Object.values(PORTS)),
  ...chart.budget(NAME),
  chart.account(),
  chart.secret({ 'rabbitmq-password': 'root-pass', 'rabbitmq-erlang-cookie': 'cookie' }),
  chart.object('rbac.authorization.k8s.io/v1', 'Role', `${NAME}-endpoint-reader`, {
    rules: [{ apiGroups: [''], resources: ['endpoints'], verbs: ['get'] }],
  }),
  chart.object('rbac.authorization.k8s.io/v1', 'RoleBinding', `${NAME}-endpoint-reader`, {
    subjects: [{ kind: 'ServiceAccount', name: NAME }],
    roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'Role', name: `${NAME}-endpoint-reader` },
  }),
  chart.service(`${NAME}-headless`, SERVICE_PORTS, { isHeadless: true }),
  chart.service(NAME, SERVICE_PORTS),
];

const SET = { serviceName: `${NAME}-headless`, claim: 'data', annotations: CHECKSUM };

/** rabbitmq.conf is in a Secret, and the data lie below the home folder. */
function chart16(replicas: number): object[] {
  const chart = new Chart('rabbitmq', '16.0.16', { appVersion: '4.1.3', size: 'micro' });
  const image = 'bitnami/rabbitmq:4.2.5-debian-12-r0';
  const server = chart.container('rabbitmq', image, {
    ...SERVER,
    env: {
      ...VARIABLES,
      RABBITMQ_MNESIA_DIR: `${HOME}/.rabbitmq/mnesia/$(RABBITMQ_NODE_NAME)`,
      RABBITMQ_UPDATE_PASSWORD: 'no',
      RABBITMQ_ERL_COOKIE_FILE: `${HOME}/secrets/rabbitmq-erlang-cookie`,
      RABBITMQ_PASSWORD_FILE: `${HOME}/secrets/rabbitmq-password`,
    },
    mounts: {
      '/bitnami/rabbitmq/conf': 'configuration',
      ...scratch('rabbitmq', 'etc/rabbitmq', 'var/lib/rabbitmq', 'var/log/rabbitmq', '.rabbitmq/', 'plugins'),
      [`${HOME}/.rabbitmq/mnesia`]: 'data',
      [`${HOME}/secrets`]: 'rabbitmq-secrets',
    },
  });
  const settings = lines(
    ...SETTINGS,
    `cluster_name = ${NAME}`,
    'loopback_users.user = false',
    'cluster_formation.k8s.address_type = hostname',
    `cluster_formation.k8s.service_name = ${NAME}-headless`,
    `cluster_formation.k8s.hostname_suffix = .${NAME}-headless.${DOMAIN}`,
  );
  return [
    ...shared(chart),
    chart.secret({ 'rabbitmq.conf': settings }, `${NAME}-config`),
    chart.set(NAME, {
      ...SET,
      replicas,
      initContainers: [
        chart.container('prepare-plugins-dir', image, { command: ['true'], mounts: { '/emptydir': 'empty-dir' } }),
      ],
      containers: [server],
      volumes: { 'configuration': projectedVolume(`${NAME}-config`), 'rabbitmq-secrets': projectedVolume(NAME) },
    }),
  ];
}

/** The bench does not run this release. */
function chart8(): object[] {
  const chart = new Chart('rabbitmq', '8.15.2', { isOld: true });
  const server = chart.container('rabbitmq', 'bitnami/rabbitmq:3.8.16-debian-10-r20', {
    ...SERVER,
    env: {
      ...VARIABLES,
      K8S_SERVICE_NAME: `${NAME}-headless`,
      K8S_ADDRESS_TYPE: 'hostname',
      RABBITMQ_MNESIA_DIR: '/bitnami/rabbitmq/mnesia/$(RABBITMQ_NODE_NAME)',
      RABBITMQ_ERL_COOKIE: fromSecret(NAME, 'rabbitmq-erlang-cookie'),
      RABBITMQ_PASSWORD: fromSecret(NAME, 'rabbitmq-password'),
    },
    mounts: { '/bitnami/rabbitmq/conf': 'configuration', '/bitnami/rabbitmq/mnesia': 'data' },
  });
  const settings = lines(
    '# The last line is from the values.',
    ...SETTINGS,
    'default_pass = replaced-at-start',
    'loopback_users.guest = false',
    'queue_master_locator = min-masters',
    'consumer_timeout=60000',
  );
  const configuration = {
    configMap: { name: `${NAME}-config`, items: [{ key: 'rabbitmq.conf', path: 'rabbitmq.conf' }] },
  };
  return [
    ...shared(chart),
    chart.configMap(`${NAME}-config`, { 'rabbitmq.conf': settings }),
    chart.set(NAME, { ...SET, replicas: 2, containers: [server], volumes: { configuration } }),
  ];
}

export const RABBITMQ = { 'rabbitmq': chart16(1), 'rabbitmq-cluster': chart16(3), 'rabbitmq-3.8': chart8() };
