import {
  bash,
  Chart,
  EMPTY,
  fromSecret,
  keyVolume,
  lines,
  POD_VARIABLES,
  scraped,
  scratch,
  scriptVolume,
  secretVolume,
  tcp,
} from './chart';

const NAME = 'shop-mongodb';
const SECRETS = '/opt/bitnami/mongodb/secrets';
const PORTS = { mongodb: [27017, 'mongodb'] } as const;
const TLS_FILES = '--tlsCertificateKeyFile=/certs/mongodb.pem --tlsCAFile=/certs/mongodb-ca-cert';
const PASSWORDS = { 'mongodb-root-password': 'root-pass', 'mongodb-passwords': 'shop-pass' };
const component = 'mongodb';

const SETTINGS = {
  BITNAMI_DEBUG: 'false',
  ALLOW_EMPTY_PASSWORD: 'no',
  MONGODB_ROOT_USER: 'root',
  MONGODB_EXTRA_USERNAMES: 'shop',
  MONGODB_EXTRA_DATABASES: 'shop',
  MONGODB_PORT_NUMBER: '27017',
  MONGODB_SYSTEM_LOG_VERBOSITY: '0',
  MONGODB_DISABLE_SYSTEM_LOG: 'no',
  MONGODB_DISABLE_JAVASCRIPT: 'no',
  MONGODB_ENABLE_JOURNAL: 'yes',
  MONGODB_ENABLE_IPV6: 'no',
  MONGODB_ENABLE_DIRECTORY_PER_DB: 'no',
};

const COMMON_SCRIPTS = {
  // Each start of mongosh takes seconds of processor time, so it runs only until its first success.
  'ready.sh': lines(
    '#!/bin/bash',
    'if [ -e /tmp/was-ready ]; then : < /dev/tcp/127.0.0.1/27017; exit; fi',
    `mongosh --quiet $MONGODB_CLIENT_EXTRA_FLAGS \${MONGODB_CLIENT_EXTRA_FLAGS:+--tlsAllowInvalidHostnames} \\
  --eval 'const hello = db.hello(); quit(hello.isWritablePrimary || hello.secondary ? 0 : 1)' && touch /tmp/was-ready`,
  ),
  'generate-certs.sh': lines(
    '#!/bin/bash',
    'umask 077',
    'cat /certs-0/tls.{crt,key} > /certs/mongodb.pem',
    'cat /certs-0/ca.crt > /certs/mongodb-ca-cert',
  ),
};
const probe = { exec: { command: ['/bitnami/scripts/ready.sh'] } };

const VOLUMES = {
  'common-scripts': scriptVolume(`${NAME}-common-scripts`),
  'scripts': scriptVolume(`${NAME}-scripts`),
  'mongodb-secrets': secretVolume(NAME),
  'certs': EMPTY,
  'mongodb-certs-0': keyVolume('shop-certificate'),
};

/** The default is a Deployment with a claim of the chart. */
function standalone(isSetWithTlsAndMetrics: boolean): object[] {
  const chart = new Chart('mongodb', '17.0.2', { appVersion: '8.0.13', size: 'small' });
  const image = 'bitnami/mongodb:8.0.23-debian-12-r0';
  const root = { MONGODB_ROOT_USER: 'root', MONGODB_ROOT_PASSWORD_FILE: `${SECRETS}/mongodb-root-password` };
  const server = (env = {}, mounts = {}): object =>
    chart.container('mongodb', image, {
      ports: { mongodb: 27017 },
      env: { ...SETTINGS, ...root, MONGODB_EXTRA_PASSWORDS_FILE: `${SECRETS}/mongodb-passwords`, ...env },
      probe,
      mounts: {
        ...scratch('mongodb', 'conf', 'tmp', 'logs'),
        '/.mongodb': 'empty-dir/mongosh-home',
        '/bitnami/mongodb': 'datadir',
        '/bitnami/scripts': 'common-scripts',
        [SECRETS]: 'mongodb-secrets',
        ...mounts,
      },
    });
  const logs = chart.container('log-dir', image, {
    command: bash('touch /opt/bitnami/mongodb/logs/mongodb.log'),
    mounts: scratch('mongodb', 'logs'),
  });
  const shared = [
    ...chart.policy(NAME, chart.selector(component), isSetWithTlsAndMetrics ? [27017, 9216] : [27017]),
    ...chart.budget(NAME, component),
    chart.account(),
    chart.secret(PASSWORDS),
    chart.configMap(`${NAME}-common-scripts`, COMMON_SCRIPTS),
    chart.service(NAME, PORTS, { component }),
  ];
  if (!isSetWithTlsAndMetrics) {
    const volumes = { ...VOLUMES, datadir: { persistentVolumeClaim: { claimName: NAME } } };
    return [
      ...shared,
      chart.claim(NAME),
      chart.set(NAME, { component, initContainers: [logs], containers: [server()], volumes }, 'Deployment'),
    ];
  }
  const certificates = chart.container('generate-tls-certs', 'bitnami/nginx:1.29.1', {
    command: ['/bitnami/scripts/generate-certs.sh'],
    mounts: { '/certs-0': 'mongodb-certs-0', '/certs': 'certs', '/bitnami/scripts': 'common-scripts' },
  });
  const exporter = chart.container('metrics', 'bitnami/mongodb-exporter:0.47.0', {
    command: ['/bin/bash', '-ec'],
    args: [
      lines(
        'export MONGODB_USER=root MONGODB_PASSWORD=$(cat "$MONGODB_ROOT_PASSWORD_FILE")',
        'export MONGODB_URI="mongodb://127.0.0.1/admin?tls=true&tlsInsecure=true&tlsCertificateKeyFile=/certs/mongodb.pem"',
        'exec mongodb_exporter --compatible-mode --collector.diagnosticdata --mongodb.direct-connect',
      ),
    ],
    ports: { metrics: 9216 },
    env: root,
    probe: { httpGet: { port: 'metrics' } },
    mounts: { [SECRETS]: 'mongodb-secrets', '/certs': 'certs' },
  });
  const env = {
    MONGODB_ENABLE_DIRECTORY_PER_DB: 'yes',
    MONGODB_EXTRA_FLAGS: `--tlsMode=requireTLS ${TLS_FILES} `,
    MONGODB_CLIENT_EXTRA_FLAGS: `--tls ${TLS_FILES}`,
  };
  return [
    ...shared,
    chart.service(`${NAME}-metrics`, { 'http-metrics': [9216, 'metrics'] }, { component, annotations: scraped(9216) }),
    chart.set(NAME, {
      component,
      serviceName: NAME,
      claim: 'datadir',
      initContainers: [logs, certificates],
      containers: [server(env, { '/certs': 'certs' }), exporter],
      volumes: VOLUMES,
    }),
  ];
}

