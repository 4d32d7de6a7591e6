/** Goal: `maxStorage` adds one sidecar, one ConfigMap and the fewest rights, or synthesis says why it cannot. */
import { Chart, Size, Testing } from 'cdk8s';
import { database, find, LIMIT, workload } from './program';
import { ENGINES } from '../engines';
import { addExample } from '../fixture/example';

const podOf = (objects: any[]) => find(objects, 'StatefulSet').spec.template.spec;
const rulesOf = (objects: any[]) => find(objects, 'Role', 'db-growth').rules;
const limitsOf = (objects: any[]) => find(objects, 'ConfigMap', 'db-growth').data;
const idsOf = (objects: any[]) => objects.map(({ kind, metadata }) => `${kind} ${metadata.name}`);

test.each(ENGINES)('$name: each PVC of the servers grows, and nothing else changes', (descriptor) => {
  const [plain, growing] = [{}, { maxStorage: Size.tebibytes(1) }].map((props) => {
    const chart = new Chart(Testing.app(), 'chart', { namespace: 'shop' });
    addExample(chart, descriptor, { props: { name: 'db', ...props } });
    return chart.toJson();
  });
  const { initContainers, containers, serviceAccountName } = podOf(growing);
  const [sidecar, ...others] = initContainers;
  const templates = find(growing, 'StatefulSet').spec.volumeClaimTemplates.map(({ metadata }: any) => metadata.name);
  expect([others, containers]).toEqual([podOf(plain).initContainers ?? [], podOf(plain).containers]);
  expect(sidecar).toMatchObject({
    name: 'grow-volumes',
    restartPolicy: 'Always',
    securityContext: { runAsNonRoot: true },
  });
  for (const name of templates) {
    expect(sidecar.volumeMounts).toContainEqual({ name, mountPath: `/volumes/${name}`, readOnly: true });
    expect(limitsOf(growing)[`${name}.maxStorage`]).toBe('1Ti');
  }
  expect(find(growing, 'RoleBinding', 'db-growth').subjects).toEqual([
    { kind: 'ServiceAccount', name: serviceAccountName },
  ]);
  const added = idsOf(growing).filter((id) => !idsOf(plain).includes(id) && id !== 'ServiceAccount db');
  expect(added.filter((id) => id !== 'ConfigMap db-scripts').sort()).toEqual([
    'ConfigMap db-growth',
    'Role db-growth',
    'RoleBinding db-growth',
  ]);
});

test('the pods may change only their own PVCs', () => {
  const resources = { apiGroups: [''], resources: ['persistentvolumeclaims'] };
  expect(rulesOf(workload(LIMIT, 'replicas: 2, ordinalsStart: 5'))).toEqual([
    { ...resources, resourceNames: ['data-db-5', 'data-db-6'], verbs: ['get', 'patch'] },
    { ...resources, verbs: ['list'] },
  ]);
  // RBAC reads an empty list as all names.
  expect(rulesOf(workload(LIMIT, 'replicas: 0'))[0].resourceNames).toEqual(['data-db-0']);
  expect(rulesOf(database([LIMIT, 'replicas: 1', "claim: Claim.existing('old')"]))).toEqual([
    { ...resources, resourceNames: ['old'], verbs: ['get', 'patch'] },
  ]);
});

test.each([
  ['maxStorage: Size.gibibytes(400)'],
  [`${LIMIT}, replicas: 5`],
  [`${LIMIT}, storage: Size.gibibytes(50), initialStorage: Size.gibibytes(10)`],
])('%s replaces no pod', (props) => {
  const templateOf = (objects: any[]) => find(objects, 'StatefulSet').spec.template;
  expect(templateOf(database([props]))).toEqual(templateOf(database([LIMIT])));
});

test.each([(props: string) => database([props]), workload])(
  'with initialStorage, no PVC is in the chart',
  (program) => {
    const objects = program(`${LIMIT}, storage: Size.gibibytes(50), initialStorage: Size.gibibytes(10)`);
    expect(idsOf(objects).filter((id) => id.startsWith('PersistentVolumeClaim'))).toEqual([]);
    expect(limitsOf(objects)).toEqual({ 'data.storage': '50Gi', 'data.maxStorage': '200Gi' });
    expect(find(objects, 'StatefulSet').spec.volumeClaimTemplates[0].spec.resources.requests.storage).toBe('10Gi');
  },
);

test('a patch of an init container keeps its target', () => {
  const patch = "ApiObject.of(db).addJsonPatch(JsonPatch.add('/spec/template/spec/initContainers/0/workingDir', '/x'))";
  const [sidecar, first] = podOf(database([LIMIT], patch)).initContainers;
  expect([sidecar.workingDir, first.workingDir]).toEqual([undefined, '/x']);
});

test('with defaultDeny, servers that need no API server otherwise may reach it', () => {
  const portsOf = (...props: string[]) =>
    JSON.stringify(
      find(
        database(["engine: Engine.mongodb({ version: '8.0' })", 'defaultDeny: true', ...props]),
        'NetworkPolicy',
        'db-egress-servers',
      ),
    );
  expect([portsOf(), portsOf(LIMIT)].map((policy) => policy.includes('6443'))).toEqual([false, true]);
});

test('a slot may keep a third of the size that the PVC can reach', () => {
  const limitOf = (...props: string[]) => /max_slot_wal_keep_size = (\d+)MB/.exec(JSON.stringify(database(props)))![1];
  const grown = 'storage: Size.gibibytes(30), initialStorage: Size.gibibytes(10)';
  expect([limitOf(), limitOf(grown), limitOf('maxStorage: Size.gibibytes(300)')]).toEqual(['3413', '10240', '102400']);
});

const OWN_CLAIM = "new PersistentVolumeClaim(chart, 'old', { metadata: { name: 'old' }, storage: Size.gibibytes(10) })";

test.each<[string, () => unknown]>([
  ['maxStorage is 10Gi, and storage 10Gi', () => database(['maxStorage: Size.gibibytes(10)'])],
  ['maxStorage is 1Gi, and storage 10Gi', () => workload('maxStorage: Size.gibibytes(1)')],
  ['maxStorage is "200Gi": it has to be a Size', () => database(["maxStorage: '200Gi'"])],
  [
    'the servers have no PVC',
    () => database([LIMIT, "engine: Engine.valkey({ version: '9.1' })", 'claim: Claim.none()']),
  ],
  ['has no replicas', () => workload(LIMIT, '')],
  ['is a block device', () => workload(`${LIMIT}, volumeMode: PersistentVolumeMode.BLOCK`)],
  ['needs Kubernetes 1.29', () => database([LIMIT, "kubernetes: KubernetesVersion.of('1.28')"])],
  ["writes the PVC 'old'", () => database([LIMIT, 'replicas: 1', "claim: Claim.existing('old')"], OWN_CLAIM)],
])('refuses with "%s"', (message, program) => expect(program).toThrow(message));

test.each([
  'maxStorage: Size.gibibytes(Infinity)',
  'maxStorage: Size.gibibytes(NaN)',
  'storage: Size.gibibytes(Infinity)',
])('the advice for %s is a size that works', (property) => {
  const ADVICE = 'Size.gibibytes(200)';
  expect(() => workload(property)).toThrow(`Write a finite size, such as ${ADVICE}`);
  expect(() => workload(property.replace(/Size.*/, ADVICE))).not.toThrow();
});
