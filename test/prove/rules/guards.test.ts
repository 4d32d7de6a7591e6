import { diagnosticsOf } from './sound';
import { BOTH, guarded, textOf } from '../../guards/program';
import { changed } from '../../plan/manifests';

const GUARDED = textOf(guarded('shop'));
const adviceFor = (text: string, kubernetes: string) =>
  diagnosticsOf(text, { kubernetes }).flatMap(({ rule, advice }) => (rule === 'hygiene/guards' ? advice : []));

test('enforced guards have no finding', () => expect(adviceFor(GUARDED, '1.30')).toEqual([]));

test.each([
  ['upgrade the cluster', GUARDED, '1.29'],
  ['explain guards', textOf(guarded('shop', { guards: { ...BOTH, installedPolicies: true } })), '1.34'],
  ['data-db-*', changed(GUARDED, 'data-db-*', 'data-db-0'), '1.34'],
])('a guard that is not enforced gets the advice "%s"', (advice, text, kubernetes) => {
  expect(adviceFor(text, kubernetes)).toContainEqual(expect.stringContaining(advice));
});
