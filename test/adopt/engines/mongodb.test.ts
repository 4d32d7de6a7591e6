/** bench/mongodb.suite.ts runs the steps. */
import { load } from 'js-yaml';
import { adopted, fieldsOf, find, manifestOf, serverOf } from '../adopted';
import { rendering } from '../releases';

const NO_BYPASS = '--setParameter=enableLocalhostAuthBypass=false';

test.each([
  ['mongodb-default', [], ['--bind_ip_all', '--auth', NO_BYPASS]],
  [
    'mongodb-replicated',
    ['containers[mongodb].command'],
    ['--bind_ip_all', '--auth', '--replSet=rs0', NO_BYPASS, '--keyFile=/tmp/keyfile'],
  ],
  [
    'mongodb-tls-metrics',
    [],
    [
      '--bind_ip_all',
      '--directoryperdb',
      '--auth',
      NO_BYPASS,
      '--tlsMode=requireTLS',
      '--tlsCertificateKeyFile=/certs/mongodb.pem',
      '--tlsCAFile=/certs/mongodb-ca-cert',
    ],
  ],
])('%s runs on the same folder, with no image of Bitnami', (name, open, args) => {
  const result = adopted(rendering(name));
  const objects = manifestOf(result);
  expect(serverOf(objects, 'shop-mongodb')).toMatchObject({ args, securityContext: { runAsUser: 1001 } });
  expect(serverOf(objects, 'shop-mongodb').volumeMounts).toContainEqual({
    name: 'datadir',
    mountPath: '/data/db',
    subPath: 'data/db',
  });
  expect(JSON.stringify(objects)).not.toMatch(/"image":"[^"]*bitnami|root-pass"/);
  expect(fieldsOf(result, 'open')).toEqual(open);
  expect(result.adoption).toMatchObject({ exitCode: 0, judgement: { failures: [] } });
});

test('a Deployment is gone before the set starts, and Helm keeps its claim', () => {
  const commands = adopted(rendering('mongodb-default')).adoption.way.flatMap((step) => step.commands);
  const indexOf = (pattern: RegExp): number => commands.findIndex((each) => pattern.test(each));
  expect(indexOf(/delete deployment shop-mongodb .*--cascade=foreground/)).toBeGreaterThan(0);
  expect(indexOf(/delete deployment/)).toBeLessThan(indexOf(/apply -f dist/));
  expect(indexOf(/persistentvolumeclaim\/shop-mongodb .*resource-policy=keep/)).toBeGreaterThan(0);
});

test('a replica set is replaced while it runs, unless its update strategy would keep old pods', () => {
  const objects = rendering('mongodb-replicated');
  const stops = (): boolean => adopted(objects).adoption.way.some(({ writes }) => writes === 'stop');
  expect(stops()).toBe(false);
  find(objects, 'StatefulSet', 'shop-mongodb').spec.updateStrategy = { type: 'OnDelete' };
  expect(stops()).toBe(true);
});

/** A standalone server with `configuration`. */
function configured(text: string): any[] {
  const objects = rendering('mongodb-default');
  serverOf(objects).volumeMounts.push({
    name: 'config',
    mountPath: '/opt/bitnami/mongodb/conf/mongodb.conf',
    subPath: 'mongodb.conf',
  });
  find(objects, 'Deployment').spec.template.spec.volumes.push({ name: 'config', configMap: { name: 'own' } });
  return [
    ...objects,
    { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'own' }, data: { 'mongodb.conf': text } },
  ];
}

test('a file of the user is taken over without the paths of the image, and names the folder', () => {
  const objects = manifestOf(
    adopted(
      configured(`
storage: { dbPath: /bitnami/mongodb/data/other, directoryPerDB: true }
systemLog: { destination: file, path: /opt/bitnami/mongodb/logs/mongodb.log }
setParameter: { enableLocalhostAuthBypass: false }
security: { authorization: enabled }`),
    ),
  );
  expect(load(find(objects, 'ConfigMap').data['mongod.conf'])).toEqual({
    'storage.directoryPerDB': true,
    'setParameter': { enableLocalhostAuthBypass: false },
    'security.authorization': 'enabled',
  });
  expect(serverOf(objects).volumeMounts).toContainEqual({
    name: 'datadir',
    mountPath: '/data/db',
    subPath: 'data/other',
  });
});

test.each([
  ['a: [', /is not a mapping in YAML/],
  ['auditLog: { path: /opt/bitnami/mongodb/logs/audit }', /auditLog.path/],
  ['storage: { dbPath: /tmp/db }', /not on a PVC/],
])('no steps are written for the file %s', (text, message) => {
  expect(() => adopted(configured(text))).toThrow(message);
});

test('the first check does not look for the set that follows a Deployment, and the last one does', () => {
  const script = adopted(rendering('mongodb-default')).files['owner.sh'];
  const [, check, kept] = /^old_objects='([^']*)'\nkept_objects='([^']*)'/m.exec(script)!;
  expect([check, kept].map((each) => each.includes('statefulset/shop-mongodb'))).toEqual([false, true]);
});

test('the arbiter and the servers are replaced one set after the other, in both directions', () => {
  const { way, back } = adopted(rendering('mongodb-replicated')).adoption;
  const order = (steps: typeof way): string[] =>
    steps
      .flatMap(({ commands }) => commands)
      .flatMap((each) => /apply -f \S+(.*)|rollout status statefulset (.*)/.exec(each)?.slice(1).join('') ?? []);
  const without = (component: string): string => ` -l 'app.kubernetes.io/component notin (${component})'`;
  expect(order(way)).toEqual([without('arbiter'), 'shop-mongodb', '', 'shop-mongodb-arbiter']);
  expect(order(back)).toEqual([without('mongodb'), 'shop-mongodb-arbiter', '', 'shop-mongodb']);
});
