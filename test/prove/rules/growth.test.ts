/** Goal: `prove` says before the merge when PVCs with `maxStorage` will not grow. */
import { parse } from 'yaml';
import { prove } from '../../../src/prove';
import { claim } from '../../diagnose/live';
import { synthesized } from '../../docs/program';
import { database, find, LIMIT, PRODUCTION, workload } from '../../growth/program';
import { textOf } from '../../guards/program';
import { read } from '../manifests';

const diagnosticsOf = (objects: any[], guarantees = ['hygiene/growth']) =>
  prove(read(textOf(objects)), { guarantees }).sets.flatMap(({ diagnostics }) => diagnostics);
const findingsOf = (objects: any[], guarantees?: string[]): string[] =>
  diagnosticsOf(objects, guarantees).map(({ severity, message }) => `${severity}: ${message}`);
const storageClass = (provisioner: string, allowVolumeExpansion: boolean) => ({
  apiVersion: 'storage.k8s.io/v1',
  kind: 'StorageClass',
  metadata: { name: 'disks', annotations: { 'storageclass.kubernetes.io/is-default-class': 'true' } },
  provisioner,
  allowVolumeExpansion,
});
const metadata = { name: 'team', namespace: 'shop' };
const quota = (hard: object) => ({ apiVersion: 'v1', kind: 'ResourceQuota', metadata, spec: { hard } });
const DISKS = storageClass('ebs.csi.aws.com', true);

test.each<[string, object[], RegExp?]>([
  ['no class', []],
  ['a class that expands', [DISKS]],
  ['a class that does not allow it', [storageClass('ebs.csi.aws.com', false)], /^error: .*disks cannot expand/],
  ['a driver that cannot', [storageClass('rancher.io/local-path', true)], /^error: .*disks cannot expand/],
  ['folders of an NFS server', [storageClass('nfs.csi.k8s.io', true)], /^error: .*disks gives each PVC a folder/],
  [
    'such folders without expansion',
    [storageClass('nfs.csi.k8s.io', false)],
    /^error: .*disks gives each PVC a folder/,
  ],
  ['shares with a size of their own', [storageClass('filestore.csi.storage.gke.io', true)]],
  ['a quota for all', [quota({ 'requests.storage': '400Gi' })]],
  ['a smaller quota', [quota({ 'requests.storage': '399Gi' })], /^warning: .*can ask for 400Gi/],
  [
    'a quota of the class',
    [DISKS, quota({ 'disks.storageclass.storage.k8s.io/requests.storage': '99Gi' })],
    /^warning/,
  ],
  ['a quota of another class', [DISKS, quota({ 'fast.storageclass.storage.k8s.io/requests.storage': '1Gi' })]],
  ['one of the PVCs', [{ ...claim(1), status: undefined }], /^error: the PVC data-db-1 grows by itself/],
])('with %s', (_, others, finding = /^$/) =>
  expect(findingsOf([...workload(LIMIT), ...others]).join('\n')).toMatch(finding),
);

test.each<[string, (set: any) => unknown, string]>([
  ['a prefix', (set) => (set.metadata.name = 'prod-db'), 'grow the PVC data-prod-db-0'],
  ['more replicas', (set) => (set.spec.replicas = 3), 'grow the PVC data-db-2'],
  ['another ServiceAccount', (set) => (set.spec.template.spec.serviceAccountName = 'x'), 'ServiceAccount x'],
])('after a patch with %s', (_, patch, words) => {
  const objects = workload(LIMIT);
  patch(find(objects, 'StatefulSet'));
  expect(findingsOf(objects)).toEqual([expect.stringContaining(words)]);
});

describe('a quota counts the other PVCs of the namespace', () => {
  const other = (limit: string): any[] => JSON.parse(JSON.stringify(workload(limit)).replace(/\bdb\b/g, 'queue'));
  const notes = { ...claim(0), metadata: { name: 'notes', namespace: 'shop' }, status: undefined };

  // Each StatefulSet has two PVCs of 10Gi, and a limit of 200Gi.
  test.each<[string, any[], number]>([
    ['that grow', other(LIMIT), 800],
    ['that keep their size', other(''), 420],
    ['that the files write', [notes], 410],
  ])('%s', (_, others, sum) => {
    const under = (size: number) => [...workload(LIMIT), ...others, quota({ 'requests.storage': `${size}Gi` })];
    expect(diagnosticsOf(under(sum - 1))[0]).toMatchObject({
      severity: 'warning',
      advice: expect.stringContaining(`raise requests.storage to ${sum}Gi`),
    });
    expect(findingsOf(under(sum))).toEqual([]);
  });

  test('but not if it is about a class that this StatefulSet does not use', () => {
    const others = other('');
    find(others, 'StatefulSet', 'queue').spec.volumeClaimTemplates[0].spec.storageClassName = 'fast';
    const small = quota({ 'fast.storageclass.storage.k8s.io/requests.storage': '1Gi' });
    expect(findingsOf([...workload(LIMIT), ...others, small])).toEqual([]);
  });
});

type Patch = (objects: any[]) => unknown;
const limitOf =
  (size: string, key = 'data.maxStorage'): Patch =>
  (objects) =>
    (find(objects, 'ConfigMap', 'db-growth').data[key] = size);
const templateOf =
  (size: string): Patch =>
  (objects) =>
    (find(objects, 'StatefulSet').spec.volumeClaimTemplates[0].spec.resources.requests.storage = size);
const ruleOf =
  (index: number, fields: object): Patch =>
  (objects) =>
    Object.assign(find(objects, 'Role', 'db-growth').rules[index], fields);
const ALL = { apiGroups: ['*'], resources: ['*'], verbs: ['*'] };

