import { Chart, DOMAIN, exec, ordinals, PARALLEL, POD_VARIABLES, projectedVolume, scratch } from './chart';

const NAME = 'shop-etcd';
const HEADLESS = `${NAME}-headless.${DOMAIN}`;
const PORTS = { client: [2379, 'client'], peer: [2380, 'peer'] } as const;
const component = 'etcd';

const chart = new Chart('etcd', '12.0.20', { appVersion: '3.6.4', size: 'micro' });

const server = chart.container('etcd', 'bitnami/etcd:3.6.0-debian-12-r0', {
  ports: { client: 2379, peer: 2380 },
  env: {
    BITNAMI_DEBUG: 'false',
    MY_POD_NAME: POD_VARIABLES.MY_POD_NAME,
    MY_STS_NAME: NAME,
    ALLOW_NONE_AUTHENTICATION: 'no',
    ETCD_ON_K8S: 'yes',
    ETCD_START_FROM_SNAPSHOT: 'no',
    ETCD_DISASTER_RECOVERY: 'no',
    ETCD_CLUSTER_DOMAIN: HEADLESS,
    ETCD_ROOT_PASSWORD_FILE: '/opt/bitnami/etcd/secrets/etcd-root-password',
    ETCD_NAME: '$(MY_POD_NAME)',
    ETCD_DATA_DIR: '/bitnami/etcd/data',
    ETCD_LOG_LEVEL: 'info',
    ETCD_AUTO_COMPACTION_RETENTION: '5m',
    ETCD_LISTEN_CLIENT_URLS: 'http://0.0.0.0:2379',
    ETCD_LISTEN_PEER_URLS: 'http://0.0.0.0:2380',
    ETCD_ADVERTISE_CLIENT_URLS: `http://$(MY_POD_NAME).${HEADLESS}:2379,http://${NAME}.${DOMAIN}:2379`,
    ETCD_INITIAL_ADVERTISE_PEER_URLS: `http://$(MY_POD_NAME).${HEADLESS}:2380`,
    ETCD_INITIAL_CLUSTER_TOKEN: 'etcd-cluster-k8s',
    ETCD_INITIAL_CLUSTER: ordinals(3)
      .map((ordinal) => `${NAME}-${ordinal}=http://${NAME}-${ordinal}.${HEADLESS}:2380`)
      .join(),
  },
  probe: exec('/opt/bitnami/scripts/etcd/healthcheck.sh'),
  livenessProbe: {
    httpGet: { port: 2379, path: '/livez' },
    initialDelaySeconds: 60,
    timeoutSeconds: 5,
    failureThreshold: 5,
    periodSeconds: 30,
  },
  mounts: { ...scratch('etcd', 'conf/'), '/bitnami/etcd': 'data', '/opt/bitnami/etcd/secrets': 'etcd-secrets' },
});

export const ETCD = {
  etcd: [
    ...chart.policy(NAME, chart.selector(component), [2379, 2380]),
    ...chart.budget(NAME, component),
    chart.account(),
    chart.secret({ 'etcd-root-password': 'root-pass' }),
    chart.service(`${NAME}-headless`, PORTS, {
      component,
      isHeadless: true,
      annotations: { 'service.alpha.kubernetes.io/tolerate-unready-endpoints': 'true' },
    }),
    chart.service(NAME, PORTS, { component }),
    chart.set(NAME, {
      component,
      serviceName: `${NAME}-headless`,
      replicas: 3,
      claim: 'data',
      containers: [server],
      volumes: { 'etcd-secrets': projectedVolume(NAME) },
      spec: PARALLEL,
    }),
  ],
};
