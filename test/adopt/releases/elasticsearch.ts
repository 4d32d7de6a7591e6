import {
  bash,
  Chart,
  configVolume,
  DOMAIN,
  exec,
  keyVolume,
  ordinals,
  PARALLEL,
  POD_VARIABLES,
  projectedVolume,
  scratch,
  Variables,
} from './chart';

interface Values {
  readonly version: string;
  readonly masters: number;
  /** Without any, the master has all roles. */
  readonly dataNodes: number;
  /** The text of my_elasticsearch.yml. */
  readonly settings?: string;
  readonly isSecure?: boolean;
  readonly setsSysctl?: boolean;
}

const NAME = 'shop-elasticsearch';
const HOME = '/opt/bitnami/elasticsearch';
const PORTS = { 'tcp-rest-api': [9200, 'rest-api'], 'tcp-transport': [9300, 'transport'] } as const;

const chart = new Chart('elasticsearch', '22.1.7', { appVersion: '9.1.2', size: 'medium' });

const variables = ({ masters, dataNodes, isSecure }: Values, role: string): Variables => ({
  BITNAMI_DEBUG: 'false',
  MY_POD_NAME: POD_VARIABLES.MY_POD_NAME,
  ELASTICSEARCH_CLUSTER_NAME: 'elastic',
  ELASTICSEARCH_HEAP_SIZE: '256m',
  ELASTICSEARCH_HTTP_PORT_NUMBER: '9200',
  ELASTICSEARCH_TRANSPORT_PORT_NUMBER: '9300',
  ELASTICSEARCH_IS_DEDICATED_NODE: dataNodes > 0 ? 'yes' : 'no',
  ELASTICSEARCH_NODE_ROLES: role,
  ...(dataNodes > 0 && {
    ELASTICSEARCH_ADVERTISED_HOSTNAME: `$(MY_POD_NAME).${NAME}-${role}-hl.${DOMAIN}`,
    ELASTICSEARCH_CLUSTER_HOSTS: `${NAME}-master-hl.${DOMAIN},${NAME}-data-hl.${DOMAIN},`,
    ELASTICSEARCH_CLUSTER_MASTER_HOSTS: ordinals(masters)
      .map((ordinal) => `${NAME}-master-${ordinal}`)
      .join(' '),
    ELASTICSEARCH_MINIMUM_MASTER_NODES: String(masters),
    ELASTICSEARCH_TOTAL_NODES: String(masters + dataNodes),
  }),
  ...(isSecure && {
    ELASTICSEARCH_ENABLE_SECURITY: 'true',
    ELASTICSEARCH_ENABLE_FIPS_MODE: 'false',
    ELASTICSEARCH_ENABLE_REST_TLS: 'true',
    ELASTICSEARCH_PASSWORD_FILE: `${HOME}/secrets/elasticsearch-password`,
    ELASTICSEARCH_TLS_USE_PEM: 'true',
    ELASTICSEARCH_TLS_VERIFICATION_MODE: 'full',
  }),
});

const sysctl = chart.container('sysctl', 'bitnami/os-shell:12', {
  command: bash('sysctl -w vm.max_map_count=262144'),
  securityContext: { privileged: true, runAsUser: 0 },
});

function nodes(values: Values, component: 'master' | 'data', replicas: number): object[] {
  const { version, settings, isSecure, setsSysctl } = values;
  const [name, image] = [`${NAME}-${component}`, `bitnami/elasticsearch:${version}-debian-12-r0`];
  const plugins = chart.container('copy-default-plugins', image, {
    command: ['true'],
    mounts: { '/plugins': 'empty-dir/app-plugins-dir' },
  });
  const server = chart.container('elasticsearch', image, {
    ports: { 'rest-api': 9200, 'transport': 9300 },
    env: variables(values, component),
    probe: exec('/opt/bitnami/scripts/elasticsearch/healthcheck.sh'),
    mounts: {
      ...scratch('elasticsearch', 'config', 'tmp', 'logs', 'plugins'),
      '/bitnami/elasticsearch': 'empty-dir/app-volume-dir',
      '/bitnami/elasticsearch/data': 'data',
      ...(settings && { [`${HOME}/config/my_elasticsearch.yml`]: 'config/my_elasticsearch.yml' }),
      ...(isSecure && {
        [`${HOME}/secrets`]: 'elasticsearch-secrets',
        [`${HOME}/config/certs`]: 'elasticsearch-certificates',
      }),
    },
  });
  return [
    ...chart.policy(name, chart.selector(component), [9200, 9300]),
    ...chart.budget(name, component),
    chart.service(`${name}-hl`, PORTS, { component, isHeadless: true }),
    chart.set(name, {
      component,
      replicas,
      serviceName: `${name}-hl`,
      claim: 'data',
      initContainers: setsSysctl ? [sysctl, plugins] : [plugins],
      containers: [server],
      volumes: {
        'config': configVolume(NAME),
        'elasticsearch-secrets': projectedVolume(NAME),
        'elasticsearch-certificates': keyVolume('certificate'),
      },
      spec: PARALLEL,
    }),
  ];
}

const release = (values: Values): object[] => [
  chart.account(),
  ...(values.isSecure ? [chart.secret({ 'elasticsearch-password': 'root-pass' })] : []),
  ...(values.settings ? [chart.configMap(NAME, { 'my_elasticsearch.yml': values.settings })] : []),
  ...(values.dataNodes > 0 ? nodes(values, 'data', values.dataNodes) : []),
  ...nodes(values, 'master', values.masters),
  chart.service(NAME, { ...PORTS, 'tcp-transport': [9300] }, { component: 'master' }),
];

export const ELASTICSEARCH = {
  'elasticsearch': release({
    version: '9.1.2',
    masters: 2,
    dataNodes: 4,
    settings: 'action.auto_create_index: false',
    setsSysctl: true,
  }),
  'elasticsearch-single': release({
    version: '9.1.0',
    masters: 1,
    dataNodes: 0,
    settings: 'action:\n  destructive_requires_name: false',
  }),
  // The nodes of the bench have the default vm.max_map_count.
  'elasticsearch-tls': release({
    version: '9.1.0',
    masters: 1,
    dataNodes: 2,
    isSecure: true,
    settings: 'node.store.allow_mmap: false',
  }),
};
