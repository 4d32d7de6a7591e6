/** Adding `volumeName` to a bound claim. Kubernetes 1.34 accepts only the name of its own volume, client-side and server-side. */
import { planOf } from './manifests';

const USER = `apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      containers: [{ name: web, image: example.com/web:1, volumeMounts: [{ name: data, mountPath: /data }] }]
      volumes: [{ name: data, persistentVolumeClaim: { claimName: data } }]
`;

const claim = (more = ''): string => `---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: data }
spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } }, ${more} }
`;

const volume = (name: string, holder?: string): string => `---
apiVersion: v1
kind: PersistentVolume
metadata: { name: ${name} }
spec:
  accessModes: [ReadWriteOnce]
  capacity: { storage: 1Gi }
  nfs: { server: files.example.com, path: /${name} }
  ${holder === undefined ? '' : `claimRef: { name: ${holder}, namespace: default }`}
`;

const COPIED = 'pvc-0b1c2d3e-0000-4000-8000-000000000000';
const [ACCEPTED, UNKNOWN, REFUSED] = [
  ['configured', undefined, 0],
  ['configured', true, 0],
  ['refused', undefined, 1],
];

test.each([
  ['a volume that is reserved for the PVC', 'disk', volume('disk', 'data'), '', ACCEPTED],
  ['a volume that the manifests lack', 'disk', '', '', UNKNOWN],
  ['a volume that is not reserved', 'disk', volume('disk'), '', UNKNOWN],
  ['a provisioned volume that is copied into the manifests', COPIED, '', volume(COPIED), UNKNOWN],
  ['another volume than the reserved one', 'other', volume('disk', 'data'), '', REFUSED],
  ['the volume of another PVC', 'disk', volume('disk', 'other'), '', REFUSED],
  ['a volume that the change creates', 'disk', '', volume('disk'), REFUSED],
])('the name of %s', (_, name, kept, added, expected) => {
  // The pods roll, so that their data are looked at.
  const written = USER.replace('web:1', 'web:2') + claim(`volumeName: ${name}`) + kept + added;
  const { objects, exitCode } = planOf(USER + claim() + kept, written);
  const { outcome, unchecked, data } = objects.find(({ kind }) => kind === 'PersistentVolumeClaim')!;
  expect([outcome, unchecked, exitCode]).toEqual(expected);
  expect(data).toBe('kept');
});

test('another change of the claim is still refused', () => {
  expect(planOf(claim(), claim('volumeName: disk, volumeMode: Block')).objects).toMatchObject([{ outcome: 'refused' }]);
});
