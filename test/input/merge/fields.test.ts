/** Fields of Flux and Argo CD on plain folders. fields.suite.ts has those that need a chart. */
import {
  application,
  change,
  claim,
  deployment,
  type Files,
  kustomization,
  merge,
  OWN,
  plan,
  resource,
  yaml,
} from './repository';
import { inScratchRepository } from '../../cli/scratch-repository';

inScratchRepository();

const flux = (spec: object, ...others: object[]): Files => ({
  'cluster/blog.yaml': yaml(kustomization('blog', './blog', spec), ...others),
});
const argo = (source: object, spec = {}): Files => ({
  'cluster/blog.yaml': yaml(application('blog', { source: { repoURL: OWN, path: 'blog', ...source }, ...spec })),
});
const blog = (object: object): Files => ({ 'blog/app.yaml': yaml(object) });
const notChecked = () => (plan().notChecked ?? []).map(({ name }) => name);
const IGNORED = { ignoreDifferences: [{ kind: 'Deployment', jsonPointers: ['/spec'] }] };
const ignoring = (expression: string) =>
  argo(
    {},
    {
      ignoreDifferences: [{ kind: '*', jqPathExpressions: [expression] }],
      syncPolicy: { syncOptions: ['RespectIgnoreDifferences=true'] },
    },
  );

test.each<[Files, string[]]>([
  [flux({ interval: '1h', serviceAccountName: 'blog' }), []],
  [flux({ postBuild: { future: false } }), ['spec.postBuild.future of Kustomization blog']],
  [argo({ plugin: {} }), ['spec.source.plugin of Application blog']],
  [argo({}, IGNORED), []],
  [ignoring('.spec.template.spec.containers[]?.resources'), []],
  [ignoring('.spec.template.spec.containers[] | .image'), ['spec.ignoreDifferences of Application blog']],
  [flux({ ignore: [{ paths: ['/spec/replicas'] }] }), []],
  [flux({ ignore: [{ paths: ['/spec/template/spec/containers/0'] }] }), ['spec.ignore of Kustomization blog']],
  [
    argo({}, { ...IGNORED, syncPolicy: { syncOptions: ['RespectIgnoreDifferences=true'] } }),
    ['spec.ignoreDifferences of Application blog'],
  ],
  [
    argo({}, { syncPolicy: { syncOptions: ['Future=true'] } }),
    ['spec.syncPolicy.syncOptions.Future of Application blog'],
  ],
])('a bump below declaration %# names the fields that are not read', (declaration, names) => {
  merge({ ...declaration, ...blog(deployment('blog', 'blog:1')) }, blog(deployment('blog', 'blog:2')));
  expect(notChecked()).toEqual(names);
});

test('another cluster is not checked', () => {
  merge({ ...flux({}), ...blog(claim('posts')) }, flux({ kubeConfig: { secretRef: { name: 'edge' } } }));
  expect(notChecked()).toEqual(['spec.kubeConfig of Kustomization blog']);
});

test('a plugin may read any file of its folder', () => {
  merge({ ...argo({ plugin: {} }), ...blog(claim('posts')) }, { 'blog/sizes.txt': '1Gi' });
  expect(plan().statuses).toEqual({ 'blog/sizes.txt': 'not checked' });
});

test('a mark in commonMetadata counts', () => {
  const commonMetadata = { labels: { 'kustomize.toolkit.fluxcd.io/prune': 'disabled' } };
  merge({ ...flux({ commonMetadata }), ...blog(claim('posts')) }, blog(claim('files')));
  expect(plan().exitCode).toBe(0);
});

