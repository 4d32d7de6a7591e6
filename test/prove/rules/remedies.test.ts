import { withAdvice } from './advised';
import { BUDGET, SET, changed, diagnosticsOf as allDiagnosticsOf } from './sound';

/** These sets have no password, and some have images that are withdrawn. */
const diagnosticsOf = (text: string) =>
  allDiagnosticsOf(text).filter(({ rule }) => !['hygiene/required-variables', 'hygiene/image-registry'].includes(rule));

const DISK =
  '---\napiVersion: storage.k8s.io/v1\nkind: StorageClass\nmetadata: {name: gp3, annotations: {storageclass.kubernetes.io/is-default-class: "true"}}\nprovisioner: ebs.csi.aws.com\nvolumeBindingMode: WaitForFirstConsumer\n';
const CLAIMS =
  '  volumeClaimTemplates:\n  - metadata: {name: data}\n    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}\n';
const MOUNT = '{name: data, mountPath: /data}';
const IMAGE = 'registry.example:5000/db:17.2';
const VOLUMES = '      volumes:\n';

const at = (image: string, mountPath: string): string =>
  changed([IMAGE, image], [MOUNT, `{name: data, mountPath: ${mountPath}}`]) + DISK;
const without = (image: string): string =>
  changed([IMAGE, image], [CLAIMS, ''], [VOLUMES, `${VOLUMES}      - {name: data, emptyDir: {}}\n`]) + DISK;

/** Goal: a manifest that follows the advice of a finding no longer has the finding, and has no other. */
test.each([
  [
    'a claim mounted at the wrong folder',
    'hygiene/data-path',
    [
      'postgres:16.4-bookworm',
      'postgres:18.1-trixie',
      'mysql:5.7.44',
      'mysql:8.4',
      'mongo:8.0',
      'zookeeper:3.9.3',
      'quay.io/coreos/etcd:v3.6.4',
      'apache/kafka:4.1.0',
      'confluentinc/cp-kafka:7.8.0',
      'docker.elastic.co/elasticsearch/elasticsearch:8.15.0',
      'bitnami/postgresql:17.2',
      'quay.io/prometheus/prometheus:v2.54.1',
      'grafana/grafana:11.2.0',
    ].map((image) => at(image, '/somewhere')),
  ],
  ['one of two data folders without a PVC', 'hygiene/data-path', [at('zookeeper:3.9.3', '/data')]],
  [
    'the root of a new disk',
    'hygiene/new-volume',
    [at('postgres:16.4-bookworm', '/var/lib/postgresql/data'), at('mysql:5.7.44', '/var/lib/mysql')],
  ],
  [
    'a new disk that the process cannot write to',
    'hygiene/new-volume',
    [at('quay.io/prometheus/prometheus:v2.54.1', '/prometheus')],
  ],
  [
    'a database without a PVC',
    'hygiene/data-volume',
    [
      'postgres:16.4-bookworm',
      'postgres:18.1-trixie',
      'mysql:5.7.44',
      'mariadb:11.4',
      'mongo:8.0',
      'zookeeper:3.9.3',
      'quay.io/coreos/etcd:v3.6.4',
      'apache/kafka:4.1.0',
      'docker.elastic.co/elasticsearch/elasticsearch:8.15.0',
      'bitnami/mysql:8.4.3',
    ].map(without),
  ],
  [
    'several servers on one data directory',
    'hygiene/shared-claim',
    [
      `${without('postgres:16.4-bookworm').replace('emptyDir: {}', 'persistentVolumeClaim: {claimName: all}').replace('mountPath: /data}', 'mountPath: /var/lib/postgresql/data, subPath: data}')}---
apiVersion: v1\nkind: PersistentVolumeClaim\nmetadata: {name: all, namespace: shop}\nspec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}\n`,
    ],
  ],
  [
    'replicas missing from the list of members',
    'hygiene/members',
    [
      `${at('minio/minio:RELEASE.2024-08-29T01-40-52Z', '/export').replace('        env:\n', '        args: [server, "http://db-{0...3}.db-headless/export"]\n        env:\n').replace('replicas: 3', 'replicas: 6')}`,
    ],
  ],
  [
    'separate servers behind one Service',
    'hygiene/replication',
    [
      `${at('postgres:16.4-bookworm', '/var/lib/postgresql/data, subPath: data')}---\napiVersion: v1\nkind: Service\nmetadata: {name: db-rw, namespace: shop}\nspec: {selector: {app: db}, ports: [{port: 5432}]}\n---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: db, namespace: shop}\ndata: {settings: none}\n`,
    ],
  ],
  [
    'pods without DNS names',
    'network/governing-service',
    [
      changed(['  serviceName: db-headless\n', '']),
      changed(['serviceName: db-headless', 'serviceName: db']),
      changed(['clusterIP: None', 'clusterIP: 10.0.0.1']),
      changed(
        ['clusterIP: None', 'clusterIP: 10.0.0.1'],
        ['        env:\n', '        args: ["--join=db-0.db-headless:5432"]\n        env:\n'],
      ),
      changed(['  selector: {app: db}\n', '']),
      SET + BUDGET,
      (SET + BUDGET).replace('  serviceName: db-headless\n', ''),
    ],
  ],
  [
    'a partition above all ordinals',
    'hygiene/partition',
    [
      changed([
        '  replicas: 3\n',
        '  replicas: 3\n  updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 3}}\n',
      ]),
    ],
  ],
  [
    'a short grace period',
    'hygiene/grace-period',
    [changed([IMAGE, 'our-postgres:17.2'], ['PeriodSeconds: 60', 'PeriodSeconds: 5'])],
  ],
])('%s: the advice of %s removes the finding', (_, rule, texts) => {
  for (const text of texts) {
    const [finding, ...others] = diagnosticsOf(text);
    expect([finding?.rule, ...others.map(({ message }) => message)]).toEqual([rule]);
    expect(diagnosticsOf(withAdvice(text, finding.advice!, finding.message)).map(({ message }) => message)).toEqual([]);
  }
});
