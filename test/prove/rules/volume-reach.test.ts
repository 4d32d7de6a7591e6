import { one, other, saidBy } from './server';
import { changed, findings } from './sound';

const rule = 'hygiene/volume-reach';
const CLASS: [string, string] = [
  'accessModes: [ReadWriteOnce],',
  'accessModes: [ReadWriteOnce], storageClassName: fast,',
];
const NODES: [string, string] = ['      affinity:\n', '      nodeSelector: {disk: ssd}\n      affinity:\n'];
const made = (provisioner: string, mode = 'WaitForFirstConsumer') =>
  `---\napiVersion: storage.k8s.io/v1\nkind: StorageClass\nmetadata: {name: fast}\nprovisioner: ${provisioner}\nvolumeBindingMode: ${mode}\n`;
const ownFindings = (text: string): string[] => findings(text).filter((finding) => finding.startsWith(rule));

describe(rule, () => {
  it.each(['rancher.io/local-path', 'openebs.io/local', 'topolvm.io'])(
    'reports %s, whose volumes stay on their nodes',
    (provisioner) => {
      expect(ownFindings(changed(CLASS) + made(provisioner))).toEqual([
        expect.stringContaining('the data of StatefulSet db stay on their nodes'),
      ]);
    },
  );

  it('reads the class from the deprecated annotation, too', () => {
    const annotated = changed([
      'metadata: {name: data}',
      'metadata: {name: data, annotations: {volume.beta.kubernetes.io/storage-class: fast}}',
    ]);
    expect(ownFindings(annotated + made('topolvm.io'))).toHaveLength(1);
  });

  it('reports volumes with Immediate binding if the pods cannot use every node', () => {
    expect(ownFindings(changed(CLASS, NODES) + made('ebs.csi.aws.com', 'Immediate'))).toEqual([
      expect.stringContaining('StorageClass fast makes the volumes of StatefulSet db before'),
    ]);
    expect(ownFindings(changed(CLASS) + made('ebs.csi.aws.com', 'Immediate'))).toEqual([]);
    expect(ownFindings(changed(CLASS, NODES) + made('ebs.csi.aws.com'))).toEqual([]);
    expect(ownFindings(changed(CLASS, NODES) + made('nfs.csi.k8s.io', 'Immediate'))).toEqual([]);
  });

  it.each(['driver.longhorn.io', 'rook-ceph.rbd.csi.ceph.com', 'example.com/unknown', 'kubernetes.io/no-provisioner'])(
    'accepts %s',
    (provisioner) => {
      expect(ownFindings(changed(CLASS) + made(provisioner))).toEqual([]);
    },
  );
});

it('reports nodeName with a class that waits for the scheduler, and accepts the advice', () => {
  const said = (pod: string, mode = 'WaitForFirstConsumer') =>
    saidBy('hygiene/volume-reach')('a:1', {
      pod,
      claim: 'storageClassName: lvm, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}',
      objects: [
        other('storage.k8s.io/v1 StorageClass', 'lvm', `provisioner: example.com/lvm, volumeBindingMode: ${mode}`),
      ],
    });
  expect(said('nodeName: a')).toEqual(one('error', 'nodeName passes over it'));
  expect([said('nodeName: a', 'Immediate'), said('nodeSelector: {kubernetes.io/hostname: a}')]).toEqual([[], []]);
});
