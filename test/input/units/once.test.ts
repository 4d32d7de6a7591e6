import { kustomization, set } from './files';
import { read } from './read';
import { readManifests } from '../../../src/manifest/read';

jest.mock('../../../src/manifest/read', () => {
  const actual = jest.requireActual('../../../src/manifest/read');
  return { ...actual, readManifests: jest.fn(actual.readManifests) };
});

/** The number of times that all files were parsed, and the number of sets in the first unit. */
function parsed(files: { readonly [path: string]: string }): [times: number, sets: number] {
  jest.mocked(readManifests).mockClear();
  const { units } = read(files);
  return [
    jest.mocked(readManifests).mock.calls.filter(([each]) => each.length > 1).length,
    units[0].manifests.statefulSets.length,
  ];
}

test('files that are one unit are parsed once', () => {
  expect(parsed({ 'a.yaml': set('a'), 'b/b.yaml': set('b') })).toEqual([1, 2]);
  expect(parsed({ 'a.yaml': set('a'), 'b/b.yaml': set('b'), 'c/kustomization.yaml': kustomization() })).toEqual([1, 2]);
});

test('they are parsed again after variables were filled in', () => {
  expect(parsed({ 'a.yaml': set('a'), 'b/b.yaml': set('b', '${REPLICAS:=5}') })).toEqual([2, 2]);
});
