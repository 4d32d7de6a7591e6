/** The manifests of trials, and the units that `plan` gets for them. */
import type { Applier } from '../../src/manifest/applier';
import type { Controller } from '../../src/plan/tools/row';
import type { PlanUnit } from '../../src/plan/units/unit';
import { read } from '../plan/manifests';

export type Manifest = Record<string, any>;

/** One version of a unit. */
export interface Version {
  readonly objects: readonly Manifest[];
  /** Merged into the Kustomization, HelmRelease, Application, ApplicationSet or entry of the helmfile. */
  readonly settings?: Manifest;
  /** The name of the chart. */
  readonly chart?: string;
}

export const merged = (under: Manifest, over: Manifest = {}): Manifest => ({
  ...under,
  ...Object.fromEntries(
    Object.entries(over).map(([key, value]) => [
      key,
      value?.constructor === Object && under[key] !== undefined ? merged(under[key], value) : value,
    ]),
  ),
});

export const yamlOf = (objects: readonly Manifest[]): string =>
  objects.map((each) => `${JSON.stringify(each)}\n`).join('---\n');

const WITHOUT_NAMESPACE = ['CustomResourceDefinition', 'Namespace'];

export const inNamespace = (namespace: string, objects: readonly Manifest[]): Manifest[] =>
  objects.map((each) => (WITHOUT_NAMESPACE.includes(each.kind) ? each : merged({ metadata: { namespace } }, each)));

export const FINALIZER = 'resources-finalizer.argocd.argoproj.io';

/** @param repository the folder of a git repository, whose root has the manifests */
export const application = (name: string, repository: string): Manifest => ({
  apiVersion: 'argoproj.io/v1alpha1',
  kind: 'Application',
  metadata: { name, namespace: 'argocd', finalizers: [FINALIZER] },
  spec: {
    project: 'default',
    source: { repoURL: `file://${repository}`, path: '.', targetRevision: 'HEAD' },
    destination: { server: 'https://kubernetes.default.svc', namespace: name },
    syncPolicy: { automated: { prune: true }, retry: { limit: 0 } },
  },
});

/** Generates the Application if its list has an element. */
export const applicationSet = ({ metadata: { name }, spec }: Manifest, elements: readonly Manifest[]): Manifest => ({
  apiVersion: 'argoproj.io/v1alpha1',
  kind: 'ApplicationSet',
  metadata: { name, namespace: 'argocd' },
  spec: { generators: [{ list: { elements } }], template: { metadata: { name }, spec } },
});

export const kustomization = (name: string, namespace: string): Manifest => ({
  apiVersion: 'kustomize.toolkit.fluxcd.io/v1',
  kind: 'Kustomization',
  metadata: { name, namespace },
  spec: { interval: '1h', prune: true, sourceRef: { kind: 'GitRepository', name } },
});

const helmRelease = (name: string): Manifest => ({
  apiVersion: 'helm.toolkit.fluxcd.io/v2',
  kind: 'HelmRelease',
  metadata: { name: 'app', namespace: name },
  spec: { interval: '1h' },
});

export const applier = (tool: Applier['tool'], object: Manifest, more: Partial<Applier> = {}): Applier => ({
  tool,
  object,
  where: { file: 'applier.yaml', line: 1, column: 1 },
  ...more,
});

/** @param name of the trial, and of its namespace */
export function applierOf(tool: Controller, name: string, version: Version, repository = '/repository'): Applier {
  const { settings = {}, chart = 'app' } = version;
  switch (tool) {
    case 'Argo CD':
      return applier(tool, merged(application(name, repository), settings));
    case 'ApplicationSet': {
      const set = merged(applicationSet(application(name, repository), [{ element: 'only' }]), settings);
      const generated = { apiVersion: set.apiVersion, kind: 'Application', ...set.spec.template };
      return applier('Argo CD', generated, { parent: applier('Argo CD', set) });
    }
    case 'Flux Kustomization':
      return applier(tool, merged(kustomization('app', name), settings));
    case 'Flux HelmRelease': {
      const object = merged(helmRelease(name), settings);
      const { releaseName = 'app', targetNamespace: namespace = name, storageNamespace = name } = object.spec;
      return applier(tool, object, { release: { name: releaseName, namespace, storageNamespace, chart } });
    }
    case 'Helm': {
      const entry = merged({ name: 'app', namespace: name, chart: './chart' }, settings);
      return applier(tool, entry, { release: { name: entry.name, namespace: name, storageNamespace: name, chart } });
    }
    default:
      return applier(tool, {});
  }
}

export const sideOf = (objects: readonly Manifest[], by?: Applier): PlanUnit['before'] => ({
  ...read(yamlOf(objects)),
  ...(objects.length === 0 && { diagnostics: [] }),
  ...(by && { applier: by }),
});
