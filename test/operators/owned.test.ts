import { cluster, resource } from './resources';
import { ownedBy } from '../../src/plan/rules/operators/owned';
import { planOf, read } from '../plan/manifests';

const RETAINING = resource('storage.k8s.io/v1', 'StorageClass', { name: 'safe' }, {}).replace(
  '"spec":{}',
  '"provisioner":"example.com/disk","reclaimPolicy":"Retain"',
);

function owned(text: string) {
  const { others, storageClasses } = read(text).manifests;
  return ownedBy(others[0], storageClasses);
}

test('a Cluster owns the claims of its data, WAL and tablespaces', () => {
  const tablespaces = [{ name: 'Old_Rows', storage: { size: '1Gi' } }];
  expect(owned(cluster({ instances: 1, walStorage: { size: '1Gi' }, tablespaces }))).toEqual({
    lost: ['db-1', 'db-1-wal', 'db-1-tbs-old-rows'],
    released: [],
    kept: [],
    loss: 'its PVCs (such as db-1, db-1-wal, db-1-tbs-old-rows) are deleted with their data',
  });
});

test('no data are lost if the class retains the volumes', () => {
  expect(owned(cluster({ instances: 2, storage: { size: '1Gi', storageClass: 'safe' } }) + RETAINING)).toEqual({
    lost: [],
    released: ['db-1', 'db-2'],
    kept: [],
  });
});

test('nothing is known of a Cluster of another group', () => {
  expect(owned(cluster().replace('postgresql.cnpg.io', 'cluster.example.com'))).toBeUndefined();
});

test('the refusal of a webhook is the outcome of the object', () => {
  expect(planOf(cluster(), cluster({ storage: { size: '10Gi' } }))).toMatchObject({
    accepted: false,
    exitCode: 1,
    objects: [{ outcome: 'refused', errors: [{ field: 'spec.storage.size', reason: 'FieldValueInvalid' }] }],
  });
});
