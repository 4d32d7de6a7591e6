import { GRACE, SOUND, changed, findingsOf, object } from './sound';

const rule = 'hygiene/named-objects';
const running = (field: string) => changed([GRACE, `${GRACE}      ${field}\n`]);
const named = (text: string) => findingsOf(rule, text);
const account = (name: string) => object('v1', 'ServiceAccount', name, '');

it('warns about a missing ServiceAccount if the files have an unused one', () => {
  expect(named(running('serviceAccountName: db') + account('db-1.2'))).toEqual([
    'warning the pods of StatefulSet db name the ServiceAccount db, and the files have db-1.2',
  ]);
  expect(named(running('serviceAccountName: db-1.2') + account('db-1.2'))).toEqual([]);
  expect(named(running('serviceAccountName: db'))).toEqual([]);
  expect(named(SOUND + account('db-1.2'))).toEqual([]);
  const other = object(
    'apps/v1',
    'Deployment',
    'web',
    'spec: {template: {metadata: {labels: {app: web}}, spec: {serviceAccountName: web}}}',
  );
  expect(named(running('serviceAccountName: db') + account('web') + other)).toEqual([]);
});

it('warns about a missing PriorityClass if the files have others', () => {
  const high = object('scheduling.k8s.io/v1', 'PriorityClass', 'high', 'value: 1000', '');
  expect(named(running('priorityClassName: higher') + high)).toEqual([
    'warning the pods of StatefulSet db name the PriorityClass higher, and the files have high',
  ]);
  expect(named(running('priorityClassName: high') + high)).toEqual([]);
  expect(named(running('priorityClassName: system-cluster-critical') + high)).toEqual([]);
});

it('warns about a missing ConfigMap if the files have an unused one with a similar name', () => {
  const config = (name: string) => object('v1', 'ConfigMap', name, 'data: {a: b}');
  const mounted = changed(['configMap: {name: db}', 'configMap: {name: db-conf}']);
  expect(named(mounted + config('db-config'))).toEqual([
    'warning the pods of StatefulSet db name the ConfigMap db-conf, and the files have db-config',
  ]);
  expect(named(mounted + config('db-conf'))).toEqual([]);
  expect(named(mounted + config('settings'))).toEqual([]);
  expect(named(mounted)).toEqual([]);
  expect(named(mounted.replace('name: db-conf}', 'name: db-conf, optional: true}') + config('db-config'))).toEqual([]);
  const other = object(
    'apps/v1',
    'Deployment',
    'web',
    'spec: {template: {metadata: {labels: {app: web}}, spec: {volumes: [{name: a, configMap: {name: db-config}}]}}}',
  );
  expect(named(mounted + config('db-config') + other)).toEqual([]);
});

it('does not take an unrelated Secret for one that is made at run time', () => {
  const reading = (name: string) => changed(['secretKeyRef: {name: db,', `secretKeyRef: {name: ${name},`]);
  const secret = object('v1', 'Secret', 'app-login', '');
  expect(named(reading('app-logon') + secret)).toHaveLength(1);
  expect(named(reading('app-redis') + secret)).toEqual([]);
  expect(
    named(
      reading('app-logon') +
        secret +
        object('rbac.authorization.k8s.io/v1', 'Role', 'init', 'rules: [{resources: [secrets], verbs: [create]}]'),
    ),
  ).toEqual([]);
  expect(
    named(
      reading('app-logon') + secret + object('cert-manager.io/v1', 'Certificate', 'a', 'spec: {secretName: app-logon}'),
    ),
  ).toEqual([]);
});

it('reports objects in another namespace, unless they are copied', () => {
  const pulling = running('imagePullSecrets: [{name: login}]');
  const login = (namespace: string) => object('v1', 'Secret', 'login', '', namespace);
  expect(named(pulling + login('tools'))).toEqual([
    'warning the pods of StatefulSet db name the pull secret login, and the files have it in the namespace tools, not in shop',
  ]);
  expect(
    named(SOUND + login('tools') + object('v1', 'ServiceAccount', 'default', 'imagePullSecrets: [{name: login}]')),
  ).toHaveLength(1);
  expect(named(pulling + login(''))).toEqual([expect.stringMatching(/^question /)]);
  expect(named(pulling + login('tools') + login('shop'))).toEqual([]);
  expect(
    named(pulling + login('tools, annotations: {reflector.v1.k8s.emberstack.com/reflection-allowed: "true"}')),
  ).toEqual([]);
  expect(named(SOUND + object('v1', 'ConfigMap', 'db', '', 'tools'))).toHaveLength(1);
  expect(named(SOUND + object('v1', 'ConfigMap', 'db', '', ''))).toEqual([]);
});

it('does not offer the ServiceAccount of a bare Pod as an unused one', () => {
  const pod = object('v1', 'Pod', 'web', 'spec: {serviceAccountName: web}');
  expect(named(running('serviceAccountName: db') + account('web') + pod)).toEqual([]);
});
