/** The annotations of a PostgreSQL that follows another. The servers read and write them too. */
import { parseAssignments } from './assignments';
import type { JsonObject } from './json';
import { annotationOf } from './metadata';

/** On the StatefulSet: a line `NAME=VALUE` for each field of `Follows`. */
export const FOLLOWS_ANNOTATION = 'cdk8s-stateful/follows';

/** On the pod of the standby leader: `at=SECONDS lag=SECONDS`, from the last answer of the source. */
export const FOLLOWING_ANNOTATION = 'cdk8s-stateful/following';

/** The names of the sessions that the leader of a follower holds for the alerts. */
export const STOPPED_SESSION = 'cdk8s-stateful-not-following';
export const BEHIND_SESSION = 'cdk8s-stateful-follower-behind';

/** The lag from which a follower counts as behind, in seconds. */
export const FOLLOWER_MAX_LAG = 60;

export interface Follows {
  /** The name of a source that is a database. */
  readonly database?: string;
  /** The namespace of that database, if it is another. */
  readonly namespace?: string;
  /** The place of a source that is a bucket. */
  readonly place?: string;
  readonly history?: string;
  /** `planned` or `after-loss`. */
  readonly takeover?: string;
}

export const readFollows = (set: JsonObject): Follows => parseAssignments(annotationOf(set, FOLLOWS_ANNOTATION)) ?? {};

/** Whether the database is meant to take no writes. */
export function takesNoWrites({ raw }: { readonly raw: JsonObject }): boolean {
  const { database, place, takeover } = readFollows(raw);
  return (database ?? place) !== undefined && takeover === undefined;
}
