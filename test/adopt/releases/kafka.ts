import {
  Chart,
  CHECKSUM,
  configVolume,
  DOMAIN,
  EMPTY,
  fromSecret,
  lines,
  ordinals,
  PARALLEL,
  POD_VARIABLES,
  projectedVolume,
  scriptVolume,
  tcp,
  Variables,
} from './chart';

const NAME = 'shop-kafka';
const CONFIG = '/opt/bitnami/kafka/config';
const PASSWORDS = `${NAME}-user-passwords`;
const PORTS = { client: 9092, interbroker: 9094, controller: 9093 };
type Port = keyof typeof PORTS;

const controllerAt = (ordinal: number): string =>
  `${NAME}-controller-${ordinal}.${NAME}-controller-headless.${DOMAIN}:9093`;
const JAAS = 'sasl.jaas.config=org.apache.kafka.common.security';

/** The init container replaces each word between two `@`. */
const properties = (roles: string, clientProtocol: string, ...more: readonly string[]): string =>
  lines(
    `process.roles=${roles}`,
    'log.dir=/bitnami/kafka/data',
    `listeners=${[...(roles.includes('broker') ? ['CLIENT://:9092', 'INTERNAL://:9094'] : []), ...(roles.includes('controller') ? ['CONTROLLER://:9093'] : [])]}`,
    roles.includes('broker') && 'advertised.listeners=CLIENT://@HOST@:9092,INTERNAL://@HOST@:9094',
    `listener.security.protocol.map=CLIENT:${clientProtocol},INTERNAL:SASL_PLAINTEXT,CONTROLLER:SASL_PLAINTEXT`,
    'controller.listener.names=CONTROLLER',
    'inter.broker.listener.name=INTERNAL',
    'sasl.enabled.mechanisms=PLAIN',
    'sasl.mechanism.controller.protocol=PLAIN',
    'sasl.mechanism.inter.broker.protocol=PLAIN',
    'listener.name.client.sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-512',
    `listener.name.client.plain.${JAAS}.plain.PlainLoginModule required user_user1="@CLIENT@";`,
    `listener.name.client.scram-sha-512.${JAAS}.scram.ScramLoginModule required;`,
    ...['internal', 'controller'].map(
      (listener) =>
        `listener.name.${listener}.plain.${JAAS}.plain.PlainLoginModule required username="member" password="@MEMBER@" user_member="@MEMBER@";`,
    ),
    ...more,
  );

/** Writes server.properties. `adopt` has to supply the two functions if they come from the library of the image. */
const PREPARE = `cat /configmaps/server.properties > "$KAFKA_CONF_FILE"
replace_in_file "$KAFKA_CONF_FILE" @HOST@ "$MY_POD_NAME.\${MY_POD_NAME%-*}-headless.${DOMAIN}"
replace_in_file "$KAFKA_CONF_FILE" @CLIENT@ "\${KAFKA_CLIENT_PASSWORDS:-$(cat "$KAFKA_CLIENT_PASSWORDS_FILE")}"
replace_in_file "$KAFKA_CONF_FILE" @MEMBER@ "\${KAFKA_INTER_BROKER_PASSWORD:-$(cat "$KAFKA_INTER_BROKER_PASSWORD_FILE")}"
kafka_server_conf_set node.id $((KAFKA_MIN_ID + \${MY_POD_NAME##*-}))`;

const PREPARING = { ...POD_VARIABLES, KAFKA_CONF_FILE: '/config/server.properties' };
const PREPARING_MOUNTS = {
  '/bitnami/kafka': 'data',
  '/config': 'kafka-config',
  '/configmaps': 'kafka-configmaps',
  '/tmp': 'tmp',
};

interface Servers {
  readonly role: 'broker' | 'controller';
  readonly replicas: number;
  readonly ports: readonly Port[];
  readonly settings: string;
  readonly init: object;
  readonly env: Variables;
  readonly mounts: { readonly [path: string]: string };
}

function servers(
  chart: Chart,
  image: string,
  { role, replicas, ports, settings, init, env, mounts }: Servers,
): object[] {
  const [name, component] = [`${NAME}-${role}`, role === 'broker' ? role : 'controller-eligible'];
  const server = chart.container('kafka', image, {
    ports: Object.fromEntries(ports.map((port) => [port, PORTS[port]])),
    env: { BITNAMI_DEBUG: 'false', KAFKA_HEAP_OPTS: '-Xmx256m', KAFKA_KRAFT_BOOTSTRAP_SCRAM_USERS: 'true', ...env },
    probe: tcp(ports[0]),
    mounts: {
      '/bitnami/kafka': 'data',
      '/opt/bitnami/kafka/logs': 'logs',
      [`${CONFIG}/server.properties`]: 'kafka-config/server.properties',
      '/tmp': 'tmp',
      ...mounts,
    },
  });
  return [
    ...chart.budget(name, component),
    chart.configMap(`${name}-configuration`, { 'server.properties': settings }),
    chart.service(`${name}-headless`, Object.fromEntries(ports.map((port) => [`tcp-${port}`, [PORTS[port], port]])), {
      component,
      isHeadless: true,
    }),
    chart.set(name, {
      component,
      replicas,
      serviceName: `${name}-headless`,
      claim: 'data',
      annotations: CHECKSUM,
      initContainers: [init],
      containers: [server],
      volumes: {
        ...Object.fromEntries(
          ['kafka-config', 'tmp', 'logs', 'init-shared', 'kafka-shared-certs'].map((volume) => [volume, EMPTY]),
        ),
        'kafka-configmaps': configVolume(`${name}-configuration`),
        'kafka-sasl': projectedVolume(PASSWORDS),
        'kafka-certs': projectedVolume('certificate'),
        'scripts': scriptVolume(`${NAME}-scripts`),
      },
      spec: PARALLEL,
    }),
  ];
}

