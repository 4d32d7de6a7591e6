import { SOUND, changed, findings, manifestsIn } from './sound';
import { clusterOf } from '../../../src/environment';
import { kubernetesOf } from '../../../src/environment/kubernetes';
import { readClusterProfile } from '../../../src/environment/profile';
import { storageClass as theRule } from '../../../src/prove/rules/storage-class';
import { subjectOf } from '../../../src/subject';

const rule = 'hygiene/storage-class';
const storageClass = (name: string) =>
  `---\napiVersion: storage.k8s.io/v1\nkind: StorageClass\nmetadata: {name: ${name}}\nprovisioner: example.com/disk\n`;
const named = changed(['{accessModes: [ReadWriteOnce]', '{storageClassName: fast, accessModes: [ReadWriteOnce]']);

describe(rule, () => {
  it('asks for a missing storage class if the files have others', () => {
    expect(findings(named + storageClass('slow'))).toEqual([
      `${rule} question 30:12 StorageClass fast, which the PVCs data of StatefulSet db name, is not among the files given, and slow is`,
    ]);
    expect(findings(named + storageClass('slow') + storageClass('cheap'))[0]).toMatch(/and slow, cheap are$/);
  });

  it.each([
    ['a class that is given', named + storageClass('slow') + storageClass('fast')],
    ['a missing class if the files have none', named],
    ['the default class', SOUND + storageClass('slow')],
    [
      'the class of a volume among the files',
      `${named}${storageClass('slow')}---\napiVersion: v1\nkind: PersistentVolume\nmetadata: {name: disk}\nspec: {storageClassName: fast}\n`,
    ],
  ])('accepts %s', (_, text) => {
    expect(findings(text)).toEqual([]);
  });

  it('leaves the check to storage/binds if a profile describes the storage classes', () => {
    const manifests = manifestsIn(named + storageClass('slow'));
    const findingsWith = (profile: string) => {
      const read = readClusterProfile({ path: 'cluster.yaml', bytes: Buffer.from(profile) });
      if (!('profile' in read)) throw new Error(JSON.stringify(read));
      return theRule.check(
        subjectOf(manifests.statefulSets[0], kubernetesOf({}), manifests, clusterOf(read.profile, manifests)),
        manifests,
      );
    };
    expect(findingsWith('storageClasses: [{name: fast}]')).toEqual([]);
    expect(findingsWith('storageClasses: []')).toEqual([]);
    expect(findingsWith('nodes: [{name: a}]')).toHaveLength(1);
  });
});
