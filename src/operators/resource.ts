/** The fields of an entry in `resources/`: facts about a custom resource or a ConfigMap, each with its source. */
import type { Fact } from '../images/fact';
import type { Json, JsonObject } from '../manifest/json';

/** Everything that the update of an object needs. */
export interface Rows {
  /** The operator's name in sentences. */
  readonly operator: string;
  /** Values of absent fields, by path. Writing one out is no change. */
  readonly defaults?: { readonly [path: string]: Json };
  /** The claims that the operator creates for an object. */
  readonly claims?: Claims;
  /** A changed field gets the first row that matches it. A field without a row is reported as not checked. */
  readonly fields: readonly FieldRule[];
}

export interface Resource extends Rows {
  readonly group: string;
  readonly kind: string;
  /** Data outside of claims that are deleted with the object, such as a topic. */
  readonly contents?: Contents;
  /** Whether a new object begins with the data of another one, or of a backup. @default - it begins empty */
  readonly isRestored?: (object: JsonObject) => boolean;
  /** The course of a deletion, if the operator does more than to delete what the object owns. */
  readonly removal?: Fact & { readonly says: string };
}

/** A ConfigMap that an operator reads through the API, so that no pod names it. */
export interface Settings extends Rows {
  readonly configMap: string;
  /** The key with a YAML document, whose fields the rows find below `spec`. */
  readonly key?: string;
}

export interface Claims extends Fact {
  readonly of: (object: JsonObject) => readonly ClaimGroup[];
  /** The names hold only for some objects, because the operator picks the numbers in them. */
  readonly areExamples?: true;
  /** The way to remove the object and keep its claims, if a field of the object does that. */
  readonly keep?: string;
}

/** The claims of one volume of all replicas. */
export interface ClaimGroup {
  readonly names: readonly string[];
  /** Empty for the default class. */
  readonly storageClass: string;
  readonly isDeletedWithObject: boolean;
  /** Whether a claim is deleted when the object stays, but no longer has its replica or volume. */
  readonly isDeletedWhenUnused: boolean;
}

export interface Contents extends Fact {
  /** Such as `topic orders`. Undefined if deleting this object deletes nothing. */
  readonly of: (object: JsonObject) => string | undefined;
  readonly keep: string;
}

export type Effect =
  /** An admission webhook refuses the whole object as invalid. */
  | 'refused'
  /** The API server stores the object, but the operator reports an error and does not apply the change. */
  | 'blocked'
  /** The operator starts the change, and it fails. */
  | 'breaks'
  /** All claims are deleted, and the pods get new ones. */
  | 'wipes'
  /** The pods get other claims, or none. The old ones stay. */
  | 'detaches'
  /** Replicas or volumes with data of their own are removed. `isDeletedWhenUnused` decides about their claims. */
  | 'abandons'
  /** All pods stop, and the data are converted for good. */
  | 'converts'
  | 'restarts'
  /** Replicas are added or removed. The others have the data of removed ones. */
  | 'scales'
  /** Running pods and existing claims stay as they are, by design. */
  | 'ignored'
  /** The change is applied without a restart. */
  | 'online'
  /** There is nothing to report. */
  | 'none';

export interface FieldRule extends Fact {
  /** Fields, each with all below it. `*` is any key of a map, or any item of a list (see `childrenOf`). */
  readonly paths: readonly string[];
  /** @default - the row matches every change of these fields */
  readonly when?: (change: FieldChange) => boolean;
  readonly effect: Effect;
  /** The effect. For `refused`, it completes "OPERATOR refuses". */
  readonly says: string | ((change: FieldChange) => string);
  /** The remedy. */
  readonly instead?: string;
  /** If all pods stop together: the path below which other changes need no restart of their own. */
  readonly stopsAll?: (change: FieldChange) => readonly string[] | undefined;
}

/** A field that a row names, with the objects around it. */
export interface FieldChange {
  readonly path: readonly string[];
  readonly from: Json | undefined;
  readonly to: Json | undefined;
  /** The whole objects, with `defaults`. */
  readonly old: JsonObject;
  readonly new: JsonObject;
}