const shared = (chart: Chart, clientsOf?: string): object[] => [
  ...chart.policy(NAME, chart.selector(), Object.values(PORTS)),
  chart.account(),
  chart.secret({ 'client-passwords': 'user-pass', 'inter-broker-password': 'broker-pass' }, PASSWORDS),
  chart.service(NAME, { 'tcp-client': [9092, 'client'] }, { component: clientsOf }),
];

/** Three servers with both roles, whose voters are in the metadata. The Secret `kraft` has their ids. */
function chart32(): object[] {
  const chart = new Chart('kafka', '32.4.4', { appVersion: '4.0.0', isPartOf: true, size: 'small' });
  const image = 'bitnami/kafka:4.0.0-debian-12-r10';
  const users = {
    KAFKA_CLIENT_USERS: 'user1',
    KAFKA_CLIENT_PASSWORDS_FILE: `${CONFIG}/secrets/client-passwords`,
    KAFKA_INTER_BROKER_PASSWORD_FILE: `${CONFIG}/secrets/inter-broker-password`,
  };
  const mounts = { '/shared': 'init-shared', [`${CONFIG}/secrets`]: 'kafka-sasl' };
  const voters = ordinals(3).map((id) => `${id}@${controllerAt(id)}:$KAFKA_CONTROLLER_${id}_DIR_ID`);
  const ids = Object.fromEntries(
    ordinals(3).map((id) => [`KAFKA_CONTROLLER_${id}_DIR_ID`, fromSecret('kraft', `controller-${id}-id`)]),
  );
  return [
    ...shared(chart),
    ...servers(chart, image, {
      role: 'controller',
      replicas: 3,
      ports: ['controller', 'client', 'interbroker'],
      settings: properties(
        'controller,broker',
        'SASL_PLAINTEXT',
        `controller.quorum.bootstrap.servers=${ordinals(3).map(controllerAt)}`,
      ),
      init: chart.container('prepare-config', image, {
        command: ['/bin/bash'],
        args: [
          '-ec',
          lines('. /opt/bitnami/scripts/libkafka.sh', PREPARE, `echo "${voters}" > /shared/initial-controllers.txt`),
        ],
        env: { ...PREPARING, ...users, ...ids, KAFKA_MIN_ID: '0' },
        mounts: { ...PREPARING_MOUNTS, ...mounts },
      }),
      env: {
        ...users,
        KAFKA_CFG_PROCESS_ROLES: 'controller,broker',
        KAFKA_INITIAL_CONTROLLERS_FILE: '/shared/initial-controllers.txt',
        KAFKA_KRAFT_CLUSTER_ID: fromSecret('kraft', 'cluster-id'),
      },
      mounts,
    }),
  ];
}

const INIT_SCRIPT = lines(
  '#!/bin/bash',
  'set -e',
  'replace_in_file() { sed -i "s|$2|$3|g" "$1"; }',
  'kafka_server_conf_set() { echo "$1=$2" >> "$KAFKA_CONF_FILE"; }',
  PREPARE,
  'openssl pkcs12 -export -in /mounted-certs/tls.crt -inkey /mounted-certs/tls.key -passout env:KAFKA_TLS_KEYSTORE_PASSWORD -out /certs/keystore.p12',
  'kafka_server_conf_set ssl.keystore.password "$KAFKA_TLS_KEYSTORE_PASSWORD"',
);

