import { kustomization, object, set } from './files';
import { read, rendered, setsIn } from './read';
import { chosenIn } from '../../../src/input/units/chosen';

type Files = Parameters<typeof read>[0];

const files = {
  'base/kustomization.yaml': kustomization('db.yaml'),
  'base/db.yaml': set('db'),
  'prod/kustomization.yaml': 'resources: [../base]\npatches: [{path: patch.yaml}]\n',
  'prod/patch.yaml': set('db', 5),
  'plain/cache.yaml': set('cache'),
  'plain/web/web.yaml': set('web'),
  'db/Chart.yaml': 'name: db\n',
  'db/templates/db.yaml': set('{{ .Release.Name }}'),
  'db/prod.yaml': 'replicas: 5\n',
};
const outputs = { base: set('db'), prod: set('db', 5), db: set('release-name') };

const choosing = (written: readonly string[], more: Files = {}) =>
  read({ ...files, ...more }, { outputs, chosen: written.map(chosenIn) });

const FOUND = { plain: ['cache', 'web'], prod: ['db'], db: ['release-name'] };

test('without --unit, units are found', () => {
  expect(setsIn(choosing([]))).toEqual(FOUND);
});

describe('a chosen folder is a unit, and the others are found as before', () => {
  test.each([
    ['a kustomization that another uses', 'base', { ...FOUND, base: ['db'] }],
    ['a folder within plain manifests', './plain/web/', { ...FOUND, 'plain': ['cache'], 'plain/web': ['web'] }],
    ['a chart that is found anyway', 'db', FOUND],
  ])('%s', (_name, folder, expected) => {
    expect(setsIn(choosing([folder]))).toEqual(expected);
  });

  test('a chart that is part of another', () => {
    const sub = { 'db/charts/sub/Chart.yaml': 'name: sub\n', 'db/charts/sub/templates/a.yaml': set('{{ .a }}') };
    choosing(['db/charts/sub'], sub);
    expect(rendered.map(({ folder }) => folder).sort()).toEqual(['db', 'db/charts/sub', 'prod']);
  });

  test('plain folders inside each other do not share files', () => {
    expect(setsIn(choosing(['plain', 'plain/web', 'plain']))).toEqual({
      ...FOUND,
      'plain': ['cache'],
      'plain/web': ['web'],
    });
  });

  test('the resources of a kustomization elsewhere, without its patches', () => {
    const more = {
      'kustomization.yaml': 'resources: [raw/a.yaml]\npatches: [{path: raw/patch.yaml}]\n',
      'raw/a.yaml': set('a'),
      'raw/patch.yaml': set('a', 1),
    };
    expect(setsIn(choosing(['raw'], more))).toEqual({ ...FOUND, raw: ['a'] });
  });

  test('an object that is defined twice in it is reported', () => {
    const twice = { 'env/a/db.yaml': set('db'), 'env/b/db.yaml': set('db') };
    expect(choosing([], twice).units.flatMap(({ diagnostics }) => diagnostics)).toEqual([]);
    expect(choosing(['env'], twice).units.flatMap(({ diagnostics }) => diagnostics)).toMatchObject([
      { rule: 'manifest/duplicate-object', where: { file: 'env/b/db.yaml' } },
    ]);
  });

  test('the whole tree as one, whatever else is in it', () => {
    const units = read({ 'a/db.yaml': set('db'), 'values.yaml': 'a: 1\n' }, { chosen: [chosenIn('.')] });
    expect(setsIn(units)).toEqual({ '.': ['db'] });
    expect(units.passedOver).toBe(1);
  });

  test('with the variables of Flux', () => {
    const flux = `${object('Kustomization', 'x', 'kustomize.toolkit.fluxcd.io/v1')}spec: {path: apps, postBuild: {substitute: {APP: shop}}}\n`;
    const units = choosing(['apps/db'], {
      'flux.yaml': flux,
      'apps/db/db.yaml': set('x-${APP}'),
      'apps/web.yaml': set('y-${APP}'),
    });
    expect(setsIn(units)).toEqual({
      'prod': ['db'],
      'db': ['release-name'],
      '.': ['cache', 'web'],
      'apps': ['y-shop'],
      'apps/db': ['x-shop'],
    });
  });
});

describe('a chart with values', () => {
  test('is rendered with them, once for each choice', () => {
    choosing(['db', 'db=db/prod.yaml', './db/=db/prod.yaml', 'db=db/prod.yaml,./plain/cache.yaml']);
    expect(rendered.filter(({ folder }) => folder === 'db')).toMatchObject(
      [[], ['db/prod.yaml'], ['db/prod.yaml', 'plain/cache.yaml']].map((values) => ({ values })),
    );
  });
});

/** Each message ends in another --unit, which is accepted. */
test.each([
  ['', 'it names no directory'],
  ['db=', 'the name of a values file is empty'],
  ['db=db/prod.yaml,', 'the name of a values file is empty'],
  ['plain=db/prod.yaml', 'only a chart takes values, and no Chart.yaml of one is in plain'],
  ['db/templates=db/prod.yaml', 'only a chart takes values, and no Chart.yaml of one is in db/templates'],
  ['db/templates', 'no manifest of a unit lies there, among those that are read'],
  ['overlays', 'all manifests in it belong to kustomizations or charts further down'],
])('--unit %s is refused, and what the message offers is not', (written, wrong) => {
  const more = {
    'deploy/prod/db.yaml': set('x'),
    'overlays/dev/kustomization.yaml': kustomization('a.yaml'),
    'overlays/dev/a.yaml': set('a'),
  };
  const refusal = messageOf(() => choosing([written], more));
  expect(refusal).toContain(`--unit ${written}: ${wrong}: `);
  const [, instead] = / --unit (\S+)$/.exec(refusal)!;
  expect(messageOf(() => choosing([instead], more))).toBe('');
});

function messageOf(work: () => unknown): string {
  try {
    work();
    return '';
  } catch (error) {
    return (error as Error).message;
  }
}
