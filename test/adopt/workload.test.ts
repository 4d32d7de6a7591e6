import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import * as cdk8s from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { loadAll } from 'js-yaml';
import * as ts from 'typescript';
import { adopted, fieldsOf, manifestOf, setIn, serverOf } from './adopted';
import { differences } from './differences';
import { rendering } from './releases';
import * as constructs from '../../src';
import { defaulted } from '../../src/admission/admit';
import { revisionName } from '../../src/admission/revision-name';
import type { Adopted } from '../../src/adopt';

const labels = { app: 'web' };
const claim = (name: string, spec = {}): object => ({
  metadata: { name },
  spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } }, ...spec },
});

const set = (container = {}, pod = {}, spec = {}): any => ({
  apiVersion: 'apps/v1',
  kind: 'StatefulSet',
  metadata: { name: 'web', namespace: 'shop' },
  spec: {
    replicas: 3,
    serviceName: 'nginx',
    selector: { matchLabels: labels },
    template: {
      metadata: { labels },
      spec: {
        containers: [
          {
            name: 'nginx',
            image: 'nginx:1.27',
            ports: [{ name: 'web', containerPort: 80 }],
            volumeMounts: [{ name: 'www', mountPath: '/www' }],
            ...container,
          },
        ],
        ...pod,
      },
    },
    volumeClaimTemplates: [claim('www')],
    ...spec,
  },
});

const service = {
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { name: 'nginx', namespace: 'shop' },
  spec: { clusterIP: 'None', selector: labels, ports: [{ name: 'web', port: 80 }] },
};
const mounts = (...names: string[]): object => ({
  volumeMounts: names.map((name) => ({ name, mountPath: `/${name}` })),
});
const TEXT = "a `b` ${c} \\d 'e'\n*/ \u202e\r\n\tf";

const SETS: { readonly [name: string]: object } = {
  'the example of the documentation': set(),
  'probes and hooks': set({
    readinessProbe: {
      httpGet: { path: '/ready', port: 'web', httpHeaders: [{ name: 'Host', value: 'web' }] },
      periodSeconds: 3,
    },
    livenessProbe: { grpc: { port: 9000 } },
    lifecycle: { preStop: { sleep: { seconds: 5 } }, postStart: { exec: { command: ['true'] } } },
  }),
  'variables of each kind': set({
    env: [
      { name: 'Z', value: TEXT },
      { name: '1', value: '$(Z)' },
      { name: 'Z', value: 'again' },
      { name: 'KEY', valueFrom: { secretKeyRef: { name: 'default', key: 'key', optional: true } } },
      { name: 'ZONE', valueFrom: { fieldRef: { fieldPath: "metadata.labels['zone']" } } },
    ],
    envFrom: [{ configMapRef: { name: 'class' } }],
  }),
  'decimal sizes': set(
    { resources: { requests: { 'memory': '500M', 'cpu': 0.25, 'ephemeral-storage': '50Mi' } } },
    {},
    {
      volumeClaimTemplates: [claim('www', { resources: { requests: { storage: '1G' } } })],
    },
  ),
  'claims out of order, one of them unused': set(
    mounts('www', 'logs'),
    {},
    { volumeClaimTemplates: [claim('www'), claim('logs'), claim('unused')] },
  ),
  'volumes of each kind': set(mounts('www', 'this', 'files', 'token'), {
    volumes: [
      { name: 'token', projected: { sources: [{ serviceAccountToken: { path: 'token' } }] } },
      { name: 'this', emptyDir: { sizeLimit: '1G' } },
      {
        name: 'files',
        secret: {
          secretName: 'files',
          defaultMode: 0o400,
          items: [
            { key: 'b', path: 'b' },
            { key: 'a', path: 'x/a' },
          ],
        },
      },
      { name: 'unused', hostPath: { path: '/var' } },
    ],
  }),
  'a port that two containers declare': set(
    {},
    {
      containers: [
        set().spec.template.spec.containers[0],
        { name: 'metrics', image: 'exporter:1', ports: [{ name: 'web', containerPort: 80 }] },
      ],
    },
  ),
  'values that mean the same as none': set(
    { securityContext: { privileged: false, seLinuxOptions: {} } },
    { securityContext: { fsGroupChangePolicy: 'Always' } },
  ),
  'an empty object among the fields of a security context': set({
    securityContext: { runAsUser: 1001, seLinuxOptions: {} },
  }),
  'a pod without root whose container keeps its capabilities': set(
    {},
    { securityContext: { runAsNonRoot: true, runAsUser: 1000 } },
  ),
  'placement and a selector with expressions': set(
    {},
    {
      nodeSelector: { disk: 'ssd' },
      tolerations: [{ key: 'a', value: 'b', effect: 'NoExecute', tolerationSeconds: 0 }, { operator: 'Exists' }],
      terminationGracePeriodSeconds: 0,
      hostNetwork: true,
    },
    {
      selector: { matchExpressions: [{ key: 'app', operator: 'In', values: ['web'] }] },
      updateStrategy: { type: 'OnDelete' },
    },
  ),
};

