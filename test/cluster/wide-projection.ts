import { valueIn } from './wide';
import type { Wide } from './wide';
import { NAMES_POD, namesOf, podOfReference, uidOf } from '../../src/cluster/claim-references';
import * as f from '../../src/cluster/fields';
import type { Problem } from '../../src/cluster/problem';

/** The value of a field of the narrow model that corresponds to a wide row. */
export type Projection = (wide: Wide, row: Int32Array, field: number) => number;

export const kindOfField = (field: number): number => field - (field % f.STRIDE);

export const project: Projection = (wide, row, field) => {
  const kind = kindOfField(field);
  if (kind === f.claimOwner(0)) return ownerIn(wide, row, field - kind);
  if (kind === f.viewClaimOwner(0)) return shownOwnerIn(wide, row, field - kind);
  const value = valueIn(wide, row, field);
  // A status that was never written names no revision; the narrow model takes the first one for it.
  return kind === f.CURRENT_REVISION || kind === f.VIEW_CURRENT_REVISION ? value % f.NO_REVISION : value;
};

/** The owner of a claim as the narrow model has it: instead of UIDs, it distinguishes present and earlier objects. */
function ownerIn(wide: Wide, row: Int32Array, k: number): number {
  const reference = valueIn(wide, row, f.claimReference(k, 0));
  if (reference === 0) return f.OWNER_NONE;
  if (namesOf(reference) !== NAMES_POD) return f.OWNER_SET;
  const pod = podOfReference(reference);
  const isPresent =
    valueIn(wide, row, f.phase(pod)) !== f.ABSENT && valueIn(wide, row, f.podUid(pod)) === uidOf(reference);
  if (isPresent) return f.OWNER_POD;
  const isSeen =
    valueIn(wide, row, f.viewPhase(pod)) !== f.ABSENT && valueIn(wide, row, f.viewPodUid(pod)) === uidOf(reference);
  return isSeen ? f.OWNER_UNSEEN : f.OWNER_GONE;
}

/**
 * The owner of the claim in the cache. OWNER_POD is the present pod or the one that the cache shows, OWNER_GONE an
 * earlier one.
 */
function shownOwnerIn(wide: Wide, row: Int32Array, k: number): number {
  const reference = valueIn(wide, row, f.viewClaimReference(k, 0));
  if (reference === 0) return f.OWNER_NONE;
  if (namesOf(reference) !== NAMES_POD) return f.OWNER_SET;
  const pod = podOfReference(reference);
  const isOne = (phase: number, uid: number) =>
    valueIn(wide, row, phase) !== f.ABSENT && valueIn(wide, row, uid) === uidOf(reference);
  return isOne(f.phase(pod), f.podUid(pod)) || isOne(f.viewPhase(pod), f.viewPodUid(pod)) ? f.OWNER_POD : f.OWNER_GONE;
}

/**
 * Projects all claims of an ordinal to a single one: the one that its pod waits for longest.
 *
 * @param claims the number of claims of an ordinal in the wide model
 */
export const oneForAll =
  (claims: number): Projection =>
  (wide, row, field) => {
    const kind = kindOfField(field);
    if (!OF_A_CLAIM.some((claim) => claim(0) === kind)) return project(wide, row, field);
    const ofOrdinal = numbers(claims).map((j) => (field - kind) * claims + j);
    const slowest = ofOrdinal.reduce((worst, k) => (delay(wide, row, k) > delay(wide, row, worst) ? k : worst));
    return project(wide, row, kind + slowest);
  };

/** A rank of how many steps it takes until the pod can use the claim. */
function delay(wide: Wide, row: Int32Array, k: number): number {
  const value = (field: number) => project(wide, row, field);
  if (value(f.claim(k)) === f.CLAIM_ABSENT) return 2;
  const pending = value(f.claim(k)) === f.CLAIM_PENDING ? 1 : 0;
  if (value(f.claimDeleting(k)) === 1) return 3 + pending;
  return value(f.claimOwner(k)) === f.OWNER_GONE ? 5 + pending : pending;
}

const OF_THE_SET = [
  f.REPLICAS,
  f.PARTITION,
  f.TEMPLATE,
  f.ON_DELETE,
  f.NO_ROLLING_UPDATE_BLOCK,
  f.CURRENT_REVISION,
  f.CURRENT_REPLICAS,
  f.EDIT,
  f.UNSEEN_SET,
  f.VIEW_REPLICAS,
  f.VIEW_PARTITION,
  f.VIEW_TEMPLATE,
  f.VIEW_ON_DELETE,
  f.VIEW_NO_ROLLING_UPDATE_BLOCK,
  f.VIEW_CURRENT_REVISION,
  f.VIEW_CURRENT_REPLICAS,
];
const OF_A_POD = [
  f.phase,
  f.ready,
  f.available,
  f.deleting,
  f.revision,
  f.leftover,
  f.unseenPod,
  f.viewPhase,
  f.viewReady,
  f.viewAvailable,
  f.viewDeleting,
  f.viewRevision,
];
const OF_A_CLAIM = [f.claim, f.claimDeleting, f.claimOwner, f.claimData];
const OF_A_SEEN_CLAIM = [f.viewClaim, f.viewClaimDeleting, f.viewClaimOwner];

/** All fields of the narrow model. */
export const fieldsOf = ({ slots, claims, staleClaims }: Problem): number[] => [
  ...OF_THE_SET,
  ...numbers(slots).flatMap((i) => OF_A_POD.map((field) => field(i))),
  ...numbers(slots * claims).flatMap((k) =>
    [...OF_A_CLAIM, ...(staleClaims ? OF_A_SEEN_CLAIM : [])].map((field) => field(k)),
  ),
  ...(staleClaims ? [f.UNSEEN_CLAIMS] : []),
];

const numbers = (count: number): number[] => Array.from({ length: count }, (_, n) => n);

/** The ordinal to which a field belongs, or -1 for fields of the set. */
export function ordinalOf(field: number, claims: number): number {
  const kind = kindOfField(field);
  if (OF_THE_SET.includes(field) || field === f.UNSEEN_CLAIMS) return -1;
  return [...OF_A_CLAIM, ...OF_A_SEEN_CLAIM].some((claim) => claim(0) === kind)
    ? Math.floor((field - kind) / claims)
    : field - kind;
}

/**
 * Fields that vary in every wide row, but have no bits in some narrow layouts: status.currentReplicas, which matters
 * only without a rollingUpdate block, and the marks of unseen writes, which matter only from 1.36.
 */
export const LEFT_OUT: ReadonlySet<number> = new Set([
  f.CURRENT_REPLICAS,
  f.VIEW_CURRENT_REPLICAS,
  f.UNSEEN_SET,
  f.UNSEEN_CLAIMS,
  f.unseenPod(0),
]);

/** The name of a field in fields.ts, for failure messages. */
export const nameOf = (field: number): string =>
  `${NAMES.get(kindOfField(field)) ?? ''}${field % f.STRIDE === 0 && isOfTheSet(field) ? '' : ` of ${field % f.STRIDE}`}`;

const isOfTheSet = (field: number): boolean => Object.values(f).includes(field);
const NAMES = new Map(
  Object.entries(f).flatMap(([name, value]): [number, string][] => {
    if (typeof value === 'function') return [[value(0, 0), name]];
    return (value >= f.STRIDE && value % f.STRIDE === 0) || name === 'REPLICAS' ? [[value, name]] : [];
  }),
);
