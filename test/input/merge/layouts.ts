/** The property that the change of one application reports nothing about another, and the layouts that it is tried on. */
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
import { git } from '../../cli/scratch-repository';

/** The files of an application with these manifests. */
type Layout = (name: string, manifests: string) => Files;

const folder: Layout = (name, manifests) => ({ [`apps/${name}/app.yaml`]: manifests });
const kustomized: Layout = (name, manifests) => ({
  ...folder(name, manifests),
  [`apps/${name}/kustomization.yaml`]: 'resources: [app.yaml]',
});
const chart: Layout = (name, manifests) => ({
  [`apps/${name}/Chart.yaml`]: `apiVersion: v2\nname: ${name}\nversion: 1.0.0`,
  [`apps/${name}/templates/app.yaml`]: manifests,
});

const declared =
  (layout: Layout, declare: (name: string) => object): Layout =>
  (name, manifests) => ({ ...layout(name, manifests), [`cluster/${name}.yaml`]: yaml(declare(name)) });

const byFlux = (name: string) => kustomization(name, `./apps/${name}`);
const byArgo = (name: string) => application(name, { source: { repoURL: OWN, path: `apps/${name}` } });
const bySet = (name: string) =>
  resource('argoproj.io/v1alpha1', 'ApplicationSet', name, {
    spec: { generators: [{ list: { elements: [{ name }] } }], template: byArgo('{{name}}') },
  });
const byRelease = (name: string) =>
  resource('helm.toolkit.fluxcd.io/v2', 'HelmRelease', name, {
    spec: { chart: { spec: { chart: `./apps/${name}`, sourceRef: { kind: 'GitRepository', name: 'flux-system' } } } },
  });

/** These need no program. */
export const PLAIN_LAYOUTS: Record<string, Layout> = {
  'a folder': folder,
  'a folder of Flux': declared(folder, byFlux),
  'a folder of Argo CD': declared(folder, byArgo),
  'a folder of an ApplicationSet': declared(folder, bySet),
};

export const RENDERED_LAYOUTS: Record<string, Layout> = {
  'a kustomization': kustomized,
  'a kustomization of Flux': declared(kustomized, byFlux),
  'a kustomization of Argo CD': declared(kustomized, byArgo),
  'a chart': chart,
  'a chart of Flux': declared(chart, byRelease),
  'a chart of Argo CD': declared(chart, byArgo),
  'a helmfile': (name, manifests) => ({
    ...chart(name, manifests),
    [`releases/${name}/helmfile.yaml`]: `releases:\n- {name: ${name}, chart: ../../apps/${name}}`,
  }),
};

const manifestsOf = (name: string, tag: number, claimName = name): string =>
  yaml(deployment(name, `${name}:1.${tag}`, claimName), claim(claimName));

/** An application in each layout, with manifests beside and below it that its tool may not apply. */
function bystanders(): Files {
  const layouts = Object.values({ ...PLAIN_LAYOUTS, ...RENDERED_LAYOUTS });
  const all = layouts.map((layout, index) => {
    const name = `bystander${index}`;
    return {
      ...layout(name, manifestsOf(name, 1)),
      [`apps/${name}/trial.yaml`]: yaml(claim(`${name}-trial`)),
      [`apps/${name}/manual/restore.yaml`]: yaml(claim(`${name}-restore`)),
    };
  });
  return Object.assign({}, ...all);
}

export const ROOTS: Record<string, Files> = {
  'nothing': {},
  'Flux': { 'cluster/root.yaml': yaml(kustomization('flux-system', './cluster')) },
  'Argo CD': { 'root.yaml': yaml(application('root', { source: { repoURL: OWN, path: 'cluster' } })) },
};

/** Adds an application, bumps it, renames its claim and removes it. */
export function expectIsolation(layout: Layout, root: Files): void {
  const added = layout('blog', manifestsOf('blog', 1));
  const edits: Files[] = [
    added,
    layout('blog', manifestsOf('blog', 2)),
    layout('blog', manifestsOf('blog', 2, 'posts')),
    Object.fromEntries(Object.keys(added).map((path) => [path, undefined])),
  ];
  merge({ ...root, ...bystanders() }, {});
  for (const edit of edits) {
    change(edit);
    const { text, rows } = plan();
    expect(text).toContain('blog');
    expect(text).not.toContain('bystander');
    if (edit === edits[1]) expect(rows).toEqual(['ROLLS blog']);
    git('add', '-A');
    git('commit', '-qm', 'edit');
  }
}
