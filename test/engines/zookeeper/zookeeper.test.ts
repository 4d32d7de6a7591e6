import { Size, Testing } from 'cdk8s';
import { withScriptsInCommands } from '../shared/synthesized';
import { ensemble } from './ensemble';
import { Backups, InitialData, StatefulDatabaseProps } from '../../../src';
import * as kplus from '../../../src/constructs/kplus';
import { withoutProperties } from '../../constructs/support';

const SCRIPTS = ['start.sh', 'ready.sh', 'receive.sh'];

const labels = { 'app.kubernetes.io/name': 'zookeeper', 'app.kubernetes.io/instance': 'zk' };
const ruok = {
  exec: { command: ['bash', '-c', expect.stringContaining('zookeeper/alive.sh')] },
  periodSeconds: 10,
  timeoutSeconds: 5,
};

test('an open ensemble synthesizes these objects', () => {
  const objects = withScriptsInCommands(withoutProperties(ensemble({}, { tls: false })));
  const named = (kind: string, name: string) =>
    objects.find((each) => each.kind === kind && each.metadata.name === name);
  const expected = [
    {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name: 'zk-headless', labels },
      spec: {
        clusterIP: 'None',
        publishNotReadyAddresses: true,
        selector: labels,
        ports: [
          { name: 'client', port: 2181 },
          { name: 'server', port: 2888 },
          { name: 'leader-election', port: 3888 },
          { name: 'empty', port: 2182 },
        ],
      },
    },
    {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name: 'zk-configuration', labels },
      immutable: false,
      data: Object.fromEntries(SCRIPTS.map((name) => [name, expect.stringContaining(`zookeeper/${name}`)])),
    },
    {
      apiVersion: 'apps/v1',
      kind: 'StatefulSet',
      metadata: {
        name: 'zk',
        labels,
        annotations: {
          'cdk8s-stateful/readiness': 'self',
          'cdk8s-stateful/engine': 'zookeeper',
          'cdk8s-stateful/start': expect.any(String),
          'cdk8s-stateful/quorum': 'majority',
        },
      },
      spec: {
        replicas: 3,
        serviceName: 'zk-headless',
        podManagementPolicy: 'OrderedReady',
        selector: { matchLabels: labels },
        template: {
          metadata: { labels, annotations: { 'cdk8s-stateful/scripts': expect.stringMatching(/^[\da-f]{64}$/) } },
          spec: {
            affinity: {
              podAntiAffinity: {
                requiredDuringSchedulingIgnoredDuringExecution: [
                  { topologyKey: 'kubernetes.io/hostname', labelSelector: { matchLabels: labels } },
                ],
              },
            },
            automountServiceAccountToken: false,
            containers: [
              {
                name: 'zookeeper',
                image: 'docker.io/library/zookeeper:3.9',
                imagePullPolicy: 'IfNotPresent',
                terminationMessagePolicy: 'FallbackToLogsOnError',
                command: ['bash', '/pinned-scripts/start.sh'],
                env: [
                  { name: 'POD_NAME', valueFrom: { fieldRef: { fieldPath: 'metadata.name' } } },
                  {
                    name: 'ZOO_SERVERS',
                    value:
                      'server.1=zk-0.zk-headless:2888:3888;2181 server.2=zk-1.zk-headless:2888:3888;2181 server.3=zk-2.zk-headless:2888:3888;2181',
                  },
                  { name: 'ZOO_4LW_COMMANDS_WHITELIST', value: 'ruok,srvr,mntr' },
                  {
                    name: 'ZOO_CFG_EXTRA',
                    value:
                      'quorumListenOnAllIPs=true admin.enableServer=false standaloneEnabled=false connectToLearnerMasterLimit=5',
                  },
                  { name: 'ZOO_INIT_LIMIT', value: '30' },
                  { name: 'ZOO_AUTOPURGE_PURGEINTERVAL', value: '1' },
                  expect.objectContaining({ name: 'FOUNDED_AT' }),
                ],
                ports: [
                  { containerPort: 2181, name: 'client' },
                  { containerPort: 2888, name: 'server' },
                  { containerPort: 3888, name: 'leader-election' },
                  { containerPort: 2182, name: 'empty' },
                ],
                startupProbe: { ...ruok, failureThreshold: 360 },
                livenessProbe: { ...ruok, failureThreshold: 6 },
                readinessProbe: {
                  exec: { command: ['bash', '/pinned-scripts/ready.sh'] },
                  periodSeconds: 5,
                  timeoutSeconds: 10,
                  failureThreshold: 3,
                },
                securityContext: {
                  allowPrivilegeEscalation: false,
                  capabilities: { drop: ['ALL'] },
                  seccompProfile: { type: 'RuntimeDefault' },
                },
                volumeMounts: [
                  { mountPath: '/data', name: 'data' },
                  { mountPath: '/datalog', name: 'datalog' },
                  { mountPath: '/scripts', name: 'configuration', readOnly: true },
                  ...SCRIPTS.map((subPath) => ({
                    mountPath: `/pinned-scripts/${subPath}`,
                    name: 'configuration',
                    readOnly: true,
                    subPath,
                  })),
                  { mountPath: '/etc/founding', name: 'founding', readOnly: true },
                  { mountPath: '/pinned-scripts/zookeeper-alive.sh', name: 'database-scripts' },
                ],
              },
            ],
            dnsPolicy: 'ClusterFirst',
            enableServiceLinks: false,
            hostNetwork: false,
            restartPolicy: 'Always',
            securityContext: {
              fsGroup: 1000,
              fsGroupChangePolicy: 'OnRootMismatch',
              runAsGroup: 1000,
              runAsNonRoot: true,
              runAsUser: 1000,
            },
            setHostnameAsFQDN: false,
            terminationGracePeriodSeconds: 30,
            volumes: [
              { name: 'configuration', configMap: { name: 'zk-configuration' } },
              { name: 'founding' },
              { name: 'database-scripts', configMap: { name: 'zk-scripts' } },
            ],
          },
        },
        volumeClaimTemplates: ['data', 'datalog'].map((name) => ({
          apiVersion: 'v1',
          kind: 'PersistentVolumeClaim',
          metadata: { name },
          spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '10Gi' } } },
        })),
      },
    },
    {
      apiVersion: 'policy/v1',
      kind: 'PodDisruptionBudget',
      metadata: { name: 'zk-disruption-budget', labels },
      spec: { maxUnavailable: 1, selector: { matchLabels: labels } },
    },
    {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name: 'zk-client', labels },
      spec: { type: 'ClusterIP', selector: labels, ports: [{ name: 'client', port: 2181 }] },
    },
  ];
  for (const object of expected) expect(named(object.kind, object.metadata.name)).toMatchObject(object);
});

