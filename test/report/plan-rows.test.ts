import { planOfUnits } from '../../src/plan';
import { planText } from '../../src/report/plan/text';
import { SET, changed, read } from '../plan/manifests';

const units = (names: readonly string[], of: (name: string) => readonly [old: string, written: string]): string =>
  planText(
    planOfUnits(
      names.map((name) => {
        const [old, written] = of(name).map((text) => read(text));
        return { name, before: old, after: written };
      }),
    ),
  );

const inNamespace = (name: string, text = SET): string =>
  changed(text, 'metadata: { name: db }', `metadata: { name: db, namespace: ${name} }`);
const rolled = (text: string): string => changed(text, 'server:1.0', 'server:1.1');

test('the same change in several units is shown once, with what differs', () => {
  const text = units(['dev', 'prod', 'staging'], (name) => {
    const old = changed(inNamespace(name), 'replicas: 3', `replicas: ${name === 'dev' ? 1 : 3}`);
    return [old, rolled(old)];
  });
  expect(text).toMatch(/^ROLLS     prod\/db \(prod\)  image server:1\.0 -> 1\.1\n/);
  expect(text).toContain('  also in   staging\n  also in   dev: restarts db-0; nothing serves while db-0 restarts\n');
  expect(text).toContain('Plan: 3 rolling.');
});

test('other changes, and equal changes of two sets in one unit, have rows of their own', () => {
  const twice = (text: string): string => `${text}---\n${text.replaceAll('db', 'queue')}`;
  expect(units(['prod'], () => [twice(SET), twice(SET).replaceAll('server:1.0', 'server:1.1')])).not.toContain(
    'also in',
  );
  const other = (name: string): string => changed(SET, 'server:1.0', name === 'dev' ? 'server:2.0' : 'server:1.1');
  expect(units(['dev', 'prod'], (name) => [SET, other(name)])).not.toContain('also in');
});

test('steps that differ are not left out', () => {
  const text = units(['dev', 'prod'], (name) => {
    const old = changed(inNamespace(name), 'replicas: 3', `replicas: ${name === 'dev' ? 1 : 3}`);
    return [old, changed(old, '10Gi', '20Gi')];
  });
  expect(text.match(/^REJECTED/gm)).toHaveLength(2);
});

test('changes of other kinds are counted as not checked, and alone they do not sound like a proof', () => {
  const certificate = (days: number): string =>
    `apiVersion: cert-manager.io/v1\nkind: Certificate\nmetadata: { name: tls }\nspec: { duration: ${days} }\n`;
  const text = units([''], () => [`${SET}---\n${certificate(1)}`, `${SET}---\n${certificate(2)}`]);
  expect(text).toBe(
    'Not checked: Certificate tls. The effects of such a change are not known.\nExit 0: the effects of what is not checked are not known.\n',
  );
});
