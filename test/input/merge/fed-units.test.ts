/**
 * Goal: if a changed file feeds a unit, the plan judges that unit or lists it as not checked. Method: random
 * repositories, in which each changed file gives one workload another image. The property holds with and without helm
 * and kustomize on the PATH.
 */
import {
  application,
  change,
  deployment,
  type Files,
  kustomization,
  merge,
  OWN,
  plan,
  resource,
  yaml,
} from './repository';
import { IS_THOROUGH } from '../../breadth';
import { inScratchRepository } from '../../cli/scratch-repository';
import { scatteredRandom } from '../../cluster/problems';

inScratchRepository();

const IMAGE = 'server:1.0';
const REMOTE_CHART = { repoURL: 'https://charts.example.invalid', chart: 'server', targetRevision: '1.0.0' };

/** The file with `IMAGE` feeds the workload of this name. */
type Part = (name: string) => { readonly files: Files; readonly source?: object };

const valuesOf = (name: string): Files => ({ [`values/${name}.yaml`]: `image: ${IMAGE}` });
const folderOf = (name: string): Files => ({ [`apps/${name}/app.yaml`]: yaml(deployment(name, IMAGE)) });
const chartOf = (name: string): Files => ({
  [`apps/${name}/Chart.yaml`]: `apiVersion: v2\nname: ${name}\nversion: 1.0.0`,
  [`apps/${name}/templates/app.yaml`]: yaml(deployment(name, '{{ .Values.image }}')),
});
const own = (name: string, fields: object = {}) => ({ repoURL: OWN, path: `apps/${name}`, ...fields });
const valuesFile = (name: string) => ({ helm: { valueFiles: [`$values/values/${name}.yaml`] } });

const ARGO_SOURCES: Part[] = [
  (name) => ({ files: folderOf(name), source: own(name) }),
  (name) => ({ files: folderOf(name), source: own(name, { directory: { recurse: true } }) }),
  (name) => ({ files: valuesOf(name), source: { ...REMOTE_CHART, ...valuesFile(name) } }),
  (name) => ({
    files: valuesOf(name),
    source: { repoURL: 'https://git.example.invalid/vendor.git', path: 'chart', ...valuesFile(name) },
  }),
  (name) => ({
    files: { [`values/${name}.txt`]: IMAGE },
    source: { ...REMOTE_CHART, helm: { fileParameters: [{ name: 'image', path: `$values/values/${name}.txt` }] } },
  }),
  (name) => ({ files: {}, source: { ...REMOTE_CHART, chart: name, helm: { valuesObject: { image: IMAGE } } } }),
  (name) => ({ files: { ...chartOf(name), ...valuesOf(name) }, source: own(name, valuesFile(name)) }),
  (name) => ({
    files: { ...folderOf(name), [`apps/${name}/kustomization.yaml`]: 'resources: [app.yaml]' },
    source: own(name),
  }),
  (name) => ({
    files: { [`apps/${name}/app.jsonnet`]: JSON.stringify(deployment(name, IMAGE)) },
    source: own(name),
  }),
  (name) => ({
    files: { [`apps/${name}/image.txt`]: IMAGE },
    source: own(name, { plugin: { name: 'templates' } }),
  }),
];

function releaseOf(name: string, chart: object, spec: object): string {
  return yaml(
    resource('source.toolkit.fluxcd.io/v1', 'HelmRepository', name, { spec: { url: REMOTE_CHART.repoURL } }),
    resource('helm.toolkit.fluxcd.io/v2', 'HelmRelease', name, {
      spec: { chart: { spec: { chart: 'server', sourceRef: { kind: 'HelmRepository', name }, ...chart } }, ...spec },
    }),
  );
}

const variablesOf = (name: string): Files => ({
  [`cluster/${name}-variables.yaml`]: yaml(
    resource('v1', 'ConfigMap', name, { data: { image: IMAGE } }, { namespace: 'flux-system' }),
  ),
});

const valuesFrom = (kind: string, field: string, folder: string) => (name: string) => ({
  [`apps/${name}/release.yaml`]: releaseOf(name, {}, { valuesFrom: [{ kind, name }] }),
  [`${folder}/${name}/values.yaml`]: yaml(
    resource('v1', kind, name, { [field]: { 'values.yaml': `image: ${IMAGE}` } }),
  ),
});

const FLUX_FOLDERS: ((name: string) => Files)[] = [
  folderOf,
  valuesFrom('ConfigMap', 'data', 'apps'),
  valuesFrom('ConfigMap', 'data', 'cluster'),
  valuesFrom('Secret', 'stringData', 'apps'),
  (name) => ({ ...variablesOf(name), [`apps/${name}/app.yaml`]: yaml(deployment(name, '${image}')) }),
  (name) => ({
    ...variablesOf(name),
    [`apps/${name}/release.yaml`]: releaseOf(name, {}, { values: { image: '${image}' } }),
  }),
];

function randomRepository(seed: number): Files {
  const next = scatteredRandom(seed);
  const names = ['blog', 'wiki', 'mail'].slice(0, 1 + next(3));
  if (seed % 4 === 0) {
    const folders = names.map((name) => {
      const postBuild = { substituteFrom: [{ kind: 'ConfigMap', name, optional: true }] };
      const declaration = yaml(kustomization(name, `./apps/${name}`, { postBuild }));
      return { ...FLUX_FOLDERS[next(FLUX_FOLDERS.length)](name), [`cluster/${name}.yaml`]: declaration };
    });
    return Object.assign({ 'cluster/root.yaml': yaml(kustomization('flux-system', './cluster')) }, ...folders);
  }
  const parts = names.map((name) => ARGO_SOURCES[next(ARGO_SOURCES.length)](name));
  const sources = parts.map(({ source }) => source);
  sources.splice(next(sources.length + 1), 0, { repoURL: OWN, ref: 'values' });
  const generated = resource('argoproj.io/v1alpha1', 'ApplicationSet', 'shop', {
    spec: { generators: [{ list: { elements: [{ name: 'shop' }] } }], template: application('{{name}}', { sources }) },
  });
  return Object.assign(
    { 'cluster/shop.yaml': yaml(next(3) === 0 ? generated : application('shop', { sources })) },
    next(2) === 0 && { 'root.yaml': yaml(application('root', { source: { repoURL: OWN, path: 'cluster' } })) },
    ...parts.map(({ files }) => files),
  );
}

const SEEDS = Array.from({ length: IS_THOROUGH ? 300 : 32 }, (_, index) => index + 1);

test.each(SEEDS)('each changed file of repository %d shows its effect, or is not checked', (seed) => {
  const files = randomRepository(seed);
  merge(files, {});
  const feeding = Object.keys(files).filter((path) => files[path]!.includes(IMAGE));
  expect(feeding).not.toEqual([]);
  const missed = feeding.flatMap((path) => {
    change({ ...files, [path]: files[path]!.replace(IMAGE, 'server:1.1') });
    const { rows, statuses, notChecked = [], text } = plan();
    const isJudged = rows.some((row) => row.startsWith('ROLLS') && path.includes(row.split(' ')[1]));
    const isListed = statuses[path] === 'not checked' && notChecked.length > 0 && !text.includes('nothing changes');
    return isJudged || isListed ? [] : [`${path} is ${statuses[path]}: ${text} ${files['cluster/shop.yaml']}`];
  });
  expect(missed).toEqual([]);
});
