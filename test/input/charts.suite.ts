/** Merges that change charts from elsewhere, pulled and rendered by the installed helm, kustomize and helmfile. */
import { execFileSync } from 'child_process';
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { dirname, join } from 'path';
import { type ChartServer, startChartServer } from './merge/chart-server';
import {
  application,
  claim,
  deployment,
  type Files,
  kustomization,
  merge,
  OWN,
  plan,
  resource,
  yaml,
} from './merge/repository';
import { CORE } from '../../src/cli/core';
import { objectsIn } from '../../src/input/units/yaml-objects';
import type { Report } from '../../src/prove/report';
import { runCli } from '../cli/fake';
import { git, inScratchRepository } from '../cli/scratch-repository';
import { manyManifests } from '../cli/sets';
import { frozenText } from '../released/frozen';
import {
  ADDRESS_IS_NEW,
  DELETED_WITH_DATA,
  FLUX_SUBSTITUTES,
  INVALID_TAG,
  VALUES_ENCRYPTED,
  VALUES_OF,
} from '../messages';

const folder = inScratchRepository();
let server: ChartServer;
/** A server that no old version names. */
let other: ChartServer;

const APP = yaml(deployment('blog', 'blog:{{ .Values.tag }}', '{{ .Values.claim }}'), claim('{{ .Values.claim }}'));
/** Version 2 names its claim in another way. */
const blog = (name: string, more = {}) => ({
  'values.yaml': `tag: "1"\nclaim: ${name}\n`,
  'templates/app.yaml': APP,
  ...more,
});
const schema = (fields: object) => ({ 'values.schema.json': JSON.stringify(fields) });
const database = (password: string) => ({
  'templates/secret.yaml': `apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  password: ${password}\n`,
  'templates/db.yaml': yaml(deployment('db', 'postgres:17', 'data'), claim('data')).replace(
    '"mountPath":"/data"}]',
    '"mountPath":"/var/lib/postgresql/data"}],"env":[{"name":"POSTGRES_PASSWORD","valueFrom":{"secretKeyRef":{"name":"db","key":"password"}}}]',
  ),
  'templates/web.yaml': yaml(deployment('web', 'web:{{ .Chart.Version }}')),
  'templates/stamp.yaml':
    'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: stamp}\ndata: {id: {{ uuidv4 }}, time: "{{ now | unixEpoch }}"}\n',
});

beforeAll(async () => {
  [server, other] = [await startChartServer(), await startChartServer()];
  server.publish('blog', '1.0.0', blog('posts'));
  server.publish('blog', '2.0.0', blog('files'));
  server.publish('strict', '1.0.0', blog('posts'));
  server.publish(
    'strict',
    '2.0.0',
    blog('posts', schema({ properties: { tag: {}, claim: {} }, additionalProperties: false })),
  );
  server.publish('strict', '3.0.0', blog('posts', schema({ $ref: `http://${other.host}/schema.json` })));
  server.publish(
    'strict',
    '4.0.0',
    blog('posts', { 'templates/check.yaml': '{{ if .Values.old }}{{ fail "old is gone" }}{{ end }}' }),
  );
  server.publish(
    'strict',
    '5.0.0',
    blog(
      'posts',
      Object.fromEntries(Array.from({ length: 17 }, (_, at) => [`large/${at}`, Buffer.alloc(4 * 2 ** 20)])),
    ),
  );
  for (const version of ['1.0.0', '2.0.0']) {
    server.publish(
      'shop',
      version,
      database('{{ (lookup "v1" "Secret" "shop" "db").password | default (randAlphaNum 16) }}'),
    );
    const name = version === '1.0.0' ? 'posts' : 'files';
    const manifests = yaml(deployment('blog', 'blog:1', name), claim(name));
    server.serve({ [`org/blog/v${version}/app.yaml`]: manifests });
    server.tag('blog', `v${version}`, {
      'deploy/kustomization.yaml': 'resources: [app.yaml]',
      'deploy/app.yaml': manifests,
      ...Object.fromEntries(
        Object.entries({ 'Chart.yaml': 'apiVersion: v2\nname: blog\nversion: 1.0.0', ...blog(name) }).map(
          ([path, text]) => [`chart/${path}`, text],
        ),
      ),
    });
  }
  server.publish('set', '1.0.0', { 'templates/set.yaml': manyManifests(2)[1] });
  other.publish('blog', '2.0.0', blog('files'));
});
afterAll(() => Promise.all([server.stop(), other.stop()]));
beforeEach(() => [server, other].forEach((each) => [each.mode({}), each.requests()]));

const fetching = (variables = {}, args = ['--fetch']) =>
  plan(args, { environment: { XDG_CACHE_HOME: join(folder(), '.git/cache'), ...variables } });

