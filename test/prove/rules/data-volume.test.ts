import { saidBy } from './server';
import { changed, findings as allFindings } from './sound';

const rule = 'hygiene/data-volume';
const findings = (text: string): string[] => allFindings(text).filter((finding) => finding.startsWith('hygiene/data-'));
const CLAIMS =
  '  volumeClaimTemplates:\n  - metadata: {name: data}\n    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}\n';
const VOLUMES = '      volumes:\n';
/** A set with this image that keeps its data in a plain volume of the pod. */
const keeping = (image: string, volume: string, pod = '') =>
  changed(
    ['registry.example:5000/db:17.2', image],
    ['mountPath: /data}', 'mountPath: /var/lib/postgresql/data}'],
    [CLAIMS, ''],
    [VOLUMES, `${pod}${VOLUMES}      - {name: data, ${volume}}\n`],
  );
const EMPTY = 'emptyDir: {}';
const FOLDER = 'hostPath: {path: /srv/data}';

describe(rule, () => {
  it.each([
    ['postgres:17-bookworm', 'postgresql'],
    ['docker.io/bitnami/postgresql:17.2', 'postgresql'],
    [`registry.example:5000/mysql@sha256:${'0123'.repeat(16)}`, 'mysql'],
    ['etcd:3.6', 'etcd'],
  ])('reports %s without a persistent volume', (image, engine) => {
    expect(findings(keeping(JSON.stringify(image), EMPTY))).toEqual([
      `${rule} warning 17:9 ${engine} in StatefulSet db has no volume that outlives its pod`,
    ]);
    expect(
      findings(
        keeping(
          JSON.stringify(image),
          'ephemeral: {volumeClaimTemplate: {spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}}',
        ),
      ),
    ).toHaveLength(1);
  });

  it('reports a hostPath if the pod can run on any node', () => {
    expect(findings(keeping('postgres:17-bookworm', FOLDER))).toEqual([
      `${rule} warning 27:22 postgresql in StatefulSet db keeps its data in a directory of the node on which it happens to run`,
    ]);
  });

  it('also reports a single server', () => {
    const one = (image: string) => findings(keeping(image, EMPTY).replace('replicas: 3', 'replicas: 1'));
    expect(one('postgres:17-bookworm')).toHaveLength(1);
    expect(one('etcd:v3.6.4')).toHaveLength(1);
  });

  it('accepts a hostPath if the pod is tied to one node', () => {
    expect(
      findings(
        keeping('postgres:17-bookworm', FOLDER, '      nodeSelector: {kubernetes.io/hostname: node-1}\n').replace(
          'replicas: 3',
          'replicas: 1',
        ),
      ),
    ).toEqual([]);
  });

  it.each(['persistentVolumeClaim: {claimName: x}', 'nfs: {server: nfs, path: /db}', 'csi: {driver: x}'])(
    'accepts %s',
    (volume) => {
      expect(findings(keeping('postgres:17-bookworm', volume).replace('replicas: 3', 'replicas: 1'))).toEqual([]);
    },
  );

  // Whether these images have data to keep is unknown.
  it.each(['redis:8', 'postgres-exporter:1.0', 'postgres-operator:1.0', 'db:17', 'constructor:1'])(
    'accepts %s',
    (image) => {
      expect(findings(keeping(JSON.stringify(image), EMPTY))).toEqual([]);
    },
  );

  it('accepts a database with a claim, whatever else it mounts', () => {
    expect(
      findings(
        changed(
          ['registry.example:5000/db:17.2', 'postgres:17-bookworm'],
          ['mountPath: /data}', 'mountPath: /var/lib/postgresql/data, subPath: data}'],
          [VOLUMES, `${VOLUMES}      - {name: cache, ${EMPTY}}\n`],
        ),
      ),
    ).toEqual([]);
  });
});

it.each([
  ['bitnamilegacy/elasticsearch:9.1.2', 'ELASTICSEARCH_NODE_ROLES', '""', 0],
  ['opensearchproject/opensearch:2.19.1', 'node.roles', 'ingest', 0],
  ['opensearchproject/opensearch:2.19.1', 'node.roles', 'data_hot', 1],
  ['bitnamilegacy/mongodb:8.0', 'MONGODB_REPLICA_SET_MODE', 'arbiter', 0],
])('knows whether %s with %s=%s holds data', (image, name, value, count) => {
  expect(
    findings(
      keeping(image, EMPTY).replace('        env:\n', `        env:\n        - {name: ${name}, value: ${value}}\n`),
    ),
  ).toHaveLength(count);
});

it.each([
  ['status.podIP', 1],
  ['metadata.name', 0],
])('knows whether RabbitMQ finds its data with %s in its name', (fieldPath, count) => {
  const container = `env: [{name: OWN, valueFrom: {fieldRef: {fieldPath: ${fieldPath}}}}, {name: RABBITMQ_NODENAME, value: "rabbit@$(OWN)"}]`;
  expect(
    saidBy(rule)('rabbitmq:4.1.3', { container, mounts: '{name: data, mountPath: /var/lib/rabbitmq}' }),
  ).toHaveLength(count);
});

it.each([
  ['--appendonly, "yes"', 1],
  ['--appendonly, "no"', 0],
])('knows whether Redis with %s holds data', (args, count) => {
  expect(
    findings(keeping('redis:8', EMPTY).replace('        env:\n', `        args: [${args}]\n        env:\n`)),
  ).toHaveLength(count);
});