test('the log can have its own size and the image another tag', () => {
  const { spec } = ensemble({ version: '3.8.4', logStorage: Size.gibibytes(2) }).find(
    (object) => object.kind === 'StatefulSet',
  );
  expect(spec.template.spec.containers[0].image).toBe('docker.io/library/zookeeper:3.8.4');
  expect(spec.volumeClaimTemplates.map((claim: any) => claim.spec.resources.requests.storage)).toEqual(['10Gi', '2Gi']);
});

function configurationOf(objects: any[]): string[] {
  const [server] = objects.find((object) => object.kind === 'StatefulSet').spec.template.spec.containers;
  return server.env.find(({ name }: any) => name === 'ZOO_CFG_EXTRA').value.split(' ');
}

test('with certificates, clients and servers use TLS, and the plain port is open on localhost only, for the probes', () => {
  const objects = ensemble({}, { tlsSecretName: 'zk-certificate' });
  const [server] = objects.find((object) => object.kind === 'StatefulSet').spec.template.spec.containers;
  expect(server.env[1].value.split(' ')[0]).toBe('server.1=zk-0.zk-headless:2888:3888;127.0.0.1:2181');
  expect(configurationOf(objects)).toEqual(
    expect.arrayContaining([
      'secureClientPort=2281',
      'sslQuorum=true',
      'ssl.keyStore.location=/run/zookeeper/server.pem',
    ]),
  );
  expect(objects.find((object) => object.metadata.name === 'zk-client').spec.ports).toEqual([
    { name: 'client', port: 2281 },
  ]);
  expect(server.ports[0]).toEqual({ containerPort: 2281, name: 'client' });
});

test('ZooKeeper serves its metrics itself', () => {
  const objects = ensemble({}, { metrics: true });
  expect(configurationOf(objects)).toEqual(expect.arrayContaining(['metricsProvider.httpPort=7000']));
  expect(objects.find((object) => object.metadata.name === 'zk-metrics').spec.ports).toEqual([
    { name: 'metrics', port: 7000 },
  ]);
});

test('settings of the user override the defaults, and a value with white space is refused', () => {
  expect(
    configurationOf(
      ensemble({ configuration: { quorumListenOnAllIPs: 'false', maxSessionTimeout: '60000' } }, { tls: false }),
    ),
  ).toEqual([
    'quorumListenOnAllIPs=false',
    'admin.enableServer=false',
    'standaloneEnabled=false',
    'connectToLearnerMasterLimit=5',
    'maxSessionTimeout=60000',
  ]);
  expect(() => ensemble({ configuration: { a: '1 b=2' } })).toThrow(
    "test/zk/Workload: the ZooKeeper setting 'a' is '1 b=2': the image splits its settings at white space.",
  );
});

test('the heap is smaller than the memory limit of the container', () => {
  const objects = ensemble({}, { resources: { memory: { request: Size.gibibytes(1), limit: Size.gibibytes(1) } } });
  const [server] = objects.find((object) => object.kind === 'StatefulSet').spec.template.spec.containers;
  expect(server.env).toContainEqual({ name: 'ZK_SERVER_HEAP', value: '768' });
});

test.each([2, 4])('an ensemble of %i servers is refused', (replicas) => {
  expect(() => ensemble({}, { replicas })).toThrow(
    `test/zk: ${replicas} zookeeper servers are no safer than ${replicas - 1}`,
  );
});

test('a backup and a restore do not restart the servers', () => {
  const claim = kplus.PersistentVolumeClaim.fromClaimName(Testing.chart(), 'claim', 'backups');
  const setOf = (props: Partial<StatefulDatabaseProps>): any =>
    ensemble({}, props).find(({ kind }) => kind === 'StatefulSet').spec;
  expect(
    setOf({
      backups: Backups.toClaim(claim),
      initialData: InitialData.fromBackupsInClaim(claim, { file: 'zk.tar.gz' }),
    }),
  ).toEqual(setOf({}));
});