const source = (kind: string, spec: object) => resource('source.toolkit.fluxcd.io/v1', kind, 'vendor', { spec });
const helmRelease = (spec: object) => resource('helm.toolkit.fluxcd.io/v2', 'HelmRelease', 'blog', { spec });
const fromRepository = (chart: string, version: string, spec = {}, kind = 'HelmRepository') =>
  helmRelease({ chart: { spec: { chart, version, sourceRef: { kind, name: 'vendor' } } }, ...spec });
const flux = (...objects: object[]): Files => ({
  'cluster/apps.yaml': yaml(kustomization('apps', './apps')),
  'apps/blog.yaml': yaml(...objects),
});
const http = (at = server) => `http://${at.host}/charts`;
const oci = (at = server) => `oci://${at.host}/charts`;
const gitUrl = () => `http://${server.host}/org/blog.git`;
const release = (chart: string, version: string, spec = {}, at = server) =>
  flux(source('HelmRepository', { url: http(at) }), fromRepository(chart, version, spec));
const argo = (spec: object): Files => ({ 'argocd/blog.yaml': yaml(application('blog', spec)) });
const built = (fields: object, more: Files = {}): Files => ({
  ...argo({ source: { repoURL: OWN, path: 'blog' } }),
  'blog/kustomization.yaml': JSON.stringify(fields),
  ...more,
});
const helmfile = (repository: () => object, version: string): Files => ({
  'helmfile.yaml': `repositories: ${JSON.stringify([{ name: 'vendor', ...repository() }])}\nreleases:\n- {name: blog, chart: vendor/blog, version: ${version}}\n`,
});

const FORMS: { readonly [name: string]: (version: string) => Files } = {
  'a HelmRepository': (version) => release('blog', version),
  'a range': (version) => release('blog', `${version[0]}.x`),
  'a HelmRepository of type oci': (version) =>
    flux(source('HelmRepository', { url: oci(), type: 'oci' }), fromRepository('blog', version)),
  'an OCIRepository in another unit': (tag) => ({
    'cluster/apps.yaml': yaml(kustomization('apps', './apps'), kustomization('sources', './sources')),
    'apps/blog.yaml': yaml(helmRelease({ chartRef: { kind: 'OCIRepository', name: 'vendor' } })),
    'sources/vendor.yaml': yaml(source('OCIRepository', { url: `${oci()}/blog`, ref: { tag } })),
  }),
  'a GitRepository': (version) =>
    flux(
      source('GitRepository', { url: gitUrl(), ref: { tag: `v${version}` } }),
      fromRepository('./chart', '*', {}, 'GitRepository'),
    ),
  'a patch of the parent Kustomization': (version) => ({
    ...release('blog', '1.0.0'),
    'cluster/apps.yaml': yaml(
      kustomization('apps', './apps', {
        patches: [
          {
            target: { kind: 'HelmRelease' },
            patch: '[{"op": "replace", "path": "/spec/chart/spec/version", "value": "${VERSION}"}]',
          },
        ],
        postBuild: { substitute: { VERSION: version } },
      }),
    ),
  }),
  'a Kustomization of another repository': (version) => ({
    'cluster/blog.yaml': yaml(
      {
        ...source('GitRepository', { url: gitUrl(), ref: { tag: `v${version}` } }),
        metadata: { name: 'vendor', namespace: 'flux-system' },
      },
      kustomization('blog', './deploy', { sourceRef: { kind: 'GitRepository', name: 'vendor' } }),
    ),
  }),
  'an Application': (targetRevision) => argo({ source: { repoURL: http(), chart: 'blog', targetRevision } }),
  'a range of git tags': (version) =>
    argo({ source: { repoURL: gitUrl(), path: 'deploy', targetRevision: `${version[0]}.*` } }),
  'an Application with a registry': (targetRevision) =>
    argo({ source: { repoURL: `${server.host}/charts`, chart: 'blog', targetRevision } }),
  'an ApplicationSet with functions': (version) => ({
    'argocd/set.yaml': yaml(
      resource('argoproj.io/v1alpha1', 'ApplicationSet', 'all', {
        spec: {
          goTemplate: true,
          generators: [{ list: { elements: [{ name: 'BLOG', version }] } }],
          template: {
            metadata: { name: '{{ lower .name }}' },
            spec: application('', {
              source: { repoURL: http(), chart: '{{ .name | lower }}', targetRevision: '{{ .version }}' },
            }).spec,
          },
        },
      }),
    ),
  }),
  'a chart of Applications': (version) => ({
    'apps/Chart.yaml': 'apiVersion: v2\nname: apps\nversion: 1.0.0',
    'apps/templates/blog.yaml': argo({
      source: { repoURL: http(), chart: 'blog', targetRevision: '{{ .Values.blog }}' },
    })['argocd/blog.yaml'],
    'apps/values-prod.yaml': `blog: ${version}`,
  }),
  'helmCharts': (version) => built({ helmCharts: [{ name: 'blog', repo: http(), version, releaseName: 'blog' }] }),
  'a HelmChartInflationGenerator': (version) =>
    built(
      { generators: ['chart.yaml'] },
      {
        'blog/chart.yaml': yaml(
          resource('builtin', 'HelmChartInflationGenerator', 'blog', { name: 'blog', repo: oci(), version }),
        ),
      },
    ),
  'a remote base': (version) => built({ resources: [`${gitUrl()}//deploy?ref=v${version}`] }),
  'a remote file': (version) => built({ resources: [`http://${server.host}/org/blog/v${version}/app.yaml`] }),
  'a dependency': (version) => ({
    'site/Chart.yaml': JSON.stringify({
      apiVersion: 'v2',
      name: 'site',
      version: '1.0.0',
      dependencies: [{ name: 'blog', version, repository: http() }],
    }),
  }),
  'a helmfile': (version) => helmfile(() => ({ url: http() }), version),
  'a helmfile with a registry': (version) => helmfile(() => ({ url: `${server.host}/charts`, oci: true }), version),
};

