/** Merges of plain folders, which need no program. charts.suite.ts has those that are rendered. */
import { symlinkSync, utimesSync } from 'fs';
import { application, change, claim, deployment, kustomization, merge, OWN, plan, resource, yaml } from './repository';
import { inScratchRepository } from '../../cli/scratch-repository';

inScratchRepository();

const BLOG = yaml(deployment('blog', 'blog:1', 'posts'), claim('posts'));
const FLUX = {
  'clusters/prod/apps.yaml': yaml(kustomization('blog', './apps/blog'), kustomization('wiki', './apps/wiki')),
  'clusters/prod/flux-system/sync.yaml': yaml(kustomization('flux-system', './clusters/prod')),
  'apps/blog/app.yaml': BLOG,
  'apps/wiki/app.yaml': yaml(deployment('wiki', 'wiki:1')),
};
const release = (version: string) =>
  yaml(
    resource('source.toolkit.fluxcd.io/v1', 'HelmRepository', 'vendor', {
      spec: { url: 'https://charts.example.invalid' },
    }),
    resource('helm.toolkit.fluxcd.io/v2', 'HelmRelease', 'notes', {
      spec: { chart: { spec: { chart: 'notes', version, sourceRef: { kind: 'HelmRepository', name: 'vendor' } } } },
    }),
  );

describe('every changed file is accounted for', () => {
  test('as judged, as no input, or as not checked', () => {
    merge(FLUX, {
      'apps/blog/app.yaml': BLOG.replace('blog:1', 'blog:1.1'),
      'README.md': 'text',
      '.github/ci.yaml': 'on: push',
      'values/prod.yaml': 'size: 70Gi',
    });
    const { statuses, rows, text, last } = plan();
    expect(statuses).toEqual({
      'apps/blog/app.yaml': 'judged',
      'README.md': 'no input',
      '.github/ci.yaml': 'no input',
      'values/prod.yaml': 'not checked',
    });
    expect(rows).toEqual(['ROLLS blog']);
    expect(text).toContain('Not checked: values/prod.yaml, because no unit is known to read it');
    expect(last).toMatch(/^Exit 0: .*\(2 objects checked, and a part not checked\)/);
  });

  test.each(['values.yaml', 'env/prod.jsonnet', 'helm/main.tf', 'values.yaml.gotmpl', 'prod.env', '.sourceignore'])(
    '%s alone is not "nothing changes"',
    (file) => {
      merge(FLUX, { [file]: 'size: 70Gi' });
      expect(plan()).toMatchObject({
        exitCode: 0,
        notChecked: [{ name: file }],
        last: 'Exit 0: the effects of what is not checked are not known.',
      });
    },
  );

  test('a manifest in a hidden folder is not "no input"', () => {
    merge(FLUX, { '.deploy/app.yaml': BLOG, '.drone.yml': 'kind: pipeline' });
    expect(plan().statuses).toEqual({ '.deploy/app.yaml': 'not checked', '.drone.yml': 'no input' });
  });

  test.each([
    ['helm.toolkit.fluxcd.io/v2', 'HelmRelease'],
    ['kustomize.toolkit.fluxcd.io/v1', 'Kustomization'],
    ['argoproj.io/v1alpha1', 'Application'],
    ['argoproj.io/v1alpha1', 'ApplicationSet'],
  ])('%s %s without a spec is not checked', (apiVersion, kind) => {
    merge(FLUX, { 'apps/wiki/odd.yaml': yaml(resource(apiVersion, kind, 'odd', {})) });
    expect(plan().text).toMatch(/Not checked: .*odd/);
  });

  test('a unit whose declaration cannot be read any more does not lose its data', () => {
    merge(FLUX, { 'clusters/prod/apps.yaml': FLUX['clusters/prod/apps.yaml'].replace('kind', '\tkind: [') });
    expect(plan()).toMatchObject({
      exitCode: 2,
      rows: [],
      notChecked: [{ name: expect.stringContaining('blog') }],
    });
  });

  test('the settings of another program, which have a kind, do not fail the run', () => {
    merge(FLUX, { 'machines/cluster.yaml': 'kind: Workers\nname: large' });
    expect(plan()).toMatchObject({ exitCode: 0, statuses: { 'machines/cluster.yaml': 'not checked' } });
  });

  test('the remedy for such a file works', () => {
    merge({ ...FLUX, 'cdk8s-stateful.yaml': 'ignore: [values.yaml]' }, { 'values.yaml': 'size: 70Gi' });
    expect(plan()).toMatchObject({
      statuses: { 'values.yaml': 'no input' },
      last: 'Exit 0: no unit reads the 1 changed file.',
    });
  });

  test('a file of which only the time has changed is not changed', () => {
    merge(FLUX, {});
    utimesSync('apps/blog/app.yaml', 1, 1);
    expect(plan().statuses).toEqual({});
  });

  test('a link that leads elsewhere now is not checked', () => {
    change(FLUX);
    symlinkSync('blog', 'apps/current');
    merge({}, { 'apps/current': undefined });
    symlinkSync('wiki', 'apps/current');
    expect(plan().statuses).toEqual({ 'apps/current': 'not checked' });
  });

  test('without --fetch, one line counts the releases and names the flag', () => {
    merge({ ...FLUX, 'apps/wiki/notes.yaml': release('1.0.0') }, { 'apps/wiki/notes.yaml': release('2.0.0') });
    expect(plan()).toMatchObject({
      exitCode: 3,
      statuses: { 'apps/wiki/notes.yaml': 'not checked' },
      text: 'Not checked: 1 release was not opened without --fetch: HelmRelease notes. Exit 3: inconclusive: add --fetch to open what has changed. ',
    });
  });

  test('a ConfigMap that nothing names has effects that are not known', () => {
    const settings = (size: string) => yaml(resource('v1', 'ConfigMap', 'monitoring', { data: { size } }));
    merge({ ...FLUX, 'apps/wiki/settings.yaml': settings('1Gi') }, { 'apps/wiki/settings.yaml': settings('2Gi') });
    expect(plan().text).toBe(
      'Not checked: ConfigMap monitoring. The effects of such a change are not known. Exit 0: the effects of what is not checked are not known. ',
    );
  });

  test('a manifest that Terraform hands on is not judged as if Flux applied it', () => {
    const job = (image: string) =>
      yaml(
        resource('batch/v1', 'Job', 'install', {
          spec: { template: { spec: { restartPolicy: 'Never', containers: [{ name: 'a', image }] } } },
        }),
      );
    merge(
      { ...FLUX, 'infra/main.tf': '', 'infra/inline/job.yaml': job('a:1') },
      { 'infra/inline/job.yaml': job('a:2') },
    );
    expect(plan()).toMatchObject({ exitCode: 0, statuses: { 'infra/inline/job.yaml': 'not checked' } });
  });
});

