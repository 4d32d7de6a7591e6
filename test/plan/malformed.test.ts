/** Goal: a malformed field of either version is named, and the last line promises nothing. */
import { planText } from '../../src/report/plan/text';
import { changed, CLAIM, DEPLOYMENT, planOf, SET } from './manifests';

const SOUND = [CLAIM, DEPLOYMENT, SET].join('---\n');
const answer = (before: string, after: string) => planText(planOf(before, after)).replace(/\s+/g, ' ');

describe.each([
  ['{ claimName: notes }', 'notes', 'persistentVolumeClaim'],
  ['{ claimName: notes }', '[{ claimName: notes }]', 'persistentVolumeClaim'],
  ['{ claimName: notes }', '{ claimName: 7 }', 'claimName'],
  ['{ claimName: notes }', '{ claimname: notes }', 'claimName|claimname'],
  ['[{ name: files, mountPath: /data }]', '{ name: files, mountPath: /data }', 'volumeMounts'],
  ['storage: 5Gi', 'storage: [5Gi]', 'storage|quantities'],
  ['replicas: 3', 'replicas: three', 'replicas'],
])('%s as %s', (sound, malformed, field) => {
  const damaged = changed(SOUND, sound, malformed);

  test.each([
    ['the old version', damaged, SOUND],
    ['the new version', SOUND, damaged],
    ['a removed object', damaged, CLAIM],
  ])('in %s', (_, before, after) => {
    expect(answer(before, after)).toMatch(new RegExp(field));
    expect(answer(before, after)).not.toMatch(/Exit 0:.*nothing/);
  });
});

test('a malformed ConfigMap of the old version is named', () => {
  const map = (data: string) => `apiVersion: v1\nkind: ConfigMap\nmetadata: { name: a }\ndata: ${data}\n`;
  expect(answer(map('[b]'), map('{ b: c }'))).toMatch(/WARNING ConfigMap a.* data: /);
});