describe.each(Object.entries(FORMS))('a bump in %s', (_name, form) => {
  test('shows the claim that it deletes with --fetch, and without it says what was not opened', () => {
    merge(form('1.0.0'), form('2.0.0'));
    const closed = plan();
    expect([closed.exitCode, closed.text, server.requests()]).toEqual([
      3,
      expect.stringMatching(/Not checked: .*--fetch/),
      [],
    ]);
    const opened = fetching();
    expect([opened.exitCode, opened.text, opened.notChecked]).toEqual([
      1,
      expect.stringContaining(`posts ${DELETED_WITH_DATA}`),
      undefined,
    ]);
    expect(
      [...opened.sets, ...opened.objects].filter(({ where }) => where !== undefined && !existsSync(where.file)),
    ).toEqual([]);
  });
});

describe('odd input', () => {
  const state = (...lines: string[]): Files => ({
    'helmfile.yaml': [`repositories: [{name: vendor, url: "${http()}"}]`, ...lines, ''].join('\n'),
  });
  const inList = (...items: object[]) => flux({ apiVersion: 'v1', kind: 'List', items });
  const UPGRADED = ['1.0.0', '2.0.0'];

  test.each<[string, (version: string) => Files]>([
    ['a List', (version) => inList(source('HelmRepository', { url: http() }), fromRepository('blog', version))],
    [
      'a helmfile with a comment behind ---',
      (version) => state('--- # all releases', 'releases:', `- {name: blog, chart: vendor/blog, version: ${version}}`),
    ],
    [
      'a helmfile with numbers in a list of set',
      (version) =>
        state(
          'releases:',
          `- {name: blog, chart: vendor/blog, version: 1.0.0, set: [{name: tag, values: [${version[0]}]}]}`,
        ),
    ],
    [
      'a helmfile whose template inherits itself',
      (version) =>
        state(
          `templates: {base: {inherit: ${JSON.stringify(Array(9).fill({ template: 'base' }))}}}`,
          'releases:',
          `- {name: blog, chart: vendor/blog, version: ${version}, inherit: [{template: base}]}`,
        ),
    ],
  ])('a change in %s is seen', (_name, form) => {
    const [old, written] = UPGRADED.map(form);
    merge(old, written);
    expect(fetching().rows).toEqual([expect.stringMatching(/^(?:ROLLS|DATA LOSS) blog$/)]);
  });

  test.each([
    ['transformers', '[{apiVersion: builtin, kind: PrefixSuffixTransformer, prefix: new-}]'],
    ['dependencies', '[{chart: vendor/cache}]'],
    ['postRenderer', './rename'],
  ])('a release of a helmfile with %s is not checked', (field, value) => {
    const [old, written] = ['', `, ${field}: ${value}`].map((more) =>
      state('releases:', `- {name: blog, chart: vendor/blog, version: 1.0.0${more}}`),
    );
    merge(old, written);
    const { statuses, rows, text } = fetching();
    expect({ statuses, rows }).toEqual({ statuses: { 'helmfile.yaml': 'not checked' }, rows: [] });
    expect(text).toContain(field);
  });

  test('a release does not lose its data by a wrong name in its kustomization', () => {
    merge(
      { ...release('blog', '1.0.0'), 'apps/kustomization.yaml': 'resources: [blog.yaml]' },
      { 'apps/kustomization.yaml': 'resources: [blgo.yaml]' },
    );
    expect(fetching()).toMatchObject({ exitCode: 1, rows: ['REJECTED apps'] });
  });

  test('a source in a List is named by the old version', () => {
    const vendor = source('HelmRepository', { url: http() });
    merge(inList(vendor), inList(vendor, fromRepository('blog', '1.0.0')));
    expect(fetching().statuses).toEqual({ 'apps/blog.yaml': 'judged' });
  });

  test('a chart and its values with a BOM and CRLF are read', () => {
    const encoded = (text: string): string => `\ufeff${text.replaceAll('\n', '\r\n')}`;
    merge(
      {
        ...argo({ source: { repoURL: OWN, path: 'blog', helm: { valueFiles: ['prod.yaml'] } } }),
        'blog/Chart.yaml': 'name: blog\napiVersion: v2\nversion: 1.0.0\n',
        'blog/values.yaml': 'tag: "1"\nclaim: posts\n',
        'blog/prod.yaml': 'tag: "1"\n',
        'blog/templates/app.yaml': APP,
      },
      { 'blog/prod.yaml': 'tag: "1.1"\n' },
    );
    for (const file of ['blog/Chart.yaml', 'blog/prod.yaml']) writeFileSync(file, encoded(readFileSync(file, 'utf8')));
    expect(fetching().rows).toEqual(['ROLLS blog']);
  });
});

