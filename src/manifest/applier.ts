import { typed } from './api/typed';
import type { HelmfileRelease, HelmReleaseSpec } from './api/types';
import type { Location } from './diagnostic';
import type { JsonObject } from './json';

/** The programs that apply manifests. helmfile runs Helm, and an ApplicationSet is part of Argo CD. */
export type Tool = 'kubectl' | 'Helm' | 'Flux Kustomization' | 'Flux HelmRelease' | 'Argo CD';

/** The tool that applies a unit, as one version of the repository declares it. */
export interface Applier {
  readonly tool: Tool;
  /**
   * The Kustomization, HelmRelease, Application or ApplicationSet as the cluster gets it: after the patches and
   * variables of its parent. For helmfile it is the entry of `releases`, with `helmDefaults` filled in.
   */
  readonly object: JsonObject;
  /** The place in the repository that declares it. */
  readonly where: Location;
  /** Present if Helm keeps a record of the release. Argo CD and kustomize only render charts. */
  readonly release?: Release;
  /** The applier of `object`, or the ApplicationSet that generates it. Absent if the repository does not say. */
  readonly parent?: Applier;
  /** Only in the old version: the new one does not declare this object or release. */
  readonly isRemoved?: true;
}

export interface Release {
  readonly name: string;
  /** The namespace of its objects. */
  readonly namespace: string;
  /** The namespace of Helm's records. */
  readonly storageNamespace: string;
  /** The name in Chart.yaml. */
  readonly chart: string;
}

export const helmReleaseSpec = ({ object }: Applier): HelmReleaseSpec => typed(object.spec, 'HelmReleaseSpec');

export const helmfileRelease = ({ object }: Applier): HelmfileRelease => typed(object, 'HelmfileRelease');

/** Both a Kustomization and a HelmRelease of Flux can be suspended. */
export const isSuspended = ({ object }: Applier): boolean => typed(object, 'FluxKustomization').spec?.suspend === true;