describe.each(Object.entries(SETS))('%s', (_name, old) => {
  const result = adopted([old, service]);

  test('synthesizes to the same spec', () => {
    expect(differences(old, setIn(manifestOf(result)))).toEqual([]);
    expect(result.adoption.judgement.failures).toEqual([]);
  });

  test('restarts no pod, in either direction', () => {
    const sets = [manifestOf(result), loadAll(result.files['back.yaml'])].map(setIn);
    const revision = (each: any): string => revisionName('1.34', defaulted('1.34', 'StatefulSet', each));
    expect(sets.map(revision)).toEqual([old, old].map(revision));
  });

  test('the text of the program synthesizes the manifest', () => {
    expect(run(result.files['main.ts'])).toEqual(manifestOf(result));
  });
});

/** Runs main.ts, and returns its objects instead of writing them. */
function run(text: string): object[] {
  let objects: object[] = [];
  class App extends cdk8s.App {
    public synth(): void {
      objects = JSON.parse(JSON.stringify(this.charts[0].toJson()));
    }
  }
  const modules: { [name: string]: object } = {
    'cdk8s': { ...cdk8s, App },
    'cdk8s-plus-28': kplus,
    'cdk8s-stateful': constructs,
  };
  const { outputText } = ts.transpileModule(text, {
    compilerOptions: { module: ts.ModuleKind.CommonJS, target: ts.ScriptTarget.ES2022 },
  });
  new Function('require', 'exports', outputText)((name: string) => modules[name], {});
  return objects;
}

test('all programs compile, without an unused name', () => {
  const root = resolve(__dirname, '../..');
  const folder = mkdtempSync(join(root, 'test', 'adopt', 'programs-'));
  const releases = [
    'postgresql-replicated',
    'postgresql-tls-metrics',
    'redis-sentinel',
    'redis-tls-metrics',
    'valkey-snapshots',
  ].map(rendering);
  try {
    const files = [...Object.values(SETS).map((each) => [each, service]), ...releases].map((objects, index) => {
      writeFileSync(
        join(folder, `${index}.ts`),
        adopted(objects).files['main.ts'].replace("'cdk8s-stateful'", "'../../../src'"),
      );
      return `${index}.ts`;
    });
    writeFileSync(join(folder, 'tsconfig.json'), JSON.stringify({ extends: '../../tsconfig.json', include: files }));
    const tsc = join(root, 'node_modules/typescript-native/bin/tsc');
    expect(
      execFileSync(process.execPath, [tsc, '--noEmit', '--noUnusedLocals', '-p', folder], { encoding: 'utf8' }),
    ).toBe('');
  } finally {
    rmSync(folder, { recursive: true });
  }
});

