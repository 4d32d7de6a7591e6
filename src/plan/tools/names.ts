/** The names of tools and appliers in sentences. */
import type { Controller } from './row';
import type { Applier } from '../../manifest/applier';
import { identify } from '../../manifest/metadata';

/** The program that acts on the objects. For a HelmRelease it is Helm, whose marks count. */
export const ACTOR: { readonly [Each in Controller]: string } = {
  'kubectl': 'kubectl apply',
  'Helm': 'Helm',
  'Flux HelmRelease': 'Helm',
  'Flux Kustomization': 'Flux',
  'Argo CD': 'Argo CD',
  'ApplicationSet': 'Argo CD',
};

/** Such as `HelmRelease notes`. */
export function titleOf(applier: Applier): string {
  const { kind, name } = identify(applier.object);
  return kind === '' ? ownerOf(applier) : `${kind} ${name}`;
}

/** The release of an applier, or else the applier itself. */
export function ownerOf({ release, object: manifest }: Applier): string {
  const { kind, name } = identify(manifest);
  return release === undefined ? `${kind} ${name}` : `release ${release.name}`;
}

/** The applier with its ancestors, the root first. */
export const applierChain = (applier: Applier): Applier[] => [
  ...(applier.parent ? applierChain(applier.parent) : []),
  applier,
];

export const withReason = (sentence: string, reason: string): string =>
  reason === '' ? sentence : `${sentence} (${reason})`;
