import { env, one, other, saidBy, server } from './server';
import { diagnosticsOf } from './sound';

const said = saidBy('hygiene/sync-order');
const wave = (number: number): string => `annotations: {argocd.argoproj.io/sync-wave: "${number}"}`;
const hook = (value: string): string =>
  `annotations: {${/^[A-Z]/.test(value) ? 'argocd.argoproj.io' : 'helm.sh'}/hook: "${value}"}`;
const SERVICE = other('Service', 'db', 'spec: {clusterIP: None, selector: {app: db}}');
const CONNECTS = 'command: [psql, -h, db]';
const withJob = (metadata: string, container = CONNECTS, ofSet = '') =>
  said('a:1', {
    metadata: ofSet,
    objects: [
      SERVICE,
      other('batch/v1 Job', 'schema', `spec: {template: {spec: {containers: [{name: a, ${container}}]}}}`, metadata),
    ],
  });

it.each([
  [hook('pre-upgrade, pre-install'), CONNECTS, 'a pre-install hook'],
  [hook('PreSync'), env({ DB_HOST: 'db.default.svc' }), 'a PreSync hook'],
  [wave(-1), env({ URL: 'mysql://app@db-0.db:3306/shop' }), 'wave -1'],
])('reports a Job with %s and %s', (metadata, container, words) => {
  expect(withJob(metadata, container)).toEqual(
    one('warning', `Job schema (${words}) waits for StatefulSet db (wave 0)`),
  );
});

it.each([
  [hook('post-install'), CONNECTS, ''],
  [hook('pre-upgrade'), CONNECTS, ''],
  ['', CONNECTS, ''],
  [hook('PreSync'), CONNECTS, 'annotations: {argocd.argoproj.io/hook: PreSync, argocd.argoproj.io/sync-wave: "-1"}'],
  [hook('pre-install'), 'command: [kubectl, create, secret, generic, db]', ''],
  [hook('pre-install'), 'command: [certgen, --host=db.default.svc]', ''],
  [hook('pre-install'), 'command: [psql, -h, elsewhere]', ''],
])('accepts a Job with %s and %s', (metadata, container, ofSet) =>
  expect(withJob(metadata, container, ofSet)).toEqual([]),
);

it.each([
  ['ConfigMap', 'configMapRef', ''],
  ['Secret', 'secretRef', ''],
  ['external-secrets.io/v1 ExternalSecret', 'secretRef', 'spec: {target: {}}'],
])('reports a %s in a later wave', (kind, field, rest) => {
  const reading = (metadata: string, more = '') =>
    said('a:1', {
      container: `envFrom: [{${field}: {name: settings, ${more}}}]`,
      objects: [other(kind, 'settings', rest, metadata)],
    });
  expect(reading(wave(1))).toEqual(
    one('warning', `StatefulSet db (wave 0) waits for ${kind.split(' ').at(-1)} settings (wave 1)`),
  );
  expect(reading(hook('post-install'))).toHaveLength(1);
  expect(reading(wave(0))).toEqual([]);
  expect(reading(wave(1), 'optional: true')).toEqual([]);
});

it('reports a later ServiceAccount, and a later server for which an init container waits', () => {
  expect(
    said('a:1', { pod: 'serviceAccountName: db', objects: [other('ServiceAccount', 'db', '', wave(5))] }),
  ).toHaveLength(1);
  const objects = [
    other('Service', 'cache', 'spec: {selector: {app: cache}, ports: [{port: 6379}]}'),
    other('apps/v1 Deployment', 'cache', 'spec: {template: {metadata: {labels: {app: cache}}}}', wave(1)),
  ];
  expect(
    said('a:1', { pod: 'initContainers: [{name: a, image: "a:1", command: [nc, -z, cache, "6379"]}]', objects }),
  ).toEqual(one('warning', 'Deployment cache'));
});

it('reports an earlier claim that is bound only once its pod has a node', () => {
  const claimed = (mode: string) =>
    said('a:1', {
      pod: 'volumes: [{name: files, persistentVolumeClaim: {claimName: files}}]',
      objects: [
        other(
          'PersistentVolumeClaim',
          'files',
          'spec: {storageClassName: fast, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}',
          wave(-1),
        ),
        other('storage.k8s.io/v1 StorageClass', 'fast', `provisioner: ebs.csi.aws.com, volumeBindingMode: ${mode}`),
      ],
    });
  expect(claimed('WaitForFirstConsumer')).toEqual(one('warning', 'PersistentVolumeClaim files (wave -1) waits for'));
  expect(claimed('Immediate')).toEqual([]);
});

const script = (text: string): string => `command: [bash, -ec, ${JSON.stringify(text)}]`;

it.each([
  ['URL=http://db:80\nkubectl create configmap peers --from-literal=first="$URL"', 0],
  ['echo "primary; http://db:80" > /etc/peers && make-keys', 0],
  ['cat > /etc/peers <<EOF\nurl: http://db:80\nEOF\nmake-keys', 0],
  ['# later: psql -h db\nmake-keys', 0],
  ['URL=http://db:80\nuntil curl "${URL}"; do sleep 1; done', 1],
  ['STATE="$(curl -s http://db:80)"; echo "$STATE"', 1],
  ['export URL=mysql://db:3306; migrate', 1],
  ['until echo > /dev/tcp/db/80; do sleep 1; done', 1],
])('tells a connection from a mention in %j', (text, count) =>
  expect(withJob(hook('pre-install'), script(text))).toHaveLength(count),
);

it('accepts a variable that a Job only writes down', () => {
  expect(withJob(hook('pre-install'), `${script('echo $DB_HOST > /etc/peers')}, ${env({ DB_HOST: 'db' })}`)).toEqual(
    [],
  );
});

it('does not advise to move a Job that makes a Secret of the pods', () => {
  const job = other(
    'batch/v1 Job',
    'keys',
    `spec: {template: {spec: {containers: [{name: a, ${script('psql -h db; kubectl create secret generic key')}}]}}}`,
    hook('pre-install'),
  );
  const found = diagnosticsOf(
    server('a:1', { container: 'envFrom: [{secretRef: {name: key}}]', objects: [SERVICE, job] }),
  );
  expect(found.find(({ rule }) => rule === 'hygiene/sync-order')?.advice).toMatch(
    /^split Job keys: keep the part that makes Secret key/,
  );
});
