/** The labels and annotations whose keys begin with the name of this package. */
import * as annotations from './annotations';
import { FOLLOWING_ANNOTATION, FOLLOWS_ANNOTATION } from './follows';
import * as guards from './guards/names';
import { type Json, type JsonObject, objectOrEmpty } from './json';

export interface OwnKey {
  readonly key: string;
  readonly value: Json | undefined;
  /** The path of its labels or annotations. */
  readonly path: readonly (string | number)[];
}

const OWN = /^cdk8s.?stateful/i;

/** The keys in the metadata of an object, of its pod template and of its volumeClaimTemplates. */
export function ownKeysIn(raw: JsonObject): OwnKey[] {
  const { template, volumeClaimTemplates } = objectOrEmpty(raw.spec);
  const claims = Array.isArray(volumeClaimTemplates) ? volumeClaimTemplates : [];
  const places: readonly (readonly [Json | undefined, OwnKey['path']])[] = [
    [raw, []],
    [template, ['spec', 'template']],
    ...claims.map((claim, index) => [claim, ['spec', 'volumeClaimTemplates', index]] as const),
  ];
  return places.flatMap(([object, path]) =>
    ['annotations', 'labels'].flatMap((field) =>
      Object.entries(objectOrEmpty(objectOrEmpty(objectOrEmpty(object).metadata)[field]))
        .filter(([key]) => OWN.test(key))
        .map(([key, value]) => ({ key, value, path: [...path, 'metadata', field] })),
    ),
  );
}

/** Also true for the misspellings of that word, in any language that begins it alike. */
export const meansGuarantees = (key: string): boolean => /g(?:ua|au|u|a)r+[ae]?nt|require|stated\b/i.test(key);

/** Beside the constants: keys that only the constructs and the scripts of their pods read. */
const OF_CONSTRUCTS =
  'accounts backups-of before-upgrade client cluster kept metrics-of passwords-of role running upgrade-heartbeat upgrader wal-position zone';

const KNOWN = new Set<unknown>([
  ...Object.values(annotations),
  ...Object.values(guards),
  FOLLOWS_ANNOTATION,
  FOLLOWING_ANNOTATION,
  ...OF_CONSTRUCTS.split(' ').map((name) => `cdk8s-stateful/${name}`),
]);

/** A workload has a key for each migration that it follows, and PostgreSQL records a key for each system identifier. */
const NUMBERED = /^cdk8s-stateful\/(?:migration|migration-sql|release)-[0-9a-f]+$/;

export const isKnownKey = (key: string): boolean => KNOWN.has(key) || NUMBERED.test(key);

/** The annotations that authors write on a StatefulSet, and that mean nothing elsewhere. */
export const FOR_STATEFUL_SETS: readonly string[] = [
  annotations.GUARANTEES_ANNOTATION,
  annotations.READINESS_ANNOTATION,
  annotations.QUORUM_ANNOTATION,
  annotations.FAILOVER_ANNOTATION,
];
