import type { ChartWorkload } from './chart-workload';
import type { Ledger } from './ledger';
import type { Owner } from './owner';
import type { JsonObject } from '../../manifest/json';
import type { WrittenObject } from '../../manifest/objects';
import type { Adopter } from '../engines/adopter';

/** The sets to adopt, and the objects around them. */
export interface Release {
  readonly namespace: string;
  /** The objects of the input, without what the API server adds, and without those that controllers make. */
  readonly all: readonly WrittenObject[];
  /** The objects of `all` that are in the namespace. */
  readonly objects: readonly WrittenObject[];
  readonly sets: readonly WrittenObject[];
  /** The pod template of a set exactly as the input has it. Its spelling decides whether pods restart. */
  readonly templateOf: (set: WrittenObject) => JsonObject;
  /** Absent if the objects show no tool. */
  readonly owner?: Owner;
  /** Present if the sets run an image of Bitnami that an engine takes over. */
  readonly bitnami?: { readonly adopter: Adopter; readonly servers: readonly ChartWorkload[] };
  readonly ledger: Ledger;
}