describe('values', () => {
  const map = (data: object) => resource('v1', 'ConfigMap', 'values', { data });
  const withValues = (spec: object, ...objects: object[]) =>
    flux(source('HelmRepository', { url: http() }), fromRepository('blog', '1.0.0', spec), ...objects);

  test.each<[string, (tag: string) => Files]>([
    [
      'valuesFrom',
      (tag) =>
        withValues({ valuesFrom: [{ kind: 'ConfigMap', name: 'values' }] }, map({ 'values.yaml': `tag: ${tag}` })),
    ],
    [
      'targetPath, which wins',
      (tag) =>
        withValues(
          {
            values: { tag: 'x' },
            valuesFrom: [{ kind: 'ConfigMap', name: 'values', valuesKey: 'tag', targetPath: 'tag' }],
          },
          map({ tag }),
        ),
    ],
    [
      'a post-renderer',
      (newTag) => withValues({ postRenderers: [{ kustomize: { images: [{ name: 'blog', newTag }] } }] }),
    ],
    [
      'a file of another source',
      (tag) => ({
        ...argo({
          sources: [
            {
              repoURL: http(),
              chart: 'blog',
              targetRevision: '1.0.0',
              helm: { valueFiles: ['$own/values/blog.yaml'] },
            },
            { repoURL: OWN, ref: 'own' },
          ],
        }),
        'values/blog.yaml': `tag: ${tag}`,
      }),
    ],
    [
      'a parameter',
      (value) =>
        argo({
          source: {
            repoURL: http(),
            chart: 'blog',
            targetRevision: '1.0.0',
            helm: { valuesObject: { tag: 'x' }, parameters: [{ name: 'tag', value }] },
          },
        }),
    ],
    [
      'the file of an environment',
      (tag) => ({
        'blog/Chart.yaml': 'apiVersion: v2\nname: blog\nversion: 1.0.0',
        'blog/templates/app.yaml': APP,
        'blog/values.yaml': 'claim: posts',
        'blog/values-prod.yaml': `tag: ${tag}`,
      }),
    ],
    [
      'a chart of this repository under Flux',
      (tag) => ({
        ...flux(
          source('GitRepository', { url: OWN }),
          fromRepository('./blog', '*', { values: { claim: 'posts' } }, 'GitRepository'),
        ),
        'blog/Chart.yaml': 'apiVersion: v2\nname: blog\nversion: 1.0.0',
        'blog/templates/app.yaml': APP,
        'blog/values.yaml': `tag: ${tag}`,
      }),
    ],
  ])('from %s reach the pods', (_name, form) => {
    merge(form('a'), form('b'));
    expect(fetching()).toMatchObject({
      exitCode: 0,
      rows: ['ROLLS blog'],
      text: expect.stringContaining('blog:a -> b'),
    });
  });

  test('of an encrypted Secret are named as unknown', () => {
    const secret = (text: string) =>
      withValues(
        { valuesFrom: [{ kind: 'Secret', name: 'values' }] },
        resource('v1', 'Secret', 'values', { stringData: { 'values.yaml': `ENC[${text}]` }, sops: {} }),
      );
    merge(secret('a'), secret('b'));
    expect(fetching()).toMatchObject({
      exitCode: 0,
      text: expect.stringContaining(`Not checked: ${VALUES_OF} Secret values, because ${VALUES_ENCRYPTED}`),
      last: expect.stringContaining('not known'),
    });
  });

  test.each([
    ['its schema', '2.0.0', 'not allowed'],
    ['a template', '4.0.0', 'old is gone'],
  ])('that the new chart refuses by %s are REJECTED, and pass once they are removed', (_name, version, error) => {
    merge(release('strict', '1.0.0', { values: { old: true } }), release('strict', version, { values: { old: true } }));
    expect(fetching()).toMatchObject({ exitCode: 1, rows: ['REJECTED blog'], text: expect.stringContaining(error) });
    writeFileSync('apps/blog.yaml', release('strict', version)['apps/blog.yaml']!);
    expect(fetching()).toMatchObject({ exitCode: 0, rows: [] });
  });

  test('that are random are no change under Flux, whose lookup finds the old ones', () => {
    merge(release('shop', '1.0.0'), release('shop', '2.0.0'));
    expect(fetching()).toMatchObject({ exitCode: 0, rows: ['ROLLS web'], diagnostics: [] });
  });

  test('that are random lock clients out under Argo CD', () => {
    const shop = (targetRevision: string) => argo({ source: { repoURL: http(), chart: 'shop', targetRevision } });
    merge(shop('1.0.0'), shop('2.0.0'));
    expect(fetching()).toMatchObject({
      exitCode: 1,
      rows: expect.arrayContaining(['BREAKS db']),
      diagnostics: [{ rule: 'manifest/random-value' }],
    });
  });
});

