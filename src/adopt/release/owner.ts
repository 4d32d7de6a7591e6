/** The tool that deploys an object, as the labels and annotations of the object show it. */
import { chartOf, instanceOf } from './labels';
import type { StringMap } from '../../manifest/api/types';
import type { Tool } from '../../manifest/applier';
import { annotationsOf, labelsOf } from '../../manifest/metadata';
import type { WrittenObject } from '../../manifest/objects';

export interface Owner {
  readonly tool: Exclude<Tool, 'kubectl'>;
  /** The name of the release, HelmRelease, Kustomization or Application. */
  readonly name: string;
  /** Its namespace. Empty for an Application in the namespace of Argo CD, which its objects do not name. */
  readonly namespace: string;
  /** The name of Helm's release. Absent for the tools that keep no record with Helm. */
  readonly release?: string;
}

/** The field that names the owner. A tool may deploy with a later one of this list, so the first mark decides. */
export const OWNER_MARKS = [
  { tool: 'Argo CD', field: 'annotations', key: 'argocd.argoproj.io/tracking-id' },
  { tool: 'Argo CD', field: 'labels', key: 'argocd.argoproj.io/instance' },
  { tool: 'Flux HelmRelease', field: 'labels', key: 'helm.toolkit.fluxcd.io/name' },
  { tool: 'Flux Kustomization', field: 'labels', key: 'kustomize.toolkit.fluxcd.io/name' },
  { tool: 'Helm', field: 'annotations', key: 'meta.helm.sh/release-name' },
] as const;

/** The owner that has put its mark on the object. */
export function markedOwnerOf(object: WrittenObject): Owner | undefined {
  const fields = { labels: labelsOf(object.raw), annotations: annotationsOf(object.raw) };
  const mark = OWNER_MARKS.find(({ field, key }) => fields[field][key]);
  if (mark === undefined) return undefined;
  const { tool, field, key } = mark;
  const value = fields[field][key];
  if (tool === 'Argo CD') {
    // APPLICATION:GROUP/KIND:NAMESPACE/NAME, with NAMESPACE_APPLICATION outside of the namespace of Argo CD.
    const [name, namespace = ''] = value.split(':')[0].split('_').reverse();
    return { tool, name, namespace };
  }
  const namespace = fields[field][key.replace(/name$/, 'namespace')] ?? object.namespace;
  const release = tool === 'Flux Kustomization' ? undefined : (instanceOf(object) ?? value);
  return { tool, name: value, namespace, release };
}

export const isOfChart = (object: WrittenObject): boolean =>
  chartOf(object) !== undefined || labelsOf(object.raw)['app.kubernetes.io/managed-by'] === 'Helm';

/**
 * A rendered chart has no mark, and counts as a release of Helm: a step checks that. A live object without a mark was
 * applied by kubectl, or by an Argo CD that tracks objects by `app.kubernetes.io/instance`.
 */
export function ownerOf(set: WrittenObject, isLive: boolean): Owner | undefined {
  const name = instanceOf(set);
  const isRendered = !isLive && name !== undefined && isOfChart(set);
  return (
    markedOwnerOf(set) ?? (isRendered ? { tool: 'Helm', name, namespace: set.namespace, release: name } : undefined)
  );
}

export const isSameOwner = (a: Owner | undefined, b: Owner | undefined): boolean =>
  a?.tool === b?.tool && a?.name === b?.name && a?.namespace === b?.namespace;

const KINDS = {
  'Helm': 'release',
  'Flux HelmRelease': 'HelmRelease',
  'Flux Kustomization': 'Kustomization',
  'Argo CD': 'Application',
};

/** Such as `the HelmRelease shop`. */
export const ownerTitle = ({ tool, name }: Owner): string => `the ${KINDS[tool]} ${name}`;

const OWNER_KEYS = [
  /^(?:meta\.)?helm\.sh\/|^checksum\/|^(?:chart|heritage|app\.kubernetes\.io\/(?:managed-by|version))$/,
  /^argocd\.argoproj\.io\/(?:tracking-id|instance|installation-id)$/,
  /^(?:helm|kustomize)\.toolkit\.fluxcd\.io\/name(?:space)?$/,
];

/** Labels and annotations that say which tool or chart made an object, or that make Helm restart pods. */
export const isOwnerKey = (key: string): boolean => OWNER_KEYS.some((pattern) => pattern.test(key));

export const withoutOwner = (map: StringMap): StringMap =>
  Object.fromEntries(Object.entries(map).filter(([key]) => !isOwnerKey(key)));

/** The reason in the ledger for such a label or annotation. */
export const OWNER_IS_GONE = 'the old owner no longer manages the object';
