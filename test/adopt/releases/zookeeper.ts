import { Chart, DOMAIN, exec, fromField, lines, ordinals, PARALLEL, scratch, scriptVolume } from './chart';

const NAME = 'shop-zookeeper';
const PORTS = {
  'tcp-client': [2181, 'client'],
  'tcp-follower': [2888, 'follower'],
  'tcp-election': [3888, 'election'],
} as const;
const component = 'zookeeper';

const chart = new Chart('zookeeper', '13.8.8', { appVersion: '3.9.3', size: 'micro' });

const server = chart.container('zookeeper', 'bitnami/zookeeper:3.9.3-debian-12-r21', {
  command: ['/scripts/setup.sh'],
  ports: { 'client': 2181, 'follower': 2888, 'election': 3888, 'http-admin': 8080 },
  env: {
    BITNAMI_DEBUG: 'false',
    POD_NAME: fromField('metadata.name'),
    ALLOW_ANONYMOUS_LOGIN: 'yes',
    ZOO_SERVERS: ordinals(3)
      .map((ordinal) => `${NAME}-${ordinal}.${NAME}-headless.${DOMAIN}:2888:3888::${ordinal + 1}`)
      .join(' '),
    ZOO_PORT_NUMBER: '2181',
    ZOO_ADMIN_SERVER_PORT_NUMBER: '8080',
    ZOO_DATA_LOG_DIR: '',
    ZOO_TICK_TIME: '3000',
    ZOO_INIT_LIMIT: '10',
    ZOO_SYNC_LIMIT: '5',
    ZOO_PRE_ALLOC_SIZE: '65536',
    ZOO_MAX_SESSION_TIMEOUT: '40000',
    ZOO_AUTOPURGE_INTERVAL: '1',
    ZOO_4LW_COMMANDS_WHITELIST: 'srvr, mntr, ruok',
    ZOO_LISTEN_ALLIPS_ENABLED: 'no',
    ZOO_ENABLE_AUTH: 'no',
    ZOO_ENABLE_QUORUM_AUTH: 'no',
    ZOO_HEAP_SIZE: '1024',
    ZOO_LOG_LEVEL: 'ERROR',
  },
  probe: exec('/opt/bitnami/scripts/zookeeper/healthcheck.sh'),
  mounts: {
    ...scratch('zookeeper', 'conf', 'logs'),
    '/scripts/setup.sh': 'scripts/setup.sh',
    '/bitnami/zookeeper': 'data',
  },
});

export const ZOOKEEPER = {
  zookeeper: [
    ...chart.policy(NAME, chart.selector(), [2181], {
      ports: [{ port: 2888 }, { port: 3888 }],
      from: [{ podSelector: { matchLabels: chart.selector() } }],
    }),
    ...chart.budget(NAME, component),
    chart.account(),
    chart.configMap(`${NAME}-scripts`, {
      'setup.sh': lines('#!/bin/bash', 'ZOO_SERVER_ID=$((${POD_NAME##*-} + 1)) exec /run.sh'),
    }),
    chart.service(`${NAME}-headless`, PORTS, { component, isHeadless: true }),
    chart.service(NAME, PORTS, { component }),
    chart.set(NAME, {
      component,
      serviceName: `${NAME}-headless`,
      replicas: 3,
      claim: 'data',
      containers: [server],
      volumes: { scripts: scriptVolume(`${NAME}-scripts`) },
      spec: PARALLEL,
    }),
  ],
};