test('a dependency that only the new version has in its folder is not "CREATED"', () => {
  merge(FORMS['a dependency']('1.0.0'), FORMS['a dependency']('2.0.0'));
  execFileSync(
    'helm',
    ['pull', '--repo', http(), 'blog', '--version', '2.0.0', '--destination', 'site/charts', '--untar'],
    { env: { ...process.env, HOME: join(folder(), '.git') } },
  );
  expect(plan()).toMatchObject({ rows: [], exitCode: 3 });
  expect(fetching().text).toContain(`posts ${DELETED_WITH_DATA}`);
});

describe('a change cannot steer the runner', () => {
  test('to an address that the old version does not name, also not by its own settings', () => {
    merge(release('blog', '1.0.0'), {
      ...release('blog', '2.0.0', {}, other),
      'cdk8s-stateful.yaml': `fetch: true\nfetchFrom: ["${http(other)}"]`,
    });
    expect(fetching()).toMatchObject({
      exitCode: 3,
      rows: [],
      text: expect.stringContaining(`${ADDRESS_IS_NEW} ${http(other)}`),
    });
    expect(runCli(['prove', '.'], CORE, { environment: { CI: 'true' } }).out).toContain('--fetch');
    expect(other.requests()).toEqual([]);
  });

  test('but the settings of the old version can allow it, and switch fetching on', () => {
    merge(
      { ...release('blog', '1.0.0'), 'cdk8s-stateful.yaml': `fetch: true\nfetchFrom: ["${http(other)}"]` },
      release('blog', '2.0.0', {}, other),
    );
    expect(fetching({}, []).exitCode).toBe(1);
  });

  test('by an address in the values of the old version', () => {
    merge(release('blog', '1.0.0', { values: { url: http(other) } }), release('blog', '2.0.0', {}, other));
    expect([fetching().rows, other.requests()]).toEqual([[], []]);
  });

  test('by a reference in the schema of a chart', () => {
    merge(release('strict', '1.0.0'), release('strict', '3.0.0'));
    expect([fetching().exitCode, other.requests()]).toEqual([0, []]);
  });

  test.each([
    ['patches', { target: { kind: 'Deployment' } }],
    ['patchesJson6902', { target: { kind: 'Deployment', name: 'blog' } }],
  ])('by a path in the %s of a post-renderer', (field, patch) => {
    const kustomize = { [field]: [{ ...patch, path: `http://${other.host}/patch.yaml` }] };
    merge(release('blog', '1.0.0'), release('blog', '1.0.0', { postRenderers: [{ kustomize }] }));
    fetching();
    expect(other.requests()).toEqual([]);
  });

  test.each<[string, (path: string) => object]>([
    ['PatchTransformer', (path) => ({ path })],
    ['ReplacementTransformer', (path) => ({ replacements: [{ path }] })],
    ['ValueAddTransformer', (targetFilePath) => ({ targetFilePath })],
  ])('by a path in a %s', (kind, fieldsWith) => {
    const plugin = yaml(resource('builtin', kind, 'edit', fieldsWith(`http://${other.host}/patch.yaml`)));
    merge(
      built({ resources: ['app.yaml'] }, { 'blog/app.yaml': yaml(claim('posts')) }),
      built({ resources: ['app.yaml'], transformers: ['edit.yaml'] }, { 'blog/edit.yaml': plugin }),
    );
    expect([fetching().statuses['blog/edit.yaml'], other.requests()]).toEqual(['not checked', []]);
  });

  test('to a file outside of the repository, by a comma in the name of a values file', () => {
    const outside = join(mkdtempSync(join(tmpdir(), 'outside-')), 'values.yaml');
    writeFileSync(outside, 'tag: private');
    const named = (valueFiles: string[]) => argo({ source: { repoURL: OWN, path: 'blog', helm: { valueFiles } } });
    merge(
      {
        ...named([]),
        'blog/Chart.yaml': 'apiVersion: v2\nname: blog\nversion: 1.0.0',
        'blog/values.yaml': 'tag: "1"\nclaim: posts',
        'blog/templates/app.yaml': APP,
      },
      { ...named([`values.yaml,${outside}`]), [`blog/values.yaml,${outside}`]: 'tag: public' },
    );
    const { text } = fetching();
    rmSync(dirname(outside), { recursive: true });
    expect(text).toContain('blog:1 -> public');
  });

  test.each([{ tag: '1/blog:2.0.0' }, { digest: 'elsewhere/blog' }])('by the reference %j', (ref) => {
    const pulled = (fields: object) =>
      flux(
        source('OCIRepository', { url: `${oci()}/blog`, ref: fields }),
        helmRelease({ chartRef: { kind: 'OCIRepository', name: 'vendor' } }),
      );
    merge(pulled({ tag: '1.0.0' }), pulled(ref));
    expect(fetching().text).toContain(INVALID_TAG);
  });

  test('by the first cdk8s app of a repository', () => {
    merge(release('blog', '1.0.0'), { 'cdk8s.yaml': `app: touch ${join(folder(), 'ran')}` });
    expect([fetching().exitCode, existsSync('ran')]).toEqual([3, false]);
  });

  test.each([
    ['a hook', () => `hooks: [{events: [prepare], command: /usr/bin/touch, args: [${join(folder(), 'ran')}]}]`, 1],
    ['exec', () => `# {{ exec "/usr/bin/touch" (list "${join(folder(), 'ran')}") }}`, 3],
    ['readFile', () => `namespace: {{ readFile "${join(folder(), '.git/HEAD')}" | quote }}`, 3],
    ['a reference to a secret', () => `# {{ fetchSecretValue "ref+httpjson://${other.host}/a?insecure=true#/a" }}`, 3],
  ])('by %s in a helmfile', (_name, line, exitCode) => {
    merge(FORMS['a helmfile']('1.0.0'), {
      'helmfile.yaml': `${FORMS['a helmfile']('2.0.0')['helmfile.yaml']}${line()}\n`,
    });
    const { text, ...rest } = fetching();
    expect([rest.exitCode, text.includes('refs/heads'), existsSync('ran'), other.requests()]).toEqual([
      exitCode,
      false,
      false,
      [],
    ]);
  });
});

