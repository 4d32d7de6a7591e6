/** The form of a row of table.ts, and the groups of tools that rows name. */
import type { Condition } from './conditions';
import type { Tool } from '../../manifest/applier';

/** The objects of an ApplicationSet are its Applications, and it has rules of its own for them. */
export type Controller = Tool | 'ApplicationSet';

/** The events, each with its possible effects. */
export interface Effects {
  /** The new manifests lack an object. */
  readonly dropped: 'keeps' | 'deletes';
  /** The Kustomization, HelmRelease, Application or entry of a helmfile is removed. */
  readonly removed: 'leaves' | 'uninstalls';
  /** It stays, with other settings. */
  readonly reconfigured: 'uninstalls' | 'fails';
  /** All objects are uninstalled: the event of each of them. */
  readonly uninstalled: 'keeps' | 'deletes';
  /** An object is in both versions. Without a row, it is updated. */
  readonly synced: 'drops' | 'skips' | 'recreates' | 'replaces' | 'fails';
  /** The API server answers an update with Invalid. */
  readonly refused: 'recreates' | 'uninstalls' | 'fails';
  /** The API server refuses an object while a release is installed. */
  readonly install: 'uninstalls' | 'fails';
  /** An object is larger than the annotation of client-side `kubectl apply` may be. Without a row, it is refused. */
  readonly large: 'applies';
}

export type Event = keyof Effects;

export interface Row<E extends Event = Event> {
  readonly id: string;
  readonly tools: readonly Controller[];
  readonly when: readonly Condition[];
  readonly effect: Effects[E];
  /** The case in which an object that is kept is deleted after all. */
  readonly unless?: string;
  /** The way to prevent the effect. */
  readonly advice?: string;
  /** The annotation, as `KEY=VALUE`, that prevents the effect if kubectl sets it on the live object. */
  readonly annotate?: string;
  /** The consequences for the other objects. */
  readonly rest?: string;
  readonly source: string;
  /** The decision was read in the source, and no test runs the controller that makes it. */
  readonly isRead?: true;
}

export const ARGO: readonly Controller[] = ['Argo CD'];
export const KUSTOMIZATION: readonly Controller[] = ['Flux Kustomization'];
export const HELM_RELEASE: readonly Controller[] = ['Flux HelmRelease'];
export const HELMFILE: readonly Controller[] = ['Helm'];
/** helm-controller upgrades and uninstalls with Helm's library. */
export const HELM: readonly Controller[] = ['Helm', 'Flux HelmRelease'];
