import type { Location } from '../../manifest/diagnostic';

/** A line of the input that is no part of an object. */
export interface PastedLine {
  readonly text: string;
  readonly where: Location;
  /** From a command above it, or `default`. */
  readonly namespace: string;
  /** The pod whose log the command above it prints. */
  readonly logOf?: string;
  /** Present if it is not pasted, but stands in the status of this object, such as `Application shop`. */
  readonly statusOf?: string;
  /** The further lines of a refusal, with the difference that the API server found. */
  readonly below?: string;
}
