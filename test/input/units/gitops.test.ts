/** Folders as Flux and Argo CD apply them. test/input/renderers.suite.ts builds such copies with kustomize and helm. */
import { kustomization, object, set } from './files';
import { copies, read, rendered, setsIn } from './read';
import { glob } from '../../../src/input/units/glob';

const flux = (spec: string, name = 'x'): string =>
  `${object('Kustomization', name, 'kustomize.toolkit.fluxcd.io/v1')}spec: {${spec}}\n`;
const argo = (source: string): string =>
  `${object('Application', 'x', 'argoproj.io/v1alpha1')}spec: {source: {${source}}}\n`;
const built = (path: string) => JSON.parse(copies[0][path]);

const APP = {
  'db/kustomization.yaml': `namePrefix: own-\nimages: [{name: a, newTag: "1"}, {name: b, newTag: "1"}]\n${kustomization('db.yaml')}`,
  'db/db.yaml': set('db'),
};
const outputs = { db: set('db'), apps: set('db') };

describe('Flux (fluxcd/pkg, kustomize/kustomize_generator.go)', () => {
  test('WriteFile: its fields are added to the kustomization of the folder', () => {
    read(
      {
        ...APP,
        'flux.yaml': flux(
          'path: db, targetNamespace: shop, namePrefix: p-, images: [{name: a, newTag: "2"}], patches: [{patch: x}]',
        ),
      },
      { outputs },
    );
    expect(built('db/kustomization.yaml')).toEqual({
      resources: ['db.yaml'],
      namespace: 'shop',
      namePrefix: 'p-',
      images: [
        { name: 'b', newTag: '1' },
        { name: 'a', newTag: '2' },
      ],
      patches: [{ patch: 'x' }],
    });
  });

  test('generateKustomization: a plain folder is applied with the kustomizations in it, and without their other files', () => {
    const units = read(
      {
        'flux.yaml': flux('path: ./apps'),
        'apps/service.yaml': object('Service', 'db'),
        'apps/values.yaml': 'a: 1\n',
        'apps/db/kustomization.yaml': kustomization('db.yaml'),
        'apps/db/db.yaml': set('db'),
        'apps/db/off.yaml': object('Service', 'off'),
      },
      { outputs },
    );
    expect(setsIn(units)).toEqual({ apps: ['db'] });
    expect(built('apps/kustomization.yaml')).toEqual({ resources: ['db', 'service.yaml'] });
  });

  test('SecureBuild: a file may lie outside of the folder that names it', () => {
    read({ 'db/kustomization.yaml': kustomization('../shared/db.yaml'), 'shared/db.yaml': set('db') }, { outputs });
    expect(copies[0][`db/${built('db/kustomization.yaml').resources[0]}`]).toBe(set('db'));
  });

  test('two clusters that patch one folder are two units with names of their own', () => {
    const units = read(
      { ...APP, 'dev.yaml': flux('path: db, namePrefix: a-'), 'prod.yaml': flux('path: db, namePrefix: b-') },
      { outputs },
    );
    expect(Object.keys(setsIn(units))).toEqual(['db + ../dev.yaml:x', 'db + ../prod.yaml:x']);
  });

  test('the root of another source is not the root of this repository', () => {
    expect(setsIn(read({ ...APP, 'flux.yaml': flux('path: ./, sourceRef: {name: podinfo}') }, { outputs }))).toEqual({
      db: ['db'],
    });
  });
});

describe('Argo CD', () => {
  test('util/kustomize/kustomize.go: its fields are set as kustomize edit does', () => {
    read(
      {
        ...APP,
        'argo.yaml': argo(
          'path: db, kustomize: {images: ["a=host:5000/c:2", "b@sha256:1"], replicas: [{name: db, count: "5"}]}',
        ),
      },
      { outputs },
    );
    expect(built('db/kustomization.yaml')).toMatchObject({
      images: [
        { name: 'a', newName: 'host:5000/c', newTag: '2' },
        { name: 'b', digest: 'sha256:1' },
      ],
      replicas: [{ name: 'db', count: 5 }],
    });
  });

  test.each([
    ['', ['a']],
    ['recurse: true', ['a', 'b', 'c']],
    ['recurse: true, exclude: "{old/*,x.yaml}"', ['a', 'b']],
    ['recurse: true, include: "*/b.yaml"', ['b']],
  ])('docs/user-guide/directory.md: the files of a folder with {%s}', (directory, sets) => {
    const files = { 'apps/a.yaml': set('a'), 'apps/more/b.yaml': set('b'), 'apps/old/c.yaml': set('c') };
    const { units } = read({ ...files, 'argo.yaml': argo(`path: apps, directory: {${directory}}`) });
    expect(units.at(-1)!.manifests.statefulSets.map(({ name }) => name)).toEqual(sets);
  });

  const chart = { 'db/Chart.yaml': 'name: db\n', 'db/templates/db.yaml': set('db'), 'db/there.yaml': 'a: 1\n' };

  test('util/helm/cmd.go:cleanSetParameters: commas are escaped, except in a list', () => {
    read({
      ...chart,
      'argo.yaml': argo(
        'path: db, helm: {parameters: [{name: a, value: "{x,y}"}, {name: b, value: "1,2", forceString: true}]}',
      ),
    });
    expect(rendered).toMatchObject([{ set: ['a={x,y}'], setString: ['b=1\\,2'] }]);
  });

  test('ignoreMissingValueFiles skips the files that are not there', () => {
    read({
      ...chart,
      'argo.yaml': argo('path: db, helm: {ignoreMissingValueFiles: true, valueFiles: [gone.yaml, there.yaml]}'),
    });
    expect(rendered).toMatchObject([{ values: ['db/there.yaml'] }]);
  });
});

test.each([
  ['legacy', 'legacy', true],
  ['legacy', 'apps/legacy', false],
  ['**/legacy', 'legacy', true],
  ['**/legacy', 'a/b/legacy', true],
  ['**/legacy', 'a/xlegacy', false],
  ['apps/*.yaml', 'apps/a.yaml', true],
  ['apps/*.yaml', 'apps/b/a.yaml', false],
  ['apps/**', 'apps/b/a.yaml', true],
  ['{a,b}/?', 'b/c', true],
  ['a.b', 'axb', false],
  [`${'*a'.repeat(40)}b`, 'a'.repeat(200), false],
])('the pattern %s and the path %s: %s', (pattern, path, matches) => {
  expect(glob(pattern)(path)).toBe(matches);
});
