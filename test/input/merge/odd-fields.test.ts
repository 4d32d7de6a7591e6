/** Objects of Flux and Argo CD are not admitted, so their fields can have any type. */
import { application, deployment, kustomization, merge, OWN, plan, resource, yaml } from './repository';
import type { Json } from '../../../src/manifest/json';
import { inScratchRepository } from '../../cli/scratch-repository';

inScratchRepository();

const blog = (image: string) => ({ 'apps/blog/app.yaml': yaml(deployment('blog', image)) });

const applicationSet = (generator: object) =>
  resource('argoproj.io/v1alpha1', 'ApplicationSet', 'apps', {
    spec: {
      generators: [generator],
      template: application('{{name}}', { source: { repoURL: OWN, path: 'apps/{{name}}' } }),
    },
  });

test.each<[Json]>([['In'], [[null]], [[{ key: 'name', operator: 'NotIn', values: 'wiki' }]]])(
  'a generator whose selector has matchExpressions: %j has a plan',
  (matchExpressions) => {
    const generator = { list: { elements: [{ name: 'blog' }] }, selector: { matchExpressions } };
    merge({ 'argo/apps.yaml': yaml(applicationSet(generator)), ...blog('blog:1') }, blog('blog:2'));
    expect(plan().rows).toEqual(['ROLLS blog']);
  },
);

test('a variable of Flux without a value is empty, and not the word null', () => {
  const flux = kustomization('blog', './apps/blog', { postBuild: { substitute: { SUFFIX: null } } });
  merge({ 'clusters/prod/apps.yaml': yaml(flux), ...blog('blog:1${SUFFIX}') }, blog('blog:2${SUFFIX}'));
  expect(plan().objects.flatMap(({ changes = [] }) => changes)).toEqual(['image blog:1 -> 2']);
});

test.each<[Json]>([[null], [1], ['x'], [[null]], [{ x: null }]])(
  'declarations with %j in their fields have a plan',
  (odd) => {
    const source = { repoURL: OWN, path: 'apps/blog', directory: odd, helm: { parameters: odd, valueFiles: odd } };
    const declarations = [
      kustomization('blog', './apps/blog', { sourceRef: odd, postBuild: { substitute: odd, substituteFrom: odd } }),
      application('blog', { source, sources: odd, destination: odd, syncPolicy: odd }),
      applicationSet({ git: { repoURL: OWN, directories: odd, files: odd }, selector: odd }),
      resource('helm.toolkit.fluxcd.io/v2', 'HelmRelease', 'notes', {
        spec: { chart: odd, chartRef: odd, valuesFrom: odd, postRenderers: odd, upgrade: odd },
      }),
    ];
    merge(blog('blog:1'), { 'clusters/prod/apps.yaml': yaml(...declarations) });
    expect(plan(['--no-render']).statuses).toHaveProperty(['clusters/prod/apps.yaml']);
  },
);
