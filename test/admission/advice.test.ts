import { admit } from '../manifest/files';

const set = (more = '', container = '') => `apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  serviceName: db
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec:
      volumes: [{name: data, emptyDir: {}}]
      containers:
      - name: db
        image: postgres:17.2
        ${container}
  ${more}
`;
const adviceTo = (text: string) => admit(text).diagnostics.map(({ advice }) => advice);

// Goal: the advice solves the problem. Method: a manifest with a mistake, and the same manifest corrected as advised.
test.each([
  ['replicas: "3"', 'write replicas: 3 without quotes', 'replicas: 3'],
  ['replicas: 3\u00a0', 'write 3 without the no-break space (U+00A0) in it', 'replicas: 3'],
  ['servicename: a', 'write serviceName', 'minReadySeconds: 1'],
  ['containers: []', 'leave it out', ''],
  ['podManagementPolicy: parallel', 'write Parallel', 'podManagementPolicy: Parallel'],
  ['updateStrategy: {type: rollingUpdate}', 'write RollingUpdate', 'updateStrategy: {type: RollingUpdate}'],
  [
    'replicas: $REPLICAS',
    'fill in the variables first: envsubst < FILE | npx --no cdk8s-stateful prove -',
    'replicas: 3',
  ],
  [
    'volumeClaimTemplates: [{metadata: {name: My_Data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]',
    'write my-data',
    'volumeClaimTemplates: [{metadata: {name: my-data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]',
  ],
])('in the spec, %s: %s', (wrong, advice, right) => {
  expect(adviceTo(set(wrong))).toEqual([advice]);
  expect(adviceTo(set(right))).toEqual([]);
});

test.each([
  ['env: [{name: A, value: 1}]', 'write quotes around what follows value:', 'env: [{name: A, value: "1"}]'],
  ['env: [{name: A, value: on}]', 'write quotes around what follows value:', 'env: [{name: A, value: "on"}]'],
  ['env: [{name: A, valeu: a}]', 'write value', 'env: [{name: A, value: a}]'],
  [
    'env: [{name: A, configMap: {name: a, key: b}}]',
    'write one of name, value, valueFrom, or leave it out',
    'env: [{name: A, valueFrom: {configMapKeyRef: {name: a, key: b}}}]',
  ],
  ['ports: [{containerPort: "80"}]', 'write containerPort: 80 without quotes', 'ports: [{containerPort: 80}]'],
  ['command: postgres', 'write a list, with a dash before each item', 'command:\n        - postgres'],
  ['tty: "true"', 'write tty: true without quotes', 'tty: true'],
  ['resources: {limits: {memory: 512mb}}', 'write memory: 512Mi', 'resources: {limits: {memory: 512Mi}}'],
  ['resources: {limits: {memory: 1 GiB}}', 'write memory: 1Gi', 'resources: {limits: {memory: 1Gi}}'],
  ['resources: {limits: {memory: 512mi}}', 'write memory: 512Mi', 'resources: {limits: {memory: 512Mi}}'],
  [
    'resources: {limits: {memory: lots}}',
    'write a quantity, such as 500m or 1Gi',
    'resources: {limits: {memory: 1Gi}}',
  ],
  ['volumeMounts: [{name: date, mountPath: /a}]', 'write name: data', 'volumeMounts: [{name: data, mountPath: /a}]'],
  [
    'volumeMounts: [{name: secrets, mountPath: /a}]',
    'add secrets to the volumes or the volumeClaimTemplates',
    'volumeMounts: [{name: data, mountPath: /a}]',
  ],
  ['volumeDevices: [{name: date, devicePath: /a}]', 'write name: data', ''],
  ['nodeSelector: {a: b}', 'move it to spec.template.spec.nodeSelector', ''],
  [
    'allowPrivilegeEscalation: false',
    'move it into securityContext',
    'securityContext: {allowPrivilegeEscalation: false}',
  ],
  ['imagePullPolicy: Allways', 'write Always', 'imagePullPolicy: Always'],
])('in a container, %s: %s', (wrong, advice, right) => {
  expect(adviceTo(set('', wrong))).toEqual([advice]);
  expect(adviceTo(set('', right))).toEqual([]);
});

test('a label that YAML takes for something else is named, and so are those that the selector misses', () => {
  const labels = (text: string) => set().replace('{labels: {app: db}}', `{labels: ${text}}`);
  expect(adviceTo(labels('{app: db, beta: yes}'))).toEqual(['write quotes around what follows beta:']);
  expect(adviceTo(labels('{app: db, beta: "yes"}'))).toEqual([]);
  expect(adviceTo(labels('{app: web}'))).toEqual(['give the pods in the template all labels of the selector']);
});

test('a label with dots in its name is named in full', () => {
  const labels = (value: string) =>
    set().replace('{labels: {app: db}}', `{labels: {app: db, app.kubernetes.io/version: ${value}}}`);
  expect(adviceTo(labels('17.2'))).toEqual(['write quotes around what follows app.kubernetes.io/version:']);
  expect(adviceTo(labels('"17.2"'))).toEqual([]);
});

test('a name is corrected by the rule of its kind', () => {
  const budget = (name: string) =>
    `apiVersion: policy/v1\nkind: PodDisruptionBudget\nmetadata: {name: ${name}}\nspec: {minAvailable: 1, selector: {}}\n`;
  expect(adviceTo(set().replace('{name: db}', '{name: db.main}'))).toEqual(['write db-main']);
  expect(adviceTo(budget('db/main'))).toEqual(['write db-main']);
  expect(adviceTo(budget('db.main'))).toEqual([]);
});

test('an autoscaler, which is only read in part', () => {
  const autoscaler = (most: string) =>
    `apiVersion: autoscaling/v2\nkind: HorizontalPodAutoscaler\nmetadata: {name: db}\nspec: {maxReplicas: ${most}}\n`;
  expect(adviceTo(autoscaler('"3"'))).toEqual(['write maxReplicas: 3 without quotes']);
  expect(adviceTo(autoscaler('3'))).toEqual([]);
});