test('a unit that the merge does not touch is not read, and cannot make the plan inconclusive', () => {
  merge(
    { ...FLUX, 'charts/db/Chart.yaml': 'name: db', 'charts/db/templates/set.yaml': 'kind: StatefulSet' },
    { 'apps/blog/app.yaml': BLOG.replace('blog:1', 'blog:1.1') },
  );
  const { exitCode, objects } = plan(['--no-render']);
  expect([exitCode, [...new Set(objects.map(({ unit }) => unit))]]).toEqual([0, ['apps/blog']]);
});

describe('Flux', () => {
  test('a Kustomization that is removed prunes its folder, although the files stay', () => {
    merge(FLUX, { 'clusters/prod/apps.yaml': yaml(kustomization('wiki', './apps/wiki')) });
    expect(plan()).toMatchObject({ exitCode: 1, rows: expect.arrayContaining(['DATA LOSS blog']) });
  });

  test('one that moves to another file of the cluster changes nothing', () => {
    merge(FLUX, {
      'clusters/prod/apps.yaml': yaml(kustomization('wiki', './apps/wiki')),
      'clusters/prod/more/blog.yaml': yaml(kustomization('blog', './apps/blog')),
    });
    expect(plan()).toMatchObject({ exitCode: 0, rows: [] });
  });

  test('one that moves to another cluster leaves its data behind', () => {
    const staging = {
      'clusters/staging/flux-system/sync.yaml': yaml(kustomization('flux-system', './clusters/staging')),
    };
    merge(
      { ...FLUX, ...staging },
      {
        'clusters/prod/apps.yaml': yaml(kustomization('wiki', './apps/wiki')),
        'clusters/staging/blog.yaml': yaml(kustomization('blog', './apps/blog')),
      },
    );
    expect(plan()).toMatchObject({ exitCode: 1, rows: expect.arrayContaining(['DATA LOSS blog']) });
  });

  test('a folder that is gone is not taken for pruned: Flux fails', () => {
    merge(FLUX, { 'apps/blog/app.yaml': undefined });
    expect(plan()).toMatchObject({
      exitCode: 1,
      rows: ['REJECTED blog'],
      text: expect.stringContaining('there is no directory apps/blog'),
    });
  });

  test('a variable of substituteFrom reaches the units that use it', () => {
    const settings = (name: string) =>
      yaml(resource('v1', 'ConfigMap', 'settings', { data: { CLAIM: name } }, { namespace: 'flux-system' }));
    merge(
      {
        'clusters/prod/apps.yaml': yaml(
          kustomization('blog', './apps/blog', {
            postBuild: { substituteFrom: [{ kind: 'ConfigMap', name: 'settings' }] },
          }),
          kustomization('settings', './settings'),
        ),
        'settings/map.yaml': settings('posts'),
        'apps/blog/app.yaml': BLOG.replaceAll('posts', '${CLAIM}'),
      },
      { 'settings/map.yaml': settings('files') },
    );
    expect(plan()).toMatchObject({ exitCode: 1, text: expect.stringContaining('posts is deleted with its data') });
  });
});