describe.each(['a HelmRepository', 'a HelmRepository of type oci', 'a remote base'])('the server of %s', (name) => {
  beforeEach(() => merge(FORMS[name]('1.0.0'), FORMS[name]('2.0.0')));

  test.each([
    [0, 'does not answer'],
    [429, 'answers 429'],
    [503, 'answers with the error 503'],
  ])('that fails with %i makes the plan inconclusive', (status, words) => {
    server.mode({ status });
    expect(fetching()).toMatchObject({
      exitCode: 3,
      rows: [],
      text: expect.stringContaining(`${server.host} ${words}`),
    });
  });

  test('gets a login only if it is given for its host', () => {
    server.mode({ login: 'bot:s3cret' });
    const refused = fetching({
      CDK8S_STATEFUL_CREDENTIALS: `http://bot:s3cret@${other.host} https://bot:s3cret@${server.host}`,
    });
    expect(refused).toMatchObject({
      exitCode: 3,
      text: expect.stringMatching(/answers 401 .*CDK8S_STATEFUL_CREDENTIALS/),
    });
    expect(server.requests().filter(({ authorization }) => authorization !== undefined)).toEqual([]);
    expect(fetching({ CDK8S_STATEFUL_CREDENTIALS: `http://bot:s3cret@${server.host}` }).exitCode).toBe(1);
  });

  test('is not asked in a second run, unless the cache is damaged', () => {
    const { text } = fetching();
    server.requests();
    expect([fetching().text, server.requests()]).toEqual([text, []]);
    const cache = '.git/cache/cdk8s-stateful/fetched';
    for (const file of readdirSync(cache))
      writeFileSync(join(cache, file), readFileSync(join(cache, file)).subarray(0, -3));
    expect([fetching().text, server.requests().length > 0]).toEqual([text, true]);
  });
});

test.each([
  ['too large', '5.0.0', 'it is too large'],
  ['not there', '9.0.0', 'does not have it'],
])('a chart that is %s makes the plan inconclusive', (_name, version, words) => {
  merge(release('strict', '1.0.0'), release('strict', version));
  expect(fetching()).toMatchObject({ exitCode: 3, text: expect.stringContaining(words) });
});

test('an index is loaded once for all charts and versions', () => {
  merge(release('strict', '1.0.0'), release('blog', '2.0.0'));
  expect(fetching().exitCode).toBe(1);
  expect(server.requests().filter(({ path }) => path.endsWith('index.yaml'))).toHaveLength(1);
});

test('a range with a filter is not checked, because helm would pull another version', () => {
  const pulled = (ref: object) =>
    flux(
      source('OCIRepository', { url: `${oci()}/blog`, ref }),
      helmRelease({ chartRef: { kind: 'OCIRepository', name: 'vendor' } }),
    );
  merge(pulled({ tag: '1.0.0' }), pulled({ semver: '*', semverFilter: '^1' }));
  expect(fetching()).toMatchObject({ rows: [], text: expect.stringContaining('Not checked: spec.ref.semverFilter') });
});

