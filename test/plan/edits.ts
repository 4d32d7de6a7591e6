/** Valid objects of each kind that people change, and edits of them. Some edits are refused, and others are near misses. */
import { changed } from './manifests';

interface Sample {
  readonly type: string;
  /** All fields but apiVersion, kind and metadata. */
  readonly fields: string;
  /** Each replaces one part of the fields, or of the metadata. */
  readonly edits: readonly (readonly [from: string, to: string])[];
}

const POD =
  '{containers: [{name: app, image: "app:1", env: [{name: A, value: b}], resources: {limits: {memory: 1Gi}}}]}';
const TEMPLATE = `selector: {matchLabels: {app: a}}, template: {metadata: {labels: {app: a}}, spec: ${POD}}`;
const JOB = `template: {spec: {restartPolicy: Never, ${POD.slice(1)}}`;
const RBAC = 'rbac.authorization.k8s.io';

const OF_PODS = [
  ['app:1', 'app:2'],
  ['value: b', 'value: 1'],
  ['value: b', 'valueFrom: {fieldRef: {fieldPath: metadata.name}}'],
  ['1Gi', '1GB'],
  ['1Gi}', '1Gi}, requests: {memory: 2Gi}'],
  ['name: app,', 'name: app, volumeMounts: [{name: none, mountPath: /a}],'],
] as const;
const OF_SELECTORS = [
  ['matchLabels: {app: a}', 'matchLabels: {app: b}'],
  ['labels: {app: a}', 'labels: {app: a, b: c}'],
] as const;
const OF_METADATA = [
  ['labels: {}', 'labels: {a: b}'],
  ['labels: {}', 'labels: {a: "b c"}'],
  ['labels: {}', 'labels: {a: 1}'],
] as const;

const OF_RULES = [
  ['[get]', '[get, list]'],
  ['verbs: [get]', 'verbs: []'],
  ['apiGroups: [""], ', ''],
  ['resources: [pods], ', ''],
  ['resources:', 'resource:'],
  ['apiGroups: [""], resources: [pods]', 'nonResourceURLs: [/healthz]'],
  ['verbs:', 'nonResourceURLs: [/healthz], verbs:'],
  ['[get]', 'get'],
] as const;
const BINDING = `roleRef: {apiGroup: ${RBAC}, kind: ClusterRole, name: view}\nsubjects: [{kind: ServiceAccount, name: app, namespace: default}]`;
const OF_BINDINGS = [
  ['name: view', 'name: edit'],
  ['kind: ClusterRole,', 'kind: Role,'],
  [`apiGroup: ${RBAC}, `, ''],
  [`apiGroup: ${RBAC}`, `apiGroup: ${RBAC}/v1`],
  ['name: app', 'name: other'],
  ['name: app', 'name: App'],
  [', namespace: default', ''],
  ['kind: ServiceAccount', 'kind: serviceaccount'],
  ['kind: ServiceAccount', `kind: ServiceAccount, apiGroup: ${RBAC}`],
  ['kind: ServiceAccount', 'kind: Group'],
  ['name: app, ', ''],
  ['kind: ServiceAccount', 'kind: User, apiGroup: v1'],
] as const;

const CPU = '{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 80}}}';
const SCALED = 'scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: app}, minReplicas: 2, maxReplicas: 4';
const OF_LIMITS = [
  ['minReplicas: 2', 'minReplicas: 5'],
  ['minReplicas: 2', 'minReplicas: 0'],
  [', maxReplicas: 4', ''],
  ['maxReplicas: 4', 'maxReplicas: 8'],
  ['maxReplicas: 4', 'maxReplicas: "8"'],
  ['apiVersion: apps/v1, ', ''],
  [', name: app', ''],
  [' 80', ' 0'],
] as const;
const behaving = (rules: string) => ['metrics:', `behavior: {scaleDown: {${rules}}}, metrics:`] as const;

/** The definition of the only custom resource. */
export const DEFINITION = `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: shops.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {kind: Shop, plural: shops}
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec:
              type: object
              required: [size]
              properties:
                size: {type: integer, minimum: 1}
                mode: {type: string, enum: [small, large]}
                host: {type: string, pattern: "^[a-z]+$", maxLength: 5}
                ports: {type: array, minItems: 1, items: {x-kubernetes-int-or-string: true}}
                labels: {type: object, additionalProperties: {type: string}}
                values: {type: object, x-kubernetes-preserve-unknown-fields: true}
`;