describe('Argo CD', () => {
  const set = (generators: readonly object[], path: string, more = {}) =>
    yaml(
      resource(
        'argoproj.io/v1alpha1',
        'ApplicationSet',
        'all',
        {
          spec: {
            generators,
            template: {
              metadata: { name: path.replace('apps/', '') },
              spec: application('', { source: { repoURL: OWN, path } }).spec,
            },
            ...more,
          },
        },
        { namespace: 'argocd' },
      ),
    );
  const ROOT = {
    'root.yaml': yaml(application('root', { source: { repoURL: OWN, path: 'argocd' } })),
    'apps/blog/app.yaml': BLOG,
    'apps/wiki/app.yaml': FLUX['apps/wiki/app.yaml'],
  };
  const list = (...apps: string[]) => ({ list: { elements: apps.map((app) => ({ app })) } });
  const folders = (...more: object[]) => ({
    git: { repoURL: OWN, revision: 'HEAD', directories: [{ path: 'apps/*' }, ...more] },
  });

  test.each([
    ['a list', [list('blog', 'wiki')], [list('wiki')], 'apps/{{app}}', {}],
    ['a list with Go templates', [list('blog', 'wiki')], [list('wiki')], 'apps/{{ .app }}', { goTemplate: true }],
    ['folders', [folders()], [folders({ path: 'apps/blog', exclude: true })], 'apps/{{path.basename}}', {}],
    [
      'a matrix',
      ...[list('blog', 'wiki'), list('wiki')].map((apps) => [
        { matrix: { generators: [{ list: { elements: [{ root: 'apps' }] } }, apps] } },
      ]),
      'apps/{{app}}',
      {},
    ],
    [
      'a selector',
      [list('blog', 'wiki')],
      [{ ...list('blog', 'wiki'), selector: { matchLabels: { app: 'wiki' } } }],
      'apps/{{app}}',
      {},
    ],
  ] as [string, object[], object[], string, object][])(
    'an Application that an ApplicationSet of %s no longer generates takes its data along',
    (_name, before, after, path, more) => {
      merge({ ...ROOT, 'argocd/set.yaml': set(before, path, more) }, { 'argocd/set.yaml': set(after, path, more) });
      const { rows, notChecked } = plan();
      expect([rows.filter((row) => !row.startsWith('REMOVED')), notChecked]).toEqual([['DATA LOSS blog'], undefined]);
    },
  );

  test('the files of a git generator are inputs', () => {
    const generator = { git: { repoURL: OWN, revision: 'HEAD', files: [{ path: 'config/*.json' }] } };
    merge(
      {
        ...ROOT,
        'argocd/set.yaml': set([generator], 'apps/{{app.name}}'),
        'config/blog.json': '{"app": {"name": "blog"}}',
      },
      { 'config/blog.json': undefined },
    );
    expect(plan()).toMatchObject({
      statuses: { 'config/blog.json': 'judged' },
      rows: expect.arrayContaining(['DATA LOSS blog']),
    });
  });

  test('a file that an unknown generator names is not "no input"', () => {
    const generator = { merge: { generators: [{ git: { repoURL: OWN, files: [{ path: 'config/*.json' }] } }] } };
    merge({ ...ROOT, 'argocd/set.yaml': set([generator], 'apps/blog') }, { 'config/blog.json': '{}', 'a.json': '{}' });
    expect(plan().statuses).toEqual({ 'config/blog.json': 'not checked', 'a.json': 'no input' });
  });

  test.each(['APPLICATION', 'Aplication'])('the kind %s is a mistake, and no removal', (kind) => {
    const blog = application('blog', { source: { repoURL: OWN, path: 'apps/blog' } });
    merge({ ...ROOT, 'argocd/blog.yaml': yaml(blog) }, { 'argocd/blog.yaml': yaml({ ...blog, kind }) });
    expect(plan()).toMatchObject({ exitCode: 2, rows: [], text: expect.stringContaining('kind: Application') });
  });

  test('another generator is named as not checked', () => {
    merge(
      { ...ROOT, 'argocd/set.yaml': set([{ clusters: {} }], 'apps/blog') },
      { 'argocd/set.yaml': set([{ clusters: {} }], 'apps/wiki') },
    );
    expect(plan().text).toContain(
      'Not checked: ApplicationSet argocd/all, because the result of its clusters generator is not in the repository',
    );
  });

  test.each([
    [
      'branch',
      { source: { repoURL: OWN, path: 'apps/blog', targetRevision: 'next' } },
      'it now applies the branch next',
    ],
    [
      'cluster',
      { source: { repoURL: OWN, path: 'apps/blog' }, destination: { name: 'edge', namespace: 'shop' } },
      'the cluster edge',
    ],
    ['tag', { source: { repoURL: OWN, path: 'apps/blog', targetRevision: 'v2.0.0' } }, 'not opened without --fetch'],
  ])('the files do not show what another %s does', (_name, spec, words) => {
    merge(
      { ...ROOT, 'argocd/blog.yaml': yaml(application('blog', { source: { repoURL: OWN, path: 'apps/blog' } })) },
      { 'argocd/blog.yaml': yaml(application('blog', spec)) },
    );
    expect(plan()).toMatchObject({
      exitCode: 3,
      rows: [],
      statuses: { 'argocd/blog.yaml': 'not checked' },
      text: expect.stringContaining(words),
    });
  });

  test('another namespace of the destination moves the objects that name none', () => {
    const blog = (namespace: string) =>
      yaml(application('blog', { source: { repoURL: OWN, path: 'apps/blog' }, destination: { namespace } }));
    merge({ ...ROOT, 'argocd/blog.yaml': blog('shop') }, { 'argocd/blog.yaml': blog('office') });
    expect(plan()).toMatchObject({ exitCode: 1, text: expect.stringContaining('deleted with its data') });
  });
});

describe('Kustomizations whose path contains their own file', () => {
  const tenants = (sourceOf: (name: string) => string) =>
    [...'abcdefghijkl'].flatMap((name) => [
      resource(
        'source.toolkit.fluxcd.io/v1',
        'GitRepository',
        name,
        { spec: { url: sourceOf(name) } },
        { namespace: 'flux-system' },
      ),
      kustomization(name, './deploy', { sourceRef: { kind: 'GitRepository', name } }),
    ]);
  const planWith = (sourceOf: (name: string) => string) => {
    merge(
      { 'deploy/cluster/tenants.yaml': yaml(...tenants(sourceOf)), 'deploy/cluster/blog.yaml': BLOG },
      { 'deploy/cluster/blog.yaml': BLOG.replace('blog:1', 'blog:1.1') },
    );
    return plan();
  };

  test('apply other repositories, if their addresses say so', () => {
    expect(planWith((name) => `https://git.example.invalid/${name}.git`).rows).toEqual(['ROLLS blog']);
  });

  test('are not followed in each of their 479 million orders, if they all apply this repository', () => {
    expect(new Set(planWith(() => OWN).rows)).toEqual(new Set(['ROLLS blog']));
  });
});
