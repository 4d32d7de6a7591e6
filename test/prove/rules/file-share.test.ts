import { one, other, saidBy } from './server';

const said = saidBy('hygiene/file-share');
const DATA = '{name: data, mountPath: /var/lib/postgresql/data}';
const ofClass = (name: string, ...objects: string[]) => ({
  mounts: DATA,
  claim: `accessModes: [ReadWriteOnce], storageClassName: ${name}, resources: {requests: {storage: 1Gi}}`,
  objects,
});
const by = (provisioner: string, more = '') =>
  ofClass('fast', other('storage.k8s.io/v1 StorageClass', 'fast', `provisioner: ${provisioner}, ${more}`));
const volume = (source: string) =>
  ofClass('manual', other('PersistentVolume', 'one', `spec: {storageClassName: manual, ${source}}`));
const NFS = 'nfs: {server: filer, path: /db}';

it.each([
  ['class fast, efs.csi.aws.com', by('efs.csi.aws.com')],
  ['class fast, file.csi.azure.com', by('file.csi.azure.com')],
  ['class azurefile-csi', ofClass('azurefile-csi')],
  ['PersistentVolume one', volume(NFS)],
  ['volume share', { mounts: DATA.replace('name: data', 'name: share'), pod: `volumes: [{name: share, ${NFS}}]` }],
])('reports %s', (words, parts) =>
  expect(said('postgres:17', parts)).toEqual(one('warning', `network file system (${words})`)),
);

it.each([
  ['a disk', by('ebs.csi.aws.com')],
  ['CephFS', by('rook-ceph.cephfs.csi.ceph.com')],
  ['a share whose files belong to the user', by('efs.csi.aws.com', 'parameters: {uid: "999"}')],
  ['a name that only contains such letters', ofClass('profiles')],
  ['a local volume', volume('local: {path: /mnt}')],
  [
    'backups on a share',
    { mounts: `${DATA}, {name: share, mountPath: /backups}`, pod: `volumes: [{name: share, ${NFS}}]` },
  ],
])('accepts %s', (_, parts) => expect(said('postgres:17', parts)).toEqual([]));

it('judges only servers that are known to suffer', () => {
  expect(said('mongo:8.0', { ...by('file.csi.azure.com'), mounts: '{name: data, mountPath: /data/db}' })).toHaveLength(
    1,
  );
  expect(said('registry.example/app:1', by('file.csi.azure.com'))).toEqual([]);
});
