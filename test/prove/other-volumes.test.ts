/** Goal: a PersistentVolume for something else changes no answer about a PVC that names no class. */
import { shop } from './rules/database';
import { prove } from '../../src/prove';
import { planText } from '../../src/report/plan/text';
import { CLAIM, DEPLOYMENT, planOf, read } from '../plan/manifests';

const DATABASE = shop({ props: { replicas: 1 } });

const share = (modes: string, size = '1Ti', more = ''): string => `---
apiVersion: v1
kind: PersistentVolume
metadata: {name: videos}
spec: {accessModes: [${modes}], capacity: {storage: ${size}}, nfs: {server: nas, path: /videos}, ${more}}
`;

const claim = (more: string): string => `---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: videos, namespace: media}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Ti}}, ${more}}
`;

function answer(text: string) {
  const guarantees = ['storage/binds', 'hygiene/file-share'];
  const { exitCode, sets } = prove({ ...read(text), files: 1 }, { guarantees });
  return { exitCode, rules: sets[0].diagnostics.map(({ rule }) => rule) };
}

test.each([
  ['is read-only', share('ReadOnlyMany')],
  ['is too small', share('ReadWriteOnce', '1Gi')],
  ['names another PVC', share('ReadWriteOnce', '1Ti', 'claimRef: {namespace: media, name: videos}')],
  ['another PVC names', share('ReadWriteOnce') + claim("storageClassName: '', volumeName: videos")],
  ['another PVC asks for', share('ReadWriteOnce') + claim("storageClassName: ''")],
])('a volume that %s', (_, others) => {
  expect(answer(DATABASE + others)).toEqual({ exitCode: 0, rules: [] });
  const plan = planOf(others, `${CLAIM}---\n${DEPLOYMENT}${DATABASE}${others}`);
  expect(planText(plan)).not.toMatch(/WARNING|STUCK|videos/);
});

test('a free volume that fits is taken for that of the PVC', () =>
  expect(answer(DATABASE + share('ReadWriteOnce')).rules).toEqual(['hygiene/file-share']));

test('a PVC that refuses every class needs a volume that fits', () => {
  const withoutClass = shop({ props: { replicas: 1, storageClassName: '' } });
  expect(answer(withoutClass + share('ReadOnlyMany')).exitCode).toBe(1);
});