test('an ordinary set needs no patch but those against a restart, and gets its governing Service from the construct', () => {
  const { files } = adopted([set(), service]);
  expect(files['main.ts']).not.toMatch(/JsonPatch\.(?!remove)|Fields that have no property/);
  expect(files['main.ts']).toContain("GoverningService.create({ name: 'nginx', publishNotReadyAddresses: false })");
});

test('a live object gives the same program as its manifest', () => {
  const live = (each: any, more = {}): object => {
    const filled: any = defaulted('1.34', each.kind, each);
    const metadata = {
      ...filled.metadata,
      uid: 'u',
      resourceVersion: '7',
      annotations: { 'kubectl.kubernetes.io/last-applied-configuration': '{}' },
    };
    return { ...filled, metadata, spec: { ...filled.spec, ...more }, status: { replicas: 3 } };
  };
  const addresses = { clusterIPs: ['None'], ipFamilies: ['IPv4'], ipFamilyPolicy: 'SingleStack' };
  expect(adopted([live(set()), live(service, addresses)]).files['main.ts']).toBe(
    adopted([set(), service]).files['main.ts'],
  );
});

describe('a password in a variable', () => {
  const env = [
    { name: 'ADMIN_PASSWORD', value: 'correct-horse' },
    { name: 'DATABASE', value: 'postgres://app:battery-staple@db/shop' },
  ];
  const filesWithPassword = ({ files }: Adopted): string[] =>
    Object.keys(files).filter((name) => /correct-horse|battery-staple/.test(files[name]));

  test('becomes a reference to a Secret, and only the rollback has it', () => {
    const result = adopted([set({ env }), service]);
    expect(serverOf(manifestOf(result)).env).toEqual(
      env.map(({ name }) => ({ name, valueFrom: { secretKeyRef: { name: 'web-variables', key: `nginx.${name}` } } })),
    );
    expect(filesWithPassword(result)).toEqual(['back.yaml']);
    expect(JSON.stringify(result.adoption)).not.toMatch(/correct-horse|battery-staple/);
    expect(result.adoption.judgement.holds[0]).toContain('will restart');
    expect(result.files['owner.sh']).not.toContain('web-variables');
    expect([fieldsOf(result, 'open'), result.adoption.exitCode]).toEqual([[], 0]);
  });

  test.each(['postgresql-replicated', 'rabbitmq', 'etcd'])('is only in the rollback of %s', (name) => {
    const objects = rendering(name);
    serverOf(objects).env.push(...env);
    expect(filesWithPassword(adopted(objects)).filter((file) => file !== 'back.yaml')).toEqual([]);
  });

  test.each([
    ['MYSQL_PWD', 'correct-horse'],
    ['DB_PWD', 'correct-horse'],
    ['REDISCLI_AUTH', 'correct-horse'],
    ['RABBITMQ_ERLANG_COOKIE', 'correct-horse'],
    ['NEO4J_AUTH', 'neo4j/correct-horse'],
    ['KAFKA_OPTS', '-Xmx1g -Djavax.net.ssl.keyStorePassword=correct-horse'],
    ['KAFKA_SASL_JAAS_CONFIG', 'PlainLoginModule required username="admin" password="correct-horse";'],
    ['SOURCE', 'host=db password=correct-horse'],
  ])('moves out of %s', (name, value) => {
    expect(filesWithPassword(adopted([set({ env: [{ name, value }] }), service]))).toEqual(['back.yaml']);
  });

  test('is no switch, path or reference', () => {
    const values = {
      NEO4J_AUTH: 'none',
      DB_PWD: '/run/secrets/db',
      ROOT_PASSWORD: '$(DB_PWD)',
      ETCD_AUTH_TOKEN: 'jwt',
    };
    const readinessProbe = { exec: { command: ['sh', '-c', 'redis-cli -a "$DB_PWD" ping'] } };
    const old = set({ env: Object.entries(values).map(([name, value]) => ({ name, value })), readinessProbe });
    const result = adopted([old, service]);
    expect([fieldsOf(result, 'open'), result.adoption.judgement.holds[0]]).toEqual([
      [],
      expect.stringContaining('no pod restarts'),
    ]);
  });

  test.each([
    ['readinessProbe', { exec: { command: ['redis-cli', '-a', 'correct-horse', 'ping'] } }],
    ['livenessProbe', { exec: { command: ['mysqladmin', '--password=correct-horse', 'ping'] } }],
    ['startupProbe', { httpGet: { port: 80, httpHeaders: [{ name: 'X-Api-Key', value: 'correct-horse' }] } }],
    ['lifecycle', { preStop: { exec: { command: ['sh', '-c', 'mysqladmin -pcorrect-horse shutdown'] } } }],
    ['args', ['--requirepass', 'correct-horse']],
  ])('is listed if it is in %s', (field, value) => {
    expect(fieldsOf(adopted([set({ [field]: value }), service]), 'open')).toEqual([`containers[nginx].${field}`]);
  });

  test('stays if a restart would lose data', () => {
    const result = adopted([set({ env, volumeMounts: [] }, {}, { volumeClaimTemplates: undefined }), service]);
    expect(fieldsOf(result, 'open')).toEqual(env.map(({ name }) => `containers[nginx].env[${name}]`));
    expect(result.adoption.judgement.holds[0]).toContain('no pod restarts');
  });

  test('stays if the kubelet would read it otherwise from a Secret, and so does one in the arguments', () => {
    const old = set({ env: [{ name: 'ADMIN_PASSWORD', value: 'a$$b' }], args: ['--password', 'correct-horse'] });
    expect(fieldsOf(adopted([old, service]), 'open').sort()).toEqual([
      'containers[nginx].args',
      'containers[nginx].env[ADMIN_PASSWORD]',
    ]);
  });
});