describe('postBuild', () => {
  const variables = (substitute: object) => flux({ postBuild: { substitute } });
  const script = (run: string, metadata = {}) =>
    blog(resource('v1', 'ConfigMap', 'start', { data: { run } }, metadata));

  test('applies functions', () => {
    merge({ ...variables({ APP: 'Blog' }), ...blog(claim('${APP,,}-files')) }, variables({ APP: 'Shop' }));
    expect(plan().rows).toEqual(['DATA LOSS blog-files']);
  });

  test.each([
    ['a variable', variables({ FOLDER: '/opt' })],
    ['an escape', script('cd $${FOLDER}/bin')],
    [
      'the annotation',
      script('cd ${FOLDER}/bin', { annotations: { 'kustomize.toolkit.fluxcd.io/substitute': 'disabled' } }),
    ],
    ['a source that only the cluster has', flux({ postBuild: { substituteFrom: [{ kind: 'Secret', name: 'all' }] } })],
  ])('fails for a variable that is not set, and not with %s', (_name, remedy) => {
    merge({ ...variables({ APP: 'blog' }), ...script('') }, script('cd ${FOLDER}/bin'));
    expect(plan()).toMatchObject({
      rows: ['REJECTED blog'],
      text: expect.stringContaining('FOLDER, which is not set'),
    });
    change(remedy);
    expect(plan().exitCode).toBe(0);
  });

  test('only names a variable that was not set before either, and still fails for a new mistake', () => {
    merge({ ...variables({ APP: 'blog' }), ...script('cd ${FOLDER}') }, script('cd ${FOLDER}/bin'));
    expect(plan()).toMatchObject({ exitCode: 0, text: expect.stringContaining('FOLDER, which is not set') });
    change(script('cd ${FOLDER}/${all[0]}'));
    expect(plan().rows).toEqual(['REJECTED blog']);
  });

  test('knows the keys of an encrypted Secret', () => {
    const secret = resource(
      'v1',
      'Secret',
      'all',
      { data: { HOST: 'ENC[a]' }, sops: {} },
      { namespace: 'flux-system' },
    );
    const declaration = flux({ postBuild: { substituteFrom: [{ kind: 'Secret', name: 'all' }] } }, secret);
    merge({ ...declaration, ...script('ping ${HOST}') }, script('ping ${HSOT}'));
    expect(plan().rows).toEqual(['REJECTED blog']);
  });

  test('drops the quotes around a variable, and reads no comment', () => {
    const settings = (data: string) => ({
      'blog/app.yaml': `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata:\n  ${data}\n`,
    });
    merge({ ...variables({ PORT: '80' }), ...settings('port: "80"') }, settings('port: "${PORT}"'));
    expect(plan().rows).toEqual(['REJECTED a']);
    change(settings('port: "80" # ${UNSET}'));
    expect(plan().exitCode).toBe(0);
  });
});

describe('a Kustomization gets a warning for a missing object:', () => {
  const CLUSTER = {
    'cluster/root.yaml': yaml(kustomization('flux-system', './cluster')),
    'cluster/storage.yaml': yaml(kustomization('storage', './storage')),
    'storage/settings.yaml': yaml(resource('v1', 'ConfigMap', 'sizes', {}, { namespace: 'shop' })),
    ...blog(claim('posts')),
    ...flux({ dependsOn: [{ name: 'storage' }, { name: 'of-another-repository' }] }),
  };

  test.each<[string, Files]>([
    ['Kustomization shop/storage', flux({ dependsOn: [{ name: 'storage', namespace: 'shop' }] })],
    ['Kustomization flux-system/storage', { 'cluster/storage.yaml': undefined }],
    ['ConfigMap flux-system/sizes', flux({ postBuild: { substituteFrom: [{ kind: 'ConfigMap', name: 'sizes' }] } })],
  ])('%s', (missing, edit) => {
    merge(CLUSTER, edit);
    expect(plan()).toMatchObject({ exitCode: 0, text: expect.stringMatching(`WARNING .* names ${missing}`) });
    change(flux({ dependsOn: [{ name: 'of-another-repository' }] }));
    expect(plan().rows).not.toContain('WARNING blog');
  });
});
