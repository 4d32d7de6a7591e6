/** Goal: a fault that the old version has too fails no plan, and is shown if the change meets it. */
import { changed, CLAIM, DEPLOYMENT, planOf, SET } from './manifests';
import { affectedBy } from '../../src/plan/report';

/** The headline and the rule of each consequence. */
function results(before: string, after: string): string[] {
  const plan = planOf(before, after, { kubernetes: '1.33' });
  return affectedBy(plan).flatMap(({ consequences }) =>
    consequences.map(({ headline, rule }) => `${headline} ${rule}`),
  );
}

const bumped = (text: string): string => text.replace(':1.0', ':1.0.1').replace('2.4.0', '2.4.1');

describe('pods that the API server rejects', () => {
  const readingFrom = (secret: string): string =>
    changed(SET, 'value: fast', `valueFrom: { secretKeyRef: { name: "${secret}", key: mode } }`);

  test.each(['{{ .Values.secret }}', '__SECRET__'])('roll if both versions have the placeholder %s', (name) => {
    expect(results(readingFrom(name), bumped(readingFrom(name)))).toEqual(['ROLLS rollout']);
  });

  test('get a warning if both versions have the mistake', () => {
    const set = readingFrom('My secret');
    expect(results(set, bumped(set))).toEqual(['WARNING stuck', 'ROLLS rollout']);
  });

  test('fail if the change brings a mistake, also beside a placeholder', () => {
    expect(results(SET, readingFrom('My secret'))).toContain('STUCK stuck');
    const set = readingFrom('__SECRET__');
    expect(results(set, changed(set, '{ name: data, mountPath', '{ name: date, mountPath'))).toContain('STUCK stuck');
  });
});

describe.each([
  ['StatefulSet', SET.replace(/env:\n.*\n.*resources.*/, 'env: []')],
  ['Deployment', `${CLAIM}---\n${DEPLOYMENT}`],
])('a %s', (_, workload) => {
  const withVariables = (text: string): string => changed(workload, 'env: []', text);
  const reading = (key: string): string => `apiVersion: bitnami.com/v1alpha1
kind: SealedSecret
metadata: { name: login }
spec: { encryptedData: { password: x } }
---
${withVariables(`env: [{ name: A, valueFrom: { secretKeyRef: { name: login, key: ${key} } } }]`)}`;
  const requesting = (memory: string): string => `apiVersion: v1
kind: LimitRange
metadata: { name: floor }
spec: { limits: [{ type: Container, min: { memory: 64Mi } }] }
---
${withVariables(`resources: { requests: { memory: ${memory} } }`)}`;

  test.each([
    ['names another missing key', reading('pass'), reading('pasword')],
    ['stays below a LimitRange', requesting('16Mi'), requesting('32Mi')],
  ])('that %s gets a warning', (_title, before, after) => {
    expect(results(before, after)).toEqual(['WARNING start', 'ROLLS rollout']);
  });

  test('that only gets a new image gets none', () => {
    expect(results(reading('pass'), bumped(reading('pass')))).toEqual(['ROLLS rollout']);
  });
});
