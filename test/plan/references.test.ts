/** Goal: `plan` names each reference that breaks at either end, and none whose ends are renamed together. */
import { read } from './manifests';
import { allObjects } from '../../src/manifest/objects';
import { planOfUnits } from '../../src/plan';
import { affectedBy, isSerious } from '../../src/plan/report';

const workload = (kind: string, name: string, label: string, pod: string): string => `apiVersion: apps/v1
kind: ${kind}
metadata: {name: ${name}}
spec:
  ${kind === 'Deployment' ? 'strategy: {type: Recreate}' : 'serviceName: peers'}
  selector: {matchLabels: {app: ${name}}}
  template:
    metadata: {labels: {app: ${name}, tier: ${label}}}
    spec: {${pod.replace(/\s+/g, ' ')}}`;

const object = (kind: string, name: string, fields: string, apiVersion = 'v1'): string =>
  `apiVersion: ${apiVersion}\nkind: ${kind}\nmetadata: {name: ${name}}\n${fields}`;

/** Working manifests. `USE(x)` refers to `DEF(x)`. */
const application = (kind: string): string[] => [
  workload(
    kind,
    'api',
    'DEF(front)',
    `serviceAccountName: USE(runner),
    containers: [{name: api, image: "example.com/api:1", envFrom: [{configMapRef: {name: USE(options)}}],
      env: [{name: URL, value: "redis://web:x@USE(cache):USE(700)/0"},
        {name: LOGIN, valueFrom: {secretKeyRef: {name: USE(login), key: USE(phrase)}}}],
      ports: [{name: DEF(page), containerPort: 80}],
      volumeMounts: [{name: a, mountPath: /a}, {name: b, mountPath: /b, readOnly: true}]}],
    volumes: [{name: a, configMap: {name: USE(files), items: [{key: USE(main), path: x}]}},
      {name: b, persistentVolumeClaim: {claimName: USE(pictures)}}]`,
  ),
  workload(
    kind,
    'store',
    'DEF(back)',
    'containers: [{name: redis, image: "redis:7.4.1", args: [--port, "DEF(6380)"]}]',
  ),
  object('ServiceAccount', 'DEF(runner)', ''),
  object('ConfigMap', 'DEF(options)', 'data: {QUEUE_HOST: USE(queue), QUEUE_PORT: "USE(5000)"}'),
  object('ConfigMap', 'DEF(files)', 'data: {DEF(main): "<host>USE(index).default.svc</host>"}'),
  object('Secret', 'DEF(login)', 'stringData: {DEF(phrase): x}'),
  object(
    'PersistentVolumeClaim',
    'DEF(pictures)',
    'spec: {storageClassName: USE(fast), accessModes: [ReadWriteMany], resources: {requests: {storage: 1Gi}}}',
  ),
  object('StorageClass', 'DEF(fast)', 'provisioner: example.com/share', 'storage.k8s.io/v1'),
  object(
    'Service',
    'DEF(cache)',
    'spec: {selector: {tier: USE(back)}, ports: [{port: DEF(700), targetPort: USE(6380)}]}',
  ),
  object('Service', 'DEF(queue)', 'spec: {ports: [{port: DEF(5000)}]}'),
  object('Service', 'DEF(index)', 'spec: {ports: [{port: 9200}]}'),
  object('Service', 'DEF(web)', 'spec: {selector: {app: api}, ports: [{port: DEF(800), targetPort: USE(page)}]}'),
  object('Service', 'DEF(admin)', 'spec: {selector: {app: api}, ports: [{port: DEF(900), targetPort: 80}]}'),
  object(
    'Ingress',
    'site',
    'spec: {defaultBackend: {service: {name: USE(web), port: {number: USE(800)}}}}',
    'networking.k8s.io/v1',
  ),
  object(
    'HTTPRoute',
    'site',
    'spec: {rules: [{backendRefs: [{name: USE(admin), port: USE(900)}]}]}',
    'gateway.networking.k8s.io/v1',
  ),
  object(
    'NetworkPolicy',
    'guard',
    'spec: {podSelector: {matchLabels: {app: store}}, ingress: [{from: [{podSelector: {matchLabels: {tier: USE(front)}}}]}]}',
    'networking.k8s.io/v1',
  ),
];

const REFERENCES = application('Deployment')
  .join()
  .match(/(?<=DEF\()\w+/g)!;

/** A report names the object with a selector, and not the label. */
const NAMED_AS: Record<string, string> = { front: 'NetworkPolicy guard', back: 'cache.* selects no pod' };

const fillIn = (text: string, renamed = '', ends: readonly string[] = []): string =>
  text.replace(/(USE|DEF)\((\w+)\)/g, (_, end, name) => (name === renamed && ends.includes(end) ? `${name}1` : name));

const LAYOUTS: Record<string, (objects: string[]) => string[]> = {
  'one unit': (objects) => [objects.join('\n---\n')],
  'a unit for each object': (objects) => objects,
};

/** The failures and warnings, each as `rule: text`. */
function findings(versions: (readonly [before: string, after: string])[]): string[] {
  const units = versions
    .filter(([before, after]) => before !== after)
    .map(([before, after]) => ({ before: read(before), after: read(after) }));
  const others = versions.flatMap(([before, after]) => (before === after ? allObjects(read(before).manifests) : []));
  const plan = planOfUnits(units, { untouched: (kind) => others.filter((other) => other.kind === kind) });
  return affectedBy(plan).flatMap(({ name, consequences }) =>
    consequences
      .filter(isSerious)
      .map(({ rule, details }) => `${rule}: ${name} ${details.flatMap(({ lines }) => lines).join(' ')}`),
  );
}

describe.each(['StatefulSet', 'Deployment'])('%s', (kind) => {
  describe.each(Object.keys(LAYOUTS))('in %s', (layout) => {
    const units = LAYOUTS[layout](application(kind));
    const renaming = (name: string, ...ends: string[]) =>
      findings(units.map((unit) => [fillIn(unit), fillIn(unit, name, ends)]));

    test('the manifests work when they are new', () => {
      expect(findings(units.map((unit) => ['', fillIn(unit)]))).toEqual([]);
    });

    describe.each(REFERENCES)('%s', (name) => {
      test.each(['USE', 'DEF'])('is named if only %s changes', (end) => {
        expect(renaming(name, end).join('\n')).toMatch(new RegExp(NAMED_AS[name] ?? `\\b${name}1?\\b`));
      });

      test('is not broken if both ends change', () => {
        // A claim with another name is empty, and a claim cannot follow its class to a new name.
        const other = { pictures: /^(?:data-loss|new-volume):/, fast: /^(?:rejected|stuck):/ }[name];
        expect(renaming(name, 'USE', 'DEF').filter((finding) => !other?.test(finding))).toEqual([]);
      });
    });
  });

  test.each(REFERENCES)('%s is not reported if it was broken before', (name) => {
    const broken = fillIn(application(kind).join('\n---\n'), name, ['DEF']);
    expect(findings([[broken, broken.replaceAll('labels: {app:', 'labels: {team: a, app:')]])).toEqual([]);
  });
});