const SAMPLES: readonly Sample[] = [
  {
    type: 'apps/v1 Deployment',
    fields: `spec: {replicas: 1, ${TEMPLATE}}`,
    edits: [
      ...OF_PODS,
      ...OF_SELECTORS,
      ['replicas: 1', 'replicas: -1'],
      ['replicas: 1', 'strategy: {type: Recreate}'],
      ['replicas: 1', 'strategy: {rollingUpdate: {maxSurge: 0, maxUnavailable: 0}}'],
      ['replicas: 1', 'minReadySeconds: 700'],
    ],
  },
  {
    type: 'apps/v1 DaemonSet',
    fields: `spec: {${TEMPLATE}}`,
    edits: [
      ...OF_SELECTORS,
      ['spec: {', 'spec: {replicas: 1, '],
      ['spec: {', 'spec: {updateStrategy: {type: OnDelete}, '],
    ],
  },
  { type: 'apps/v1 ReplicaSet', fields: `spec: {${TEMPLATE}}`, edits: [...OF_SELECTORS, ['app:1', 'app:2']] },
  {
    type: 'batch/v1 Job',
    fields: `spec: {backoffLimit: 1, ${JOB}}`,
    edits: [
      ['app:1', 'app:2'],
      ['Limit: 1', 'Limit: 2'],
      ['backoffLimit: 1', 'completions: 2'],
      ['backoffLimit: 1', 'parallelism: 2'],
      ['Never', 'Always'],
      ['backoffLimit: 1', 'suspend: true'],
      ['labels: {}', 'labels: {a: b}'],
      ['backoffLimit: 1', 'ttlSecondsAfterFinished: 600'],
    ],
  },
  {
    type: 'batch/v1 CronJob',
    fields: `spec: {suspend: true, schedule: "0 3 * * *", jobTemplate: {spec: {${JOB}}}}`,
    edits: [
      ['app:1', 'app:2'],
      ['0 3 * * *', '0 25 * * *'],
      ['0 3 * * *', '@daily'],
      ['0 3 * * *', '0 0 3 * * *'],
      ['0 3', 'TZ=UTC 0 3'],
      ['schedule:', 'timeZone: Europe/Paris, schedule:'],
      ['schedule:', 'concurrencyPolicy: forbid, schedule:'],
      ['restartPolicy: Never, ', ''],
    ],
  },
  {
    type: 'v1 Pod',
    fields: `spec: ${POD}`,
    edits: [...OF_PODS.slice(0, 3), ['1Gi', '2Gi'], ['labels: {}', 'labels: {a: b}']],
  },
  {
    type: 'v1 Service',
    fields: 'spec: {selector: {app: a}, ports: [{port: 80}]}',
    edits: [
      ['port: 80', 'port: 81'],
      ['{port: 80}', '{port: 80}, {port: 81}'],
      ['selector:', 'clusterIP: None, selector:'],
      ['selector:', 'type: NodePort, selector:'],
      ['port: 80', 'port: 80, nodePort: 30080'],
      ['port: 80', 'port: 80, targetPort: "80"'],
    ],
  },
  {
    type: 'v1 PersistentVolume',
    fields:
      'spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], storageClassName: a, nfs: {server: nas, path: /a}}',
    edits: [
      ['1Gi', '2Gi'],
      ['ReadWriteOnce', 'ReadWriteMany'],
      ['Name: a', 'Name: b'],
      ['path: /a', 'path: /b'],
      ['server: nas', 'server: other'],
      ['nfs:', 'volumeMode: Block, nfs:'],
      ['nfs:', 'persistentVolumeReclaimPolicy: Keep, nfs:'],
      ['nfs:', 'mountOptions: [hard], nfs:'],
    ],
  },
  {
    type: 'storage.k8s.io/v1 StorageClass',
    fields: 'provisioner: example.com/disk\nparameters: {type: a}',
    edits: [
      ['type: a', 'type: b'],
      ['type: a', 'type: 3'],
      ['/disk', '/file'],
      ['parameters', 'reclaimPolicy: Retain\nparameters'],
      ['parameters', 'reclaimPolicy: Delete\nparameters'],
      ['parameters', 'allowVolumeExpansion: true\nparameters'],
      ['parameters', 'volumeBindingMode: WaitForFirstConsumer\nparameters'],
    ],
  },
  { type: 'v1 Namespace', fields: '', edits: OF_METADATA },
  {
    type: 'policy/v1 PodDisruptionBudget',
    fields: 'spec: {minAvailable: 1, selector: {matchLabels: {app: a}}}',
    edits: [
      ['minAvailable', 'maxUnavailable'],
      ['minAvailable: 1', 'minAvailable: 1, maxUnavailable: 1'],
      [': 1', ': 120%'],
      [': 1', ': "1"'],
      ['app: a', 'app: b'],
    ],
  },
  {
    type: 'networking.k8s.io/v1 Ingress',
    fields: `spec: {ingressClassName: nginx, tls: [{hosts: [a.example.com], secretName: tls}], rules: [{host: b.example.com,
  http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: app, port: {number: 80}}}}]}}]}`,
    edits: [
      ...OF_METADATA,
      ['b.example.com', '"*.example.com"'],
      ['b.example.com', '"b.*.com"'],
      ['b.example', 'B_b.example'],
      ['b.example.com', '192.0.2.1'],
      ['a.example.com', 'https://a.example.com'],
      ['pathType: Prefix, ', ''],
      ['Prefix', 'prefix'],
      ['path: /,', 'path: api,'],
      ['path: /,', 'path: /a//b/..,'],
      ['path: /, pathType: Prefix', 'pathType: ImplementationSpecific'],
      ['path: /, ', ''],
      ['number: 80', 'name: http'],
      ['number: 80', 'number: 80, name: http'],
      ['number: 80', 'number: http'],
      ['number: 80', 'number: 70000'],
      ['number: 80', 'name: "80"'],
      [', port: {number: 80}', ''],
      ['name: app', 'name: app.other'],
      ['service: {name: app, port: {number: 80}}', 'serviceName: app, servicePort: 80'],
      ['service: {name: app, port: {number: 80}}', 'resource: {apiGroup: example.com, kind: Bucket, name: files}'],
      ['Name: nginx', 'Name: Nginx'],
      ['labels: {}', 'annotations: {kubernetes.io/ingress.class: traefik}'],
      ['labels: {}', 'annotations: {example.com/redirect: true}'],
      ['secretName: tls', 'secretName: a/tls'],
      ['tls:', 'defaultBackend: {}, tls:'],
    ],
  },
  {
    type: 'networking.k8s.io/v1 Ingress',
    fields: 'spec: {defaultBackend: {service: {name: app, port: {number: 80}}}}',
    edits: [['defaultBackend: {service: {name: app, port: {number: 80}}}', 'ingressClassName: a']],
  },
  {
    type: 'autoscaling/v2 HorizontalPodAutoscaler',
    fields: `spec: {${SCALED}, metrics: [${CPU}]}`,
    edits: [
      ...OF_LIMITS,
      [`metrics: [${CPU}]`, 'targetCPUUtilizationPercentage: 80'],
      ['type: Utilization, ', ''],
      ['type: Resource', 'type: Pods'],
      ['type: Resource', 'type: resource'],
      [', averageUtilization: 80', ''],
      [': 80', ': 80, averageValue: 1'],
      ['name: cpu, ', ''],
      ['Utilization, averageUtilization: 80', 'AverageValue, averageValue: 500m'],
      ['Utilization, averageUtilization: 80', 'AverageValue, averageValue: 0'],
      ['Resource, resource: {', 'ContainerResource, containerResource: {container: app, '],
      ['Resource, resource', 'ContainerResource, containerResource'],
      ...['Pods, pods', 'External, external', 'Object, object'].flatMap((source) =>
        ['value: 1', 'averageValue: 1', 'value: 1, averageValue: 1'].map(
          (value) =>
            [
              CPU,
              `{type: ${source}: {metric: {name: a, selector: {matchLabels: {a: b}}}, target: {type: Value, ${value}}}}`,
            ] as const,
        ),
      ),
      [
        CPU,
        '{type: Object, object: {describedObject: {apiVersion: v1, kind: Service, name: a}, metric: {name: a}, target: {type: Value, value: 1}}}',
      ],
      behaving(
        'stabilizationWindowSeconds: 600, selectPolicy: Min, policies: [{type: Pods, value: 1, periodSeconds: 60}]',
      ),
      behaving('stabilizationWindowSeconds: 7200'),
      behaving('selectPolicy: min'),
      behaving('policies: [{type: pods, value: 0, periodSeconds: 3600}]'),
      behaving('policies: []'),
    ],
  },
  {
    type: 'autoscaling/v1 HorizontalPodAutoscaler',
    fields: `spec: {${SCALED}, targetCPUUtilizationPercentage: 80}`,
    edits: [...OF_LIMITS, ['targetCPUUtilizationPercentage: 80', `metrics: [${CPU}]`]],
  },
  {
    type: 'v1 ConfigMap',
    fields: 'data: {a: b}',
    edits: [
      ...OF_METADATA,
      ['a: b}', 'a: c}'],
      ['a: b}', 'a: 5432}'],
      ['a: b}', 'a: true}'],
      ['a: b}', 'a: {b: c}}'],
      ['a: b}', 'a: null}'],
      ['{a:', '{a/b:'],
      ['data:', 'spec:'],
      ['data:', 'binaryData: {a: YQ==}\ndata:'],
      ['data:', 'binaryData: {c: text!}\ndata:'],
      ['data:', 'immutable: true\ndata:'],
    ],
  },
  {
    type: 'v1 ConfigMap',
    fields: 'immutable: true\ndata: {a: b}',
    edits: [
      ['a: b}', 'a: c}'],
      ['true', 'false'],
      ['immutable: true\n', ''],
      ['labels: {}', 'labels: {a: b}'],
    ],
  },
  {
    type: 'v1 Secret',
    fields: 'data: {a: YQ==}',
    edits: [
      ...['Yg==', 'YQ', 'YQ=', 'YQ==YQ==', 'pass word', 'password', 'secret123', '1234', '"YWJj\\nYWJj"'].map(
        (value) => ['YQ==', value] as const,
      ),
      ['data: {a: YQ==}', 'stringData: {a: pass word}'],
      ['data: {a: YQ==}', 'stringData: {a: 1234}'],
      ['{a:', '{"a b":'],
      ...[
        'Opaque',
        'opaque',
        ...['tls', 'basic-auth', 'ssh-auth', 'dockerconfigjson', 'service-account-token'].map(
          (type) => `kubernetes.io/${type}`,
        ),
      ].map((type) => ['data:', `type: ${type}\ndata:`] as const),
    ],
  },
  {
    type: 'v1 Secret',
    fields: 'immutable: true\ndata: {a: YQ==}',
    edits: [
      ['YQ==', 'Yg=='],
      ['data: {a: YQ==}', 'stringData: {a: b}'],
      ['data: {a: YQ==}', 'stringData: {a: a}'],
    ],
  },
  {
    type: 'v1 ServiceAccount',
    fields: 'imagePullSecrets: [{name: a}]',
    edits: [
      ...OF_METADATA,
      ['name: a}', 'name: b}'],
      ['[{name: a}]', '[a]'],
      ['imagePull', 'automountServiceAccountToken: "false"\nimagePull'],
      ['imagePullSecrets', 'secrets'],
    ],
  },
  { type: `${RBAC}/v1 Role`, fields: 'rules: [{apiGroups: [""], resources: [pods], verbs: [get]}]', edits: OF_RULES },
  {
    type: `${RBAC}/v1 ClusterRole`,
    fields: 'rules: [{apiGroups: [""], resources: [pods], verbs: [get]}]',
    edits: [...OF_RULES, ['rules:', 'aggregationRule: {}\nrules:']],
  },
  {
    type: 'example.com/v1 Shop',
    fields: 'spec: {size: 1, mode: small, host: a, ports: [80], labels: {a: b}}',
    edits: [
      ['size: 1', 'size: 0'],
      ['size: 1', 'size: "1"'],
      ['size: 1', 'size: 1.5'],
      ['size: 1', 'size: null'],
      ['size: 1, ', ''],
      ['size: 1', 'size: 1, sise: 1'],
      ['small', 'huge'],
      ['small', 'null'],
      ['host: a', 'host: A'],
      ['host: a', 'host: abcdef'],
      ['[80]', '[http]'],
      ['[80]', '[true]'],
      ['[80]', '[]'],
      ['[80]', 'null'],
      ['a: b', 'a: 1'],
      ['host: a', 'values: {any: {thing: 1}}'],
    ],
  },
  { type: `${RBAC}/v1 RoleBinding`, fields: BINDING, edits: OF_BINDINGS },
  { type: `${RBAC}/v1 ClusterRoleBinding`, fields: BINDING, edits: OF_BINDINGS },
];

export interface Edit {
  /** Unique, such as `create-18-0 Secret: YQ== -> Yg==`. */
  readonly title: string;
  /** The name of the object, which no other edit has. */
  readonly name: string;
  /** Empty if the edited object is created. */
  readonly old: string;
  readonly new: string;
}

/** Each edit twice: as an update of the valid object, and as a new object. */
export const EDITS: readonly Edit[] = SAMPLES.flatMap(({ type, fields, edits }, sample) => {
  const [apiVersion, kind] = type.split(' ');
  return edits.flatMap(([from, to], index) =>
    ['update', 'create'].map((verb) => {
      const name = `${verb}-${sample}-${index}`;
      const head = `apiVersion: ${apiVersion}\nkind: ${kind}\nmetadata: {name: ${name}, `;
      const rest = `labels: {}}\n${fields}\n`;
      return {
        title: `${name} ${kind}: ${from} -> ${to}`.replaceAll('\n', ' '),
        name,
        old: verb === 'update' ? head + rest : '',
        new: head + changed(rest, from, to),
      };
    }),
  );
});