test('a terminal shows what is fetched and rendered', () => {
  merge(release('blog', '1.0.0'), release('blog', '2.0.0'));
  const lines: string[] = [];
  plan(['--fetch'], {
    environment: { XDG_CACHE_HOME: join(folder(), '.git/cache') },
    progress: (line) => lines.push(line),
  });
  expect([lines.includes('fetching blog 2.0.0'), lines.includes('rendering blog'), lines.at(-1)]).toEqual([
    true,
    true,
    '',
  ]);
});

test('prove takes the same units', () => {
  merge(release('set', '1.0.0'), {});
  const prove = (...args: string[]) =>
    JSON.parse(
      runCli(['prove', '.', '--no-cache', '--scenario', 'bootstrap', '--output', 'json', ...args], CORE).out,
    ) as Report;
  expect(prove()).toMatchObject({ sets: [], diagnostics: [{ advice: 'add --fetch' }] });
  expect(prove('--fetch')).toMatchObject({
    sets: [{ name: 'app1', unit: 'HelmRelease blog', where: { file: 'apps/blog.yaml' } }],
    diagnostics: [],
  });
});

test('the releases of a helmfile are those that helmfile renders, in each environment', () => {
  const files = (tag: string): Files => ({
    'environments.yaml':
      'environments:\n  dev: {values: [{extra: false}, env/all.yaml]}\n  prod: {values: [{extra: true}, env/all.yaml, env/prod.yaml.gotmpl]}\n',
    'env/all.yaml': `tag: ${tag}\ncache: {enabled: false}\n`,
    'env/prod.yaml.gotmpl': 'cache: {enabled: {{ eq .Environment.Name "prod" }}}\n',
    'helmfile.yaml.gotmpl': `bases: [environments.yaml]
---
templates:
  common:
    chart: ./chart
    values: ['values/{{\`{{ .Release.Name }}\`}}.yaml', values/all.yaml.gotmpl]
    missingFileHandler: Warn
releases:
- {name: blog, inherit: [{template: common}], set: [{name: suffix, value: set}]}
- {name: extra, inherit: [{template: common}], installed: {{ .Values.extra }}}
- {name: cache, inherit: [{template: common}], condition: cache.enabled}
`,
    'values/blog.yaml': 'suffix: file\nmiddle: own\n',
    'values/all.yaml.gotmpl': 'tag: {{ .Values.tag | upper }}-{{ .Environment.Name }}\n',
    'chart/Chart.yaml': 'apiVersion: v2\nname: chart\nversion: 1.0.0',
    'chart/templates/app.yaml': yaml(
      deployment('{{ .Release.Name }}', 'app:{{ .Values.tag }}.{{ .Values.middle }}.{{ .Values.suffix }}'),
    ),
  });
  merge(files('a'), files('b'));
  const real = ['dev', 'prod'].flatMap((environment) => {
    const output = execFileSync('helmfile', ['--quiet', '--environment', environment, 'template'], {
      encoding: 'utf8',
      env: { ...process.env, HOME: join(folder(), '.git') },
    });
    return objectsIn(output).map(
      (each: any) =>
        `release default/${each.metadata.name} in ${environment} ${each.spec.template.spec.containers[0].image.slice('app:'.length)}`,
    );
  });
  git('clean', '-fdq');
  const { objects, statuses } = plan();
  expect(objects.map(({ unit, changes }) => `${unit} ${changes![0].split(' -> ')[1]}`).sort()).toEqual(real.sort());
  expect([real.length, statuses]).toEqual([4, { 'env/all.yaml': 'judged' }]);
});

