/** Goal: a `local` volume is on one node, unless its node affinity admits every node. */
import { placeOfVolume } from '../../src/environment/volume-place';

test.each([
  [{ key: 'kubernetes.io/hostname', operator: 'In', values: ['a'] }, 'node'],
  [{ key: 'example.com/has-disk', operator: 'Exists' }, 'node'],
  [{ key: 'kubernetes.io/hostname', operator: 'Exists' }, undefined],
])('%j', (requirement, place) => {
  const volume: any = { source: { plugin: 'local' }, nodeSelectorTerms: [{ matchExpressions: [requirement] }] };
  expect(placeOfVolume(volume)).toBe(place);
});