test('a password is named if its image cannot be pulled again, and so is an image of Bitnami that stays', () => {
  const old = set({ image: 'bitnami/solr:9', env: [{ name: 'ADMIN_PASSWORD', value: 'hunter2hunter2' }] });
  expect(fieldsOf(adopted([old]), 'open')).toEqual([
    'containers[nginx].image',
    'containers[nginx].env[ADMIN_PASSWORD]',
  ]);
});

test('names data that are not on a claim, and an image that is gone', () => {
  const old = set(
    { image: 'minio/minio:RELEASE.2024' },
    { volumes: [{ name: 'www', emptyDir: {} }] },
    { volumeClaimTemplates: undefined },
  );
  const result = adopted([old, service]);
  expect(fieldsOf(result, 'open')).toEqual(['containers[nginx].image', 'volumes[www]']);
  expect(result.adoption.judgement.holds[0]).toContain('no pod restarts');
});

test.each([3, '100%'])('a budget that blocks every drain with %s is kept, and accepted', (minAvailable) => {
  const budget = {
    apiVersion: 'policy/v1',
    kind: 'PodDisruptionBudget',
    metadata: { name: 'all', namespace: 'shop' },
    spec: { minAvailable, selector: { matchLabels: labels } },
  };
  expect(manifestOf(adopted([set(), budget])).find(({ kind }) => kind === budget.kind)).toMatchObject(budget);
});

test('names an autoscaler that the fixed replicas would fight, and an annotation that a budget loses', () => {
  const metadata = { name: 'web', namespace: 'shop', annotations: { team: 'a' } };
  const scaleTargetRef = { apiVersion: 'apps/v1', kind: 'StatefulSet', name: 'web' };
  const objects = [
    set(),
    {
      apiVersion: 'autoscaling/v2',
      kind: 'HorizontalPodAutoscaler',
      metadata,
      spec: { scaleTargetRef, maxReplicas: 5 },
    },
    {
      apiVersion: 'policy/v1',
      kind: 'PodDisruptionBudget',
      metadata,
      spec: { maxUnavailable: 1, selector: { matchLabels: labels } },
    },
  ];
  expect(fieldsOf(adopted(objects), 'open')).toEqual(['metadata.annotations.team', 'spec.scaleTargetRef']);
});