describe('the folder crds of a chart', () => {
  const definition = (kind: string, version: string, ...fields: string[]) =>
    yaml(
      resource('apiextensions.k8s.io/v1', 'CustomResourceDefinition', `${kind.toLowerCase()}s.example.com`, {
        spec: {
          group: 'example.com',
          names: { kind, plural: `${kind.toLowerCase()}s` },
          versions: [
            {
              name: version,
              served: true,
              storage: true,
              schema: {
                openAPIV3Schema: {
                  type: 'object',
                  properties: {
                    spec: {
                      type: 'object',
                      properties: Object.fromEntries(fields.map((name) => [name, { type: 'string' }])),
                    },
                  },
                },
              },
            },
          ],
        },
      }),
    );
  const custom = (kind: string, spec: object, version = 'v1') =>
    yaml(resource(`example.com/${version}`, kind, 'main', { spec }));
  const FIRST = {
    'crds/queue.yaml': definition('Queue', 'v1', 'size'),
    'templates/queue.yaml': custom('Queue', { size: 's' }),
  };
  const WIDER = { ...FIRST, 'crds/queue.yaml': definition('Queue', 'v1', 'size', 'mode') };
  const CHARTS = {
    'a new field': WIDER,
    'a new field in use': { ...WIDER, 'templates/queue.yaml': custom('Queue', { size: 's', mode: 'fast' }) },
    'a new kind in use': {
      ...FIRST,
      'crds/topic.yaml': definition('Topic', 'v1'),
      'templates/topic.yaml': custom('Topic', {}),
    },
    'a dropped version': {
      'crds/queue.yaml': definition('Queue', 'v2', 'size'),
      'templates/queue.yaml': custom('Queue', { size: 's' }, 'v2'),
    },
    'a dropped definition': { 'templates/queue.yaml': FIRST['templates/queue.yaml'] },
  };
  const versionOf = (name: string): string => `2.${Object.keys(CHARTS).indexOf(name)}.0`;
  const byFlux = (spec: object) => (version: string) => release('operator', version, spec);
  const TOOLS = {
    Flux: byFlux({}),
    CreateReplace: byFlux({ upgrade: { crds: 'CreateReplace' } }),
    Skip: byFlux({ install: { crds: 'Skip' } }),
    helmfile: (version: string) => ({
      'helmfile.yaml': helmfile(() => ({ url: http() }), version)['helmfile.yaml']!.replace(
        'vendor/blog',
        'vendor/operator',
      ),
    }),
  };

  beforeAll(() => {
    server.publish('operator', '0.9.0', {
      'templates/crds/queue.yaml': FIRST['crds/queue.yaml'],
      'templates/queue.yaml': FIRST['templates/queue.yaml'],
    });
    server.publish('operator', '1.0.0', FIRST);
    for (const [name, files] of Object.entries(CHARTS)) server.publish('operator', versionOf(name), files);
  });

  test.each<[keyof typeof CHARTS, keyof typeof TOOLS, string[], string]>([
    ['a new field', 'Flux', ['WAITS queues.example.com'], 'write upgrade.crds: CreateReplace in HelmRelease blog'],
    ['a new field in use', 'Flux', ['REJECTED main', 'WAITS queues.example.com'], 'unknown field "spec.mode"'],
    ['a new field in use', 'CreateReplace', ['CHANGES main'], 'Only the schema was checked for Queue main'],
    ['a new field in use', 'Skip', ['CHANGES main'], 'Not checked: Queue main'],
    ['a new kind in use', 'Flux', [], 'Only the schema was checked for Topic main'],
    ['a new kind in use', 'helmfile', ['REJECTED topics.example.com'], 'no matches for kind "Topic"'],
    ['a dropped version', 'CreateReplace', ['REJECTED queues.example.com'], '"v1": must appear in spec.versions'],
    ['a dropped definition', 'CreateReplace', [], 'Exit 0'],
  ])('%s, under %s', (chart, tool, rows, words) => {
    merge(TOOLS[tool]('1.0.0'), TOOLS[tool](versionOf(chart)));
    const exitCode = rows.some((row) => row.startsWith('REJECTED')) ? 1 : 0;
    expect(fetching()).toMatchObject({ rows, exitCode, text: expect.stringContaining(words) });
  });

  test('a definition that moves there from the templates is deleted, with its objects', () => {
    merge(TOOLS.CreateReplace('0.9.0'), TOOLS.CreateReplace('1.0.0'));
    expect(fetching()).toMatchObject({ rows: ['BREAKS queues.example.com'], exitCode: 1 });
  });

  test('a definition that the repository applies itself does not wait', () => {
    const own = { 'definitions/queue.yaml': WIDER['crds/queue.yaml'] };
    merge({ ...TOOLS.Flux('1.0.0'), ...own }, TOOLS.Flux(versionOf('a new field in use')));
    expect(fetching()).toMatchObject({ rows: ['CHANGES main'], exitCode: 0 });
  });
});

test('the substitution of Flux is seen in the output of kustomize, with its annotations', () => {
  const released = frozenText(join(__dirname, '../engines/postgresql/testdata/released-1.2.0.yaml.gz'));
  const applier = (spec: object): Files => ({ 'cluster/apps.yaml': yaml(kustomization('apps', './apps', spec)) });
  const files = { 'apps/db.yaml': released, 'apps/kustomization.yaml': 'resources: [db.yaml]\n' };
  merge({ ...files, ...applier({}) }, applier({ postBuild: { substitute: { STAGE: 'test' } } }));
  expect(plan()).toMatchObject({ exitCode: 1, text: expect.stringContaining(FLUX_SUBSTITUTES) });
  writeFileSync(
    'apps/kustomization.yaml',
    'resources: [db.yaml]\ncommonAnnotations: {kustomize.toolkit.fluxcd.io/substitute: disabled}\n',
  );
  expect(plan().text).not.toContain(FLUX_SUBSTITUTES);
});
