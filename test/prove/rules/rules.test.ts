import { readdirSync } from 'fs';
import { join } from 'path';
import { GRACE, SOUND, changed, diagnosticsOf, findings, manifestsIn } from './sound';
import { kubernetesOf } from '../../../src/environment/kubernetes';
import { STATIC_RULES } from '../../../src/prove/rules';
import { subjectOf } from '../../../src/subject';

const NOT_RULES = [
  'assignments',
  'data-fate',
  'script-commands',
  'routes',
  'database-advice',
  'own-settings',
  'pod-rule',
  'config-values',
  'connections',
  'data-mounts',
  'flow',
  'given-parameters',
  'index',
  'limit-defaults',
  'volume-mode',
  'volume-sources',
  'peer-addresses',
  'renamed-database',
  'made-secrets',
  'pods',
  'quota-needs',
  'pod-text',
  'refused-pods',
  'release-labels',
  'rule',
  'running-set',
  'servers',
  'trial',
  'workloads',
  'uploads',
];

describe('static rules', () => {
  it('report nothing for a sound manifest', () => {
    expect(findings(SOUND)).toEqual([]);
  });

  it('have one file each, one entry in the list, and a test', () => {
    const names = readdirSync(join(__dirname, '../../../src/prove/rules'))
      .map((file) => file.replace('.ts', ''))
      .filter((name) => !NOT_RULES.includes(name));
    expect(STATIC_RULES.map(({ id }) => id.replace(/^(hygiene|identity|network|rollout)\//, '')).sort()).toEqual(
      names.sort(),
    );
    expect(readdirSync(__dirname)).toEqual(expect.arrayContaining(names.map((name) => `${name}.test.ts`)));
  });

  it('report only missing requests for a minimal set of one replica', () => {
    const one =
      'apiVersion: apps/v1\nkind: StatefulSet\nmetadata: {name: db}\nspec:\n  serviceName: db\n  selector: {matchLabels: {app: db}}\n' +
      '  template:\n    metadata: {labels: {app: db}}\n    spec:\n      containers: [{name: db, image: db:17}]\n' +
      '---\napiVersion: v1\nkind: Service\nmetadata: {name: db}\nspec: {clusterIP: None, selector: {app: db}}\n';
    expect(findings(one)).toEqual([
      'hygiene/resources warning 10:20 no container of StatefulSet db requests cpu or memory',
    ]);
  });

  it('give a reason and advice without a full stop and without secret values', () => {
    const manifests = manifestsIn(
      changed(
        ['        readinessProbe: {tcpSocket: {port: 5432}}\n', ''],
        ['resources: {requests: {cpu: 500m, memory: 1Gi}}', 'resources: {}'],
        ['registry.example:5000/db:17.2', 'db'],
        ['terminationGracePeriodSeconds: 60', 'terminationGracePeriodSeconds: 0'],
        ['maxUnavailable: 1', 'maxUnavailable: 0'],
        ['valueFrom: {secretKeyRef: {name: db, key: db-password}}', 'value: hunter2'],
        ['serviceName: db-headless', 'serviceName: other'],
      ),
    );
    const subject = subjectOf(manifests.statefulSets[0], kubernetesOf({}), manifests);
    const found = STATIC_RULES.flatMap(({ check }) => check(subject, manifests));
    expect(new Set(found.map(({ rule }) => rule)).size).toBe(7);
    for (const { message, reason, advice } of found) {
      for (const sentence of [message, reason, advice]) {
        expect(sentence).not.toMatch(/\.$|hunter2/);
        expect(sentence).not.toBe('');
      }
      expect(message).toContain('StatefulSet db');
    }
  });

  it.each([
    'postgres:17',
    'mysql:8.4',
    'mongo:8.0',
    'redis:8.2',
    'quay.io/coreos/etcd:v3.6.4',
    'zookeeper:3.9.3',
    'apache/kafka:4.1.0',
    'hashicorp/vault:1.18',
    'minio/minio',
    'prom/prometheus:v2.54.1',
  ])('report the same for %s after an unknown container', (image) => {
    const messages = (text: string) => findings(text).map((each) => each.replace(/ \d+:\d+/, ''));
    const text = changed(['registry.example:5000/db:17.2', image]);
    expect(
      messages(text.replace('      containers:\n', '      containers:\n      - {name: agent, image: "agent:1.2.3"}\n')),
    ).toEqual(messages(text));
  });

  it.each([
    '{}',
    'null',
    '{podAntiAffinity: {}}',
    '{podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: null}}',
  ])('accept the affinity %s', (affinity) => {
    const text = SOUND.replace(/affinity:\n(?: {8,}.*\n)+?(?= {6}containers)/, `affinity: ${affinity}\n`);
    expect(text).not.toEqual(SOUND);
    expect(() => findings(text)).not.toThrow();
  });

  // Objects of kinds that are not modelled keep the fields as written.
  it.each([
    ['v1', ['Pod', 'ReplicationController', 'ResourceQuota', 'LimitRange', 'PersistentVolume', 'Node', 'Namespace']],
    ['apps/v1', ['Deployment', 'ReplicaSet', 'DaemonSet']],
    ['batch/v1', ['Job', 'CronJob']],
  ] as const)('do not throw for malformed objects of %s', (apiVersion, kinds) => {
    const shapes = [
      '',
      'spec: null',
      'spec: []',
      'spec: text',
      'spec: {template: null, jobTemplate: 3, selector: 3, replicas: many, hard: null, scopes: 3, scopeSelector: [], storageClassName: {}}',
      'spec: {template: {metadata: []}, jobTemplate: [spec], selector: [app], replicas: null, hard: {pods: null, cpu: [], memory: {}, requests.storage: -1}}',
      'spec: {template: {metadata: {labels: [app]}}, selector: {matchLabels: [app], matchExpressions: [null, {key: {}, operator: 3, values: text}]}, hard: [pods]}',
      'spec: {template: {metadata: {labels: {app: [db], tier: null}}}, selector: {app: {}, matchExpressions: {}}, hard: {pods: 1e400, requests.cpu: true}}',
      'spec: {capacity: {storage: {}}, accessModes: [{}], nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [null], matchFields: 3}]}}, taints: [null, 3]}',
      'status: {allocatable: {cpu: {}, memory: [], pods: null}, capacity: 3}',
    ];
    for (const kind of kinds) {
      for (const shape of shapes) {
        expect(() =>
          findings(
            `${SOUND}---\napiVersion: ${apiVersion}\nkind: ${kind}\nmetadata: {name: odd, namespace: shop, labels: {app: {}}}\n${shape}\n`,
          ),
        ).not.toThrow();
      }
    }
  });

  it('do not throw for malformed objects of other controllers', () => {
    const kinds = [
      ['batch/v1', 'Job'],
      ['cert-manager.io/v1', 'Certificate'],
      ['autoscaling.k8s.io/v1', 'VerticalPodAutoscaler'],
      ['v1', 'Secret'],
      ['v1', 'ConfigMap'],
      ['rbac.authorization.k8s.io/v1', 'RoleBinding'],
      ['rbac.authorization.k8s.io/v1', 'Role'],
      ['security.openshift.io/v1', 'SecurityContextConstraints'],
    ];
    for (const odd of ['null', '3', '[null, {}, [3]]', '{a: {}}']) {
      const container = `{command: ${odd}, args: ${odd}, env: ${odd}, envFrom: ${odd}}`;
      const rest = `spec: {secretName: ${odd}, targetRef: ${odd}, updatePolicy: ${odd}, template: {spec: {containers: [${container}], initContainers: ${odd}}}}
data: ${odd}\nrules: ${odd}\nsubjects: ${odd}\nroleRef: ${odd}\nusers: ${odd}`;
      const objects = kinds.map(
        ([apiVersion, kind]) =>
          `---\napiVersion: ${apiVersion}\nkind: ${kind}\nmetadata: {name: db, namespace: shop, annotations: {helm.sh/hook: pre-install}}\n${rest}\n`,
      );
      const text = changed(
        ['registry.example:5000/db:17.2', 'postgres:17'],
        [GRACE, `${GRACE}      securityContext: {runAsUser: 999}\n`],
      );
      expect(() => diagnosticsOf(text + objects.join(''))).not.toThrow();
    }
  });
});