test.each<[string, Patch, RegExp, Patch]>([
  ['a limit below the size', limitOf('5Gi'), /have 10Gi, and their limit is 5Gi/, limitOf('11Gi')],
  ['a limit at the size', limitOf('10240Mi'), /have 10Gi, and their limit is 10240Mi/, limitOf('11Gi')],
  ['a limit in bytes', limitOf('500'), /their limit is 500$/, limitOf('500G')],
  ['a limit that is no size', limitOf('200 gigs'), /"200 gigs", which is no size/, limitOf('200Gi')],
  ['an empty limit', limitOf(''), /"", which is no size/, limitOf('200Gi')],
  ['a limit with a sign', limitOf('+200Gi'), /which is no size/, limitOf('200Gi')],
  ['a larger template', templateOf('500Gi'), /have 500Gi, and their limit is 200Gi/, limitOf('501Gi')],
  ['a larger least size', limitOf('300Gi', 'data.storage'), /have 300Gi, and their limit/, limitOf('301Gi')],
  ['no get', ruleOf(0, { verbs: ['patch'] }), /get the PVC data-db-0/, ruleOf(0, { verbs: ['patch', 'get'] })],
  ['no patch', ruleOf(0, { verbs: ['get'] }), /patch the PVC data-db-0/, ruleOf(0, ALL)],
  ['no list', ruleOf(1, { verbs: ['watch'] }), /list the PVCs/, ruleOf(1, { verbs: ['list'] })],
  ['a list of names', ruleOf(1, { resourceNames: ['data-db-0'] }), /list the PVCs/, ruleOf(1, { resourceNames: [] })],
  ['another API group', ruleOf(0, { apiGroups: ['apps'] }), /grow the PVC data-db-0/, ruleOf(0, { apiGroups: [''] })],
])('a patch that leaves %s fails until it is corrected', (_, patch, finding, remedy) => {
  const objects = workload(LIMIT);
  patch(objects);
  expect(diagnosticsOf(objects)).toMatchObject([{ severity: 'error', message: expect.stringMatching(finding) }]);
  remedy(objects);
  expect(findingsOf(objects)).toEqual([]);
});

describe('the way to the API server', () => {
  const RULES = ['hygiene/growth', 'hygiene/database-traffic'];
  const policy = (name: string, spec: object) => ({
    apiVersion: 'networking.k8s.io/v1',
    kind: 'NetworkPolicy',
    metadata: { name, namespace: 'shop' },
    spec: { podSelector: {}, policyTypes: ['Egress'], ...spec },
  });

  test.each<[string, () => any[]]>([
    ['isolate', () => workload(LIMIT, 'replicas: 2, isolate: true')],
    ['a default deny', () => [...workload(LIMIT), policy('deny', {})]],
    [
      'a policy for the neighbours',
      () => [...workload(LIMIT), policy('near', { egress: [{ to: [{ podSelector: {} }] }] })],
    ],
  ])('is closed by %s, and the advised policy opens it', (_, objects) => {
    const findings = diagnosticsOf(objects(), RULES);
    expect(findings).toMatchObject([{ severity: 'error', message: expect.stringContaining('reach the API server') }]);
    const advised = parse(/\{.*\}/.exec(findings[0].advice!)![0]);
    expect(findingsOf([...objects(), policy('api-server', advised)], RULES)).toEqual([]);
  });

  test('is not needed without maxStorage, and not closed by a policy for ingress', () => {
    expect(findingsOf([...workload(''), policy('deny', {})], RULES)).toEqual([]);
    expect(findingsOf([...workload(LIMIT), policy('deny', { policyTypes: ['Ingress'] })], RULES)).toEqual([]);
  });

  test('of a database without Patroni is reported once, and defaultDeny opens it', () => {
    const VALKEY = ["engine: Engine.valkey({ version: '8.1' })", 'replicas: 1', LIMIT];
    const near = policy('near', { egress: [{ to: [{ namespaceSelector: {} }] }] });
    const ofServers = (props: string[]) =>
      findingsOf([...database(props), near], RULES).filter((finding) => finding.includes('StatefulSet db'));
    expect(ofServers(VALKEY)).toEqual([expect.stringMatching(/^error: .*cannot reach the API server/)]);
    expect(ofServers([...VALKEY, 'defaultDeny: true'])).toEqual([]);
  });
});

test('before Kubernetes 1.29, the advice names maxStorage', () => {
  const exitAndAdvice = (objects: any[], kubernetes: string) => {
    const { exitCode, sets } = prove(read(textOf(objects)), { guarantees: ['rollout/admitted'], kubernetes });
    return [exitCode, sets[0].cells.find(({ diagnostic }) => diagnostic)?.diagnostic!.advice];
  };
  expect(exitAndAdvice(workload(LIMIT), '1.28')).toEqual([1, expect.stringMatching(/maxStorage.*1\.29/)]);
  expect(exitAndAdvice(workload(LIMIT), '1.29')).toEqual([0, undefined]);
  expect(exitAndAdvice(workload(''), '1.28')).toEqual([0, undefined]);
});

test('the sidecar brings no other finding, and takes no tick', () => {
  const [plain, growing] = [PRODUCTION.replace(`${LIMIT},`, ''), PRODUCTION].map((program) => {
    const { exitCode, sets } = prove(read(textOf(synthesized(program))));
    const [{ diagnostics, summary }] = sets;
    return { exitCode, findings: diagnostics.map(({ message }) => message), statements: summary!.statements };
  });
  expect(PRODUCTION).toContain(LIMIT);
  expect(growing).toEqual({ ...plain, exitCode: 0 });
});
