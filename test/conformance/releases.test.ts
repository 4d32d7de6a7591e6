import { mkdirSync, writeFileSync } from 'fs';
import { join } from 'path';
import { knownVersions } from '../../conformance/live-modules';
import { differingFiles, newReleases } from '../../conformance/releases';
import { CANDIDATES, KNOWN_VERSIONS } from '../../src/kubernetes/version';
import { temporaryFolder } from '../cli/fake';

const folder = temporaryFolder();

test.each([
  ['v1.13.0 v1.36.2 v1.36.8 v1.38.0-beta.0 v1.38.0-rc.0 v1.39.0-alpha.1', []],
  ['v1.36.10 v1.36.9', [{ version: '1.36.10', known: '1.36.8' }]],
  ['v1.38.0-rc.1', [{ version: '1.38.0-rc.1', known: '1.38.0-rc.0' }]],
  ['v1.38.0 v1.38.0-rc.1', [{ version: '1.38.0', known: '1.38.0-rc.0' }]],
  ['v1.39.1', [{ version: '1.39.1', known: '1.38.0-rc.0' }]],
])('the new releases among %s', (published, expected) => {
  expect(newReleases(['1.36.3', '1.36.8', '1.37.3', '1.38.0-rc.0'], published.split(' '))).toEqual(expected);
});

test('the last known patch of each version has a recorder', () => {
  const last = KNOWN_VERSIONS.map((range) => range.split(' ').at(-1)!);
  expect(knownVersions()).toEqual(expect.arrayContaining(last.map((each) => CANDIDATES.get(each) ?? each)));
});

test('changed, added and removed sources of the controller differ, and its tests do not count', () => {
  const CONTROLLER = 'pkg/controller/statefulset';
  const [before, after] = ['old', 'new'].map((version) => {
    const root = join(folder(), version);
    mkdirSync(join(root, CONTROLLER), { recursive: true });
    writeFileSync(join(root, CONTROLLER, 'same.go'), '');
    for (const name of ['changed.go', 'changed_test.go', `${version}.go`])
      writeFileSync(join(root, CONTROLLER, name), version);
    return root;
  });
  expect(differingFiles(before, after)).toEqual(['changed', 'new', 'old'].map((name) => `${CONTROLLER}/${name}.go`));
});
