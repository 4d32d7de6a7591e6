/** Goal: the appliers that `plan` finds in a repository reach the rules, with their ancestors. */
import { claim } from './trials';
import { type Manifest, kustomization, merged, yamlOf } from './versions';
import { CORE } from '../../src/cli/core';
import { runCli } from '../cli/fake';
import { git, inScratchRepository, write } from '../cli/scratch-repository';

inScratchRepository();

const pointer = (name: string, path: string, spec: Manifest = {}): string =>
  yamlOf([merged(kustomization(name, 'flux-system'), { spec: { path, sourceRef: { name: 'flux-system' }, ...spec } })]);

/** Renames the Kustomization whose child has a claim. */
function renameParent(spec?: Manifest): ReturnType<typeof runCli> {
  write({
    'clusters/main/apps.yaml': pointer('apps', './apps', spec),
    'apps/shop.yaml': pointer('shop', './shop'),
    'shop/claim.yaml': yamlOf([claim()]),
  });
  git('add', '.');
  git('commit', '-q', '-m', 'first');
  write({ 'clusters/main/apps.yaml': pointer('applications', './apps', spec) });
  return runCli(['plan', 'HEAD'], CORE);
}

test('a renamed Kustomization takes the claim of its unchanged child along', () => {
  expect(renameParent()).toMatchObject({
    exitCode: 1,
    out: expect.stringContaining('DATA LOSS PersistentVolumeClaim data'),
  });
});

test('it does not if it orphans its objects', () => {
  expect(renameParent({ deletionPolicy: 'Orphan' })).toMatchObject({
    exitCode: 0,
    out: expect.not.stringContaining('DATA LOSS'),
  });
});
