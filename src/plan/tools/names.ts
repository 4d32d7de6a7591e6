/** The names of tools and appliers in sentences. */
import type { Controller } from './table';
import { typed } from '../../manifest/api/typed';
import type { Applier } from '../../manifest/applier';
import type { JsonObject } from '../../manifest/objects';

/** The program that acts on the objects. For a HelmRelease it is Helm, whose marks count. */
export const ACTOR: { readonly [Each in Controller]: string } = {
  'kubectl': 'kubectl apply',
  'Helm': 'Helm',
  'Flux HelmRelease': 'Helm',
  'Flux Kustomization': 'Flux',
  'Argo CD': 'Argo CD',
  'ApplicationSet': 'Argo CD',
};

export interface Named {
  readonly kind: string;
  readonly name: string;
  /** Empty if the manifest names none. */
  readonly namespace: string;
}

export function namedBy(manifest: JsonObject): Named {
  const { kind = '', metadata } = typed(manifest, 'KubernetesObject');
  return { kind, name: metadata?.name ?? '', namespace: metadata?.namespace ?? '' };
}

/** Such as `HelmRelease notes`. */
export function titleOf(applier: Applier): string {
  const { kind, name } = namedBy(applier.object);
  return kind === '' ? ownerOf(applier) : `${kind} ${name}`;
}

/** The release of an applier, or else the applier itself. */
export function ownerOf({ release, object: manifest }: Applier): string {
  const { kind, name } = namedBy(manifest);
  return release === undefined ? `${kind} ${name}` : `release ${release.name}`;
}

/** The applier with its ancestors, the root first. */
export const applierChain = (applier: Applier): Applier[] => [
  ...(applier.parent ? applierChain(applier.parent) : []),
  applier,
];

export const withReason = (sentence: string, reason: string): string =>
  reason === '' ? sentence : `${sentence} (${reason})`;