const SETUP = lines(
  '#!/bin/bash',
  'case $MY_POD_NAME in *-0) mode=primary ;; *) mode=secondary ;; esac',
  'MONGODB_REPLICA_SET_MODE=$mode MONGODB_INITIAL_PRIMARY_ROOT_PASSWORD=$MONGODB_ROOT_PASSWORD exec /opt/bitnami/scripts/mongodb/run.sh',
);

/** Two servers and an arbiter. */
function replicaSet(): object[] {
  const chart = new Chart('mongodb', '14.4.9', { appVersion: '7.0.4', isOld: true });
  const image = 'bitnami/mongodb:7.0.34-debian-12-r0';
  const root = fromSecret(NAME, 'mongodb-root-password');
  const member = (service: string): object => ({
    ...POD_VARIABLES,
    K8S_SERVICE_NAME: service,
    MONGODB_INITIAL_PRIMARY_HOST: `${NAME}-0.${NAME}-headless.$(MY_POD_NAMESPACE).svc.cluster.local`,
    MONGODB_ADVERTISED_HOSTNAME: '$(MY_POD_NAME).$(K8S_SERVICE_NAME).$(MY_POD_NAMESPACE).svc.cluster.local',
    MONGODB_REPLICA_SET_NAME: 'rs0',
    MONGODB_REPLICA_SET_KEY: fromSecret(NAME, 'mongodb-replica-set-key'),
  });
  const server = chart.container('mongodb', image, {
    command: ['/scripts/setup.sh'],
    ports: { mongodb: 27017 },
    env: {
      ...member(`${NAME}-headless`),
      ...SETTINGS,
      MONGODB_ROOT_PASSWORD: root,
      MONGODB_EXTRA_PASSWORDS: fromSecret(NAME, 'mongodb-passwords'),
    },
    probe,
    mounts: {
      '/bitnami/mongodb': 'datadir',
      '/bitnami/scripts': 'common-scripts',
      '/scripts/setup.sh': 'scripts/setup.sh',
    },
  });
  const arbiter = chart.container('mongodb-arbiter', image, {
    ports: { mongodb: 27017 },
    env: {
      ...member(`${NAME}-arbiter-headless`),
      MONGODB_REPLICA_SET_MODE: 'arbiter',
      MONGODB_PORT_NUMBER: '27017',
      MONGODB_INITIAL_PRIMARY_ROOT_USER: 'root',
      MONGODB_INITIAL_PRIMARY_ROOT_PASSWORD: root,
    },
    probe: tcp('mongodb'),
  });
  return [
    chart.account(),
    chart.secret({ ...PASSWORDS, 'mongodb-replica-set-key': 'members' }),
    chart.configMap(`${NAME}-common-scripts`, COMMON_SCRIPTS),
    chart.configMap(`${NAME}-scripts`, { 'setup.sh': SETUP }),
    chart.service(
      `${NAME}-arbiter-headless`,
      { 'tcp-mongodb': PORTS.mongodb },
      { component: 'arbiter', isHeadless: true },
    ),
    chart.service(`${NAME}-headless`, PORTS, { component, isHeadless: true }),
    chart.set(`${NAME}-arbiter`, {
      component: 'arbiter',
      serviceName: `${NAME}-arbiter-headless`,
      containers: [arbiter],
      spec: { replicas: undefined },
    }),
    chart.set(NAME, {
      component,
      serviceName: `${NAME}-headless`,
      replicas: 2,
      claim: 'datadir',
      containers: [server],
      volumes: VOLUMES,
    }),
  ];
}

export const MONGODB = {
  'mongodb-default': standalone(false),
  'mongodb-replicated': replicaSet(),
  'mongodb-tls-metrics': standalone(true),
};