/** One controller as the fixed voter, and one broker whose clients use TLS. */
function chart31(): object[] {
  const chart = new Chart('kafka', '31.4.0', { appVersion: '3.9.0', isPartOf: true, size: 'small' });
  const image = 'bitnami/kafka:4.0.0-debian-12-r0';
  const users = {
    KAFKA_CLIENT_USERS: 'user1',
    KAFKA_CLIENT_PASSWORDS: fromSecret(PASSWORDS, 'client-passwords'),
    KAFKA_INTER_BROKER_PASSWORD: fromSecret(PASSWORDS, 'inter-broker-password'),
  };
  const tls = {
    KAFKA_TLS_TYPE: 'PEM',
    KAFKA_TLS_KEYSTORE_PASSWORD: fromSecret(`${NAME}-tls-passwords`, 'keystore-password'),
  };
  const serversOf = (role: Servers['role'], firstId: number, ports: readonly Port[]): object[] =>
    servers(chart, image, {
      role,
      ports,
      replicas: 1,
      settings: properties(
        role,
        'SASL_SSL',
        `controller.quorum.voters=0@${controllerAt(0)}`,
        'ssl.keystore.type=PKCS12',
        `ssl.keystore.location=${CONFIG}/certs/keystore.p12`,
      ),
      init: chart.container('kafka-init', image, {
        command: ['/bin/bash'],
        args: ['-ec', '/scripts/kafka-init.sh'],
        env: { ...PREPARING, ...users, ...tls, KAFKA_MIN_ID: String(firstId) },
        mounts: {
          ...PREPARING_MOUNTS,
          '/scripts': 'scripts',
          '/certs': 'kafka-shared-certs',
          '/mounted-certs': 'kafka-certs',
        },
      }),
      env: { ...users, KAFKA_KRAFT_CLUSTER_ID: fromSecret(`${NAME}-kraft-cluster-id`, 'kraft-cluster-id') },
      mounts: { [`${CONFIG}/certs`]: 'kafka-shared-certs' },
    });
  return [
    ...shared(chart, 'broker'),
    chart.secret({ 'kraft-cluster-id': 'c2hvcC1rYWZrYS0wMDAwMQ' }, `${NAME}-kraft-cluster-id`),
    chart.secret({ 'keystore-password': 'store-pass' }, `${NAME}-tls-passwords`),
    ...serversOf('broker', 100, ['client', 'interbroker']),
    ...serversOf('controller', 0, ['controller']),
    chart.configMap(`${NAME}-scripts`, { 'kafka-init.sh': INIT_SCRIPT }),
  ];
}

/** Brokers with ZooKeeper, and their settings in variables. The bench does not run them. */
function chart20(): object[] {
  const chart = new Chart('kafka', '20.0.2', { isOld: true });
  const component = 'kafka';
  const settings = {
    ZOOKEEPER_CONNECT: 'zookeeper',
    ZOOKEEPER_CONNECTION_TIMEOUT_MS: '6000',
    LISTENERS: 'INTERNAL://:9093,CLIENT://:9092',
    LISTENER_SECURITY_PROTOCOL_MAP: 'INTERNAL:PLAINTEXT,CLIENT:PLAINTEXT',
    ADVERTISED_LISTENERS: ['INTERNAL://@:9093', 'CLIENT://@:9092']
      .join()
      .replaceAll('@', `$(MY_POD_NAME).${NAME}-headless.${DOMAIN}`),
    LOG_DIRS: '/bitnami/kafka/data',
    LOG_RETENTION_HOURS: '24',
    AUTO_CREATE_TOPICS_ENABLE: 'true',
    DEFAULT_REPLICATION_FACTOR: '1',
    TRANSACTION_STATE_LOG_MIN_ISR: '1',
    AUTHORIZER_CLASS_NAME: '',
    SUPER_USERS: 'User:admin',
  };
  const server = chart.container('kafka', 'bitnami/kafka:3.3.1-debian-11-r25', {
    command: ['/scripts/setup.sh'],
    ports: { 'kafka-client': 9092, 'kafka-internal': 9093 },
    env: {
      ...POD_VARIABLES,
      ALLOW_PLAINTEXT_LISTENER: 'yes',
      KAFKA_INTER_BROKER_LISTENER_NAME: 'INTERNAL',
      KAFKA_ZOOKEEPER_PROTOCOL: 'PLAINTEXT',
      KAFKA_VOLUME_DIR: '/bitnami/kafka',
      KAFKA_LOG_DIR: '/opt/bitnami/kafka/logs',
      KAFKA_HEAP_OPTS: '-Xmx1024m -Xms1024m',
      ...Object.fromEntries(Object.entries(settings).map(([name, value]) => [`KAFKA_CFG_${name}`, value])),
    },
    probe: tcp('kafka-client'),
    mounts: { '/bitnami/kafka': 'data', '/opt/bitnami/kafka/logs': 'logs', '/scripts/setup.sh': 'scripts/setup.sh' },
  });
  const client = { 'tcp-client': [9092, 'kafka-client'] } as const;
  return [
    chart.account(),
    chart.configMap(`${NAME}-scripts`, {
      'setup.sh': lines('#!/bin/sh', 'KAFKA_CFG_BROKER_ID=${MY_POD_NAME##*-} exec /run.sh'),
    }),
    chart.service(
      `${NAME}-headless`,
      { ...client, 'tcp-internal': [9093, 'kafka-internal'] },
      { component, isHeadless: true },
    ),
    chart.service(NAME, client, { component }),
    chart.set(NAME, {
      component,
      serviceName: `${NAME}-headless`,
      replicas: 3,
      claim: 'data',
      containers: [server],
      volumes: { scripts: scriptVolume(`${NAME}-scripts`), logs: EMPTY },
      spec: PARALLEL,
    }),
  ];
}

export const KAFKA = { 'kafka-default': chart32(), 'kafka-31-tls': chart31(), 'kafka': chart20() };
