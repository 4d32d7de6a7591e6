/** What the old pods, volumes and backups leave to the new manifests. Only `plan` knows that. */
import type { Place } from '../environment/outages/ground';
import type { Sentence } from '../manifest/diagnostic';

export interface Crowd {
  /** The most pods that one node or zone can have after the change. */
  readonly most: number;
  readonly why: Sentence;
}

export interface Inherited {
  /** Undefined if the new rules alone decide where the pods run. */
  readonly crowdIn: (place: Place) => Crowd | undefined;
  /** Present if the volumes may be too uneven for a required spread. */
  readonly unevenness?: Sentence;
  /** The schedule of the old backups. */
  readonly schedule?: { readonly schedule: string; readonly timeZone?: string };
}