test('a Service keeps the application protocol of a port', () => {
  const ports = [{ name: 'web', port: 80, appProtocol: 'http' }];
  const objects = manifestOf(adopted([set(), { ...service, spec: { ...service.spec, ports } }]));
  expect(objects.find(({ kind }) => kind === 'Service').spec.ports).toMatchObject(ports);
});

test('of objects without an instance label, a chosen set keeps only those that it names or that apply to it', () => {
  const objectsOf = (name: string): object[] => {
    const [metadata, matchLabels] = [{ name, namespace: 'shop' }, { app: name }];
    const own = {
      ...set({ envFrom: [{ configMapRef: { name } }] }, { serviceAccountName: name }, { selector: { matchLabels } }),
      metadata,
    };
    own.spec.template.metadata.labels = matchLabels;
    const [rbac, scaleTargetRef] = ['rbac.authorization.k8s.io', { apiVersion: 'apps/v1', kind: 'StatefulSet', name }];
    return [
      own,
      { apiVersion: 'v1', kind: 'ConfigMap', metadata, data: { A: 'b' } },
      {
        apiVersion: 'v1',
        kind: 'Service',
        metadata,
        spec: { selector: { ...matchLabels, role: 'leader' }, ports: [{ port: 80 }] },
      },
      { apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy', metadata, spec: { podSelector: { matchLabels } } },
      {
        apiVersion: 'autoscaling/v2',
        kind: 'HorizontalPodAutoscaler',
        metadata,
        spec: { scaleTargetRef, maxReplicas: 5 },
      },
      {
        apiVersion: `${rbac}/v1`,
        kind: 'RoleBinding',
        metadata,
        subjects: [{ kind: 'ServiceAccount', name }],
        roleRef: { apiGroup: rbac, kind: 'ClusterRole', name: 'view' },
      },
    ];
  };
  const among = adopted(['db', ...Array.from({ length: 99 }, (_, index) => `other${index}`)].flatMap(objectsOf), {
    set: 'db',
  });
  expect(among.adoption.leftovers.map(({ object }) => object).sort()).toEqual(
    ['ConfigMap', 'HorizontalPodAutoscaler', 'NetworkPolicy', 'RoleBinding', 'Service', 'ServiceAccount'].map(
      (kind) => `${kind} db`,
    ),
  );
  expect(among.files).toEqual(adopted(objectsOf('db')).files);
});

test('a set of an operator is not adopted', () => {
  const owned = {
    ...set(),
    metadata: {
      name: 'web',
      ownerReferences: [{ apiVersion: 'example.com/v1', kind: 'Cluster', name: 'web', uid: 'u' }],
    },
  };
  expect(() => adopted([owned])).toThrow('belongs to Cluster web');
});

test('a set that the API server refuses is not adopted', () => {
  expect(() => adopted([set({}, { restartPolicy: 'Never' })])).toThrow(
    /no cluster runs StatefulSet web as it is written.*restartPolicy/,
  );
});

test('a withdrawn image is named that stays with the old owner', () => {
  const metadata = (name: string) => ({ name, namespace: 'shop', labels: { 'app.kubernetes.io/instance': 'shop' } });
  const openWith = (image: string) => {
    const spec = { template: { spec: { containers: [{ name: 'front', image }] } } };
    const front = { apiVersion: 'apps/v1', kind: 'Deployment', metadata: metadata('front'), spec };
    return fieldsOf(adopted([{ ...set(), metadata: metadata('web') }, front]), 'open');
  };
  expect(openWith('bitnami/nginx:1.27.0')).toContain('containers[front].image');
  expect(openWith('bitnamilegacy/nginx:1.27.0')).not.toContain('containers[front].image');
});
