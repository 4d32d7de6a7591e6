/** Goal: `prove` says before the merge when PVCs with `maxStorage` will not grow. */
import { prove } from '../../../src/prove';
import { claim } from '../../diagnose/live';
import { synthesized } from '../../docs/program';
import { find, LIMIT, PRODUCTION, workload } from '../../growth/program';
import { textOf } from '../../guards/program';
import { read } from '../manifests';

const findingsOf = (objects: any[]): string[] =>
  prove(read(textOf(objects)), { guarantees: ['hygiene/growth'] })
    .sets.flatMap(({ diagnostics }) => diagnostics)
    .map(({ severity, message }) => `${severity}: ${message}`);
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

test('the sidecar brings no other finding, and takes no tick', () => {
  const [plain, growing] = [PRODUCTION.replace(`${LIMIT},`, ''), PRODUCTION].map((program) => {
    const { exitCode, sets } = prove(read(textOf(synthesized(program))));
    const [{ diagnostics, summary }] = sets;
    return { exitCode, findings: diagnostics.map(({ message }) => message), statements: summary!.statements };
  });
  expect(PRODUCTION).toContain(LIMIT);
  expect(growing).toEqual({ ...plain, exitCode: 0 });
});
