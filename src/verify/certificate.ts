import {
  BrokenCertificate,
  type Shape,
  type Shaped,
  added,
  fields,
  flag,
  list,
  mapOf,
  nullable,
  oneOf,
  optional,
  record,
  text,
  whole,
} from './shape';
import { MAX_SLOTS } from '../cluster/fields';
import { layoutOf } from '../cluster/layout';
import { BINDS_NEVER, BY_ZONE, MAX_NODES, type Placement, type Spread } from '../cluster/placement';
import {
  type Budget,
  EDIT_REUSE_VOLUMES,
  type Edit,
  type EditKind,
  NAMES_NEVER,
  type Names,
  type Problem,
  READY_PRIMARY,
  type ReadinessModel,
  SEVERAL_BUDGETS,
} from '../cluster/problem';
import { STEP_SWITCHES } from '../cluster/profile';
import { ALL_REDUCTIONS } from '../cluster/reductions';

/** The supported format. */
export const CERTIFICATE_VERSION = 1;

/** Limits far above the sizes in any real certificate. */
const MOST = 1_000_000;
const MOST_STATES = 2_000_000;
const MOST_ZONES = 10_000;
const MOST_STEPS = 100_000;
const MOST_HEADER = 32 * 1024 * 1024;

const MOST_NUMBER = 2 ** 31 - 1;
const count = whole(0, MOST_NUMBER);
const numberOrText: Shape<number | string> = (value, where) =>
  typeof value === 'string' ? text(value, where) : count(value, where);

/** The fields of a manifest that its problems depend on. */
const FIELDS = record({
  replicas: count,
  claimTemplates: count,
  podManagementPolicy: text,
  updateStrategy: text,
  /** Null without a rollingUpdate block. */
  partition: nullable(count),
  maxUnavailable: nullable(numberOrText),
  minReadySeconds: count,
  whenScaled: nullable(text),
  whenDeleted: nullable(text),
  terminationGracePeriodSeconds: nullable(count),
  /** From the autoscaler; null without one. */
  minReplicas: nullable(count),
  maxReplicas: nullable(count),
  /** The annotation with the stated guarantees. */
  stated: added(nullable(text), null),
  /** Where the policies of the order guard are. Null without that guard. */
  orderGuard: added(nullable(oneOf('manifests', 'cluster profile')), null),
  /** Whether that guard lets a scale-down pass while a pod is down. Null if it does not. */
  orderGuardYields: added(nullable(flag), null),
});

const CAVEAT = record({ claims: list(text, MOST), effect: oneOf('no tick', 'condition'), words: text });
const FIGURES = record({
  lost: optional(count),
  spread: optional(record({ pods: count, maxSkew: whole(1, MOST_NUMBER), domains: whole(1, MOST_NUMBER) })),
  seconds: optional(count),
});
const SET = record({
  namespace: text,
  name: text,
  fields: FIELDS,
  /** The number of members that vote. */
  quorum: optional(count),
  /** The caveats that affect a stated guarantee. Absent up to 1.6.0. */
  caveats: optional(list(CAVEAT, MOST)),
  /** The stated lines that need no search. A line without figures is not proved. */
  direct: optional(list(record({ line: text, figures: optional(FIGURES) }), MOST)),
});

const OBJECT = record({ kind: text, namespace: text, name: text, sha256: text });
/**
 * The states of a problem, in ascending order of their rows. For guarantees about the end of runs, `progress` adds
 * their ranks and helpers (progress.ts).
 */
const PROOF = record({ problem: count, states: whole(0, MOST_STATES), progress: flag });
/** A run. If it repeats some steps forever, these are its loop. */
const REFUTATION = record({ problem: count, steps: whole(0, MOST_STEPS), loop: whole(0, MOST_STEPS) });
const pods = whole(0, Number.MAX_SAFE_INTEGER);
/** The room in each zone and on its largest node, for a proof whose problem has only a few of the nodes. */
const CAPACITY = record({
  zones: list(record({ room: pods, largest: pods }), MOST_ZONES),
  spread: optional(record({ maxSkew: whole(1, MOST_NUMBER), minDomains: count })),
});
const CLAIM = record({
  set: count,
  guarantee: text,
  scenario: text,
  verdict: oneOf('PROVED', 'REFUTED'),
  proof: optional(count),
  run: optional(count),
  capacity: optional(CAPACITY),
});

const ordinals = whole(0, MAX_SLOTS);
const MOST_CLAIMS = 4;
const MOST_TEMPLATES = 8;
const MOST_EDITS = 64;
const MOST_PLACES = 31;
const MOST_SPREADS = 8;
const MOST_FAULTS = 100;

const EDIT = record<Edit>({ kind: whole<EditKind>(0, EDIT_REUSE_VOLUMES), argument: ordinals });

const PLACEMENT = record<Placement>({
  ...fields(flag, 'staticVolumes', 'reclaimDeletes', 'singleNode', 'toleratesUnreachable'),
  ...fields(count, 'eligible', 'apart'),
  zones: list(whole(0, MAX_NODES), MAX_NODES),
  room: list(count, MAX_NODES),
  spread: list(
    record<Spread>({
      domain: whole(0, BY_ZONE),
      maxSkew: count,
      minDomains: count,
      counted: count,
      skipsCordoned: optional(flag),
    }),
    MOST_SPREADS,
  ),
  binding: whole(0, BINDS_NEVER),
  places: list(count, MOST_PLACES),
});

/**
 * The schema of a problem in a certificate. All numbers are checked to be within their ranges, so that the step
 * functions are safe for an untrusted file.
 */
const PROBLEM: Shape<Problem> = record<Problem>({
  ...fields(
    flag,
    'parallel',
    'onDelete',
    'noRollingUpdateBlock',
    'minReady',
    'whenScaledDelete',
    'whenDeletedDelete',
    'noGracePeriod',
    'maxUnavailableIsPercent',
    'evictsUnhealthy',
  ),
  ...fields(
    flag,
    'freeEdits',
    'freeCompletion',
    'nodeFaults',
    'staleCaches',
    'settled',
    'everyStart',
    'workQueue',
    'leftovers',
    'nodes',
    'onlyPlacing',
    'revisions',
  ),
  // The first certificates had only four of the switches.
  ...fields(added(flag, false), ...STEP_SWITCHES),
  ...fields(flag, 'healthIsAvailability', 'deleteOfMissingPodIsDone', 'waitsForOwnWrites', 'collectorChecksVersion'),
  ...fields(added(flag, false), 'staleClaims', 'recreates', 'young'),
  voters: added(ordinals, 0),
  ...fields(ordinals, 'slots', 'replicas', 'partition', 'autoscalesFrom', 'autoscalesTo'),
  ...fields(count, 'peers', 'maxUnavailable', 'budgetAmount'),
  claims: whole(0, MOST_CLAIMS),
  readiness: whole<ReadinessModel>(0, READY_PRIMARY),
  templates: whole(1, MOST_TEMPLATES),
  brokenTemplates: whole(0, 2 ** MOST_TEMPLATES - 1),
  edits: list(EDIT, MOST_EDITS),
  faults: whole(-1, MOST_FAULTS),
  revisionHistoryLimit: whole(-MOST_NUMBER, MOST_NUMBER),
  placement: PLACEMENT,
  names: whole<Names>(0, NAMES_NEVER),
  budget: whole<Budget>(0, SEVERAL_BUDGETS),
  orderGuard: optional(flag),
  orderGuardYields: optional(flag),
  statedPods: optional(count),
  reductions: whole(0, ALL_REDUCTIONS),
});

/** The header of a certificate. */
const HEADER = record({
  tool: text,
  kubernetes: text,
  featureGates: mapOf(flag),
  faults: count,
  objects: list(OBJECT, MOST),
  /** The Nodes and PersistentVolumes among the manifests. Absent up to 1.5.0. */
  clusterObjects: optional(list(OBJECT, MOST)),
  /** All objects of other kinds but Secrets. Present if a stated guarantee rests on facts, from 2.0.0 on. */
  otherObjects: optional(list(OBJECT, MOST)),
  /** Whether a cluster profile has described nodes, classes or volumes. Absent up to 1.5.0. */
  hasProfile: optional(flag),
  sets: list(SET, MOST),
  problems: list(PROBLEM, MOST),
  proofs: list(PROOF, MOST),
  runs: list(REFUTATION, MOST),
  claims: list(CLAIM, MOST),
});

export type CertifiedSet = Shaped<typeof SET>;
export type SetFields = Shaped<typeof FIELDS>;
export type CertifiedObject = Shaped<typeof OBJECT>;
export type Claim = Shaped<typeof CLAIM>;
export type Header = Shaped<typeof HEADER>;
type Proof = Shaped<typeof PROOF>;
type Refutation = Shaped<typeof REFUTATION>;

export interface States {
  readonly rows: Int32Array;
  readonly ranks?: Int32Array;
  readonly helpers?: Int32Array;
}
export interface Step {
  readonly label: number;
  readonly row: Int32Array;
}
export interface Run {
  readonly first: Int32Array;
  readonly steps: readonly Step[];
  readonly loop: readonly Step[];
}

/** A whole certificate. States and runs are in the order of the header's `proofs` and `runs`. */
export interface Certificate extends Header {
  readonly states: readonly States[];
  readonly behaviours: readonly Run[];
}

/**
 * Reads the content of a certificate: a line of JSON, followed by the numbers of all states and runs.
 *
 * @throws BrokenCertificate for anything else
 */
export function readCertificate(content: Uint8Array): Certificate {
  const end = content.indexOf(0x0a);
  if (end < 0 || end > MOST_HEADER) throw new BrokenCertificate('its first line does not end');
  const header = HEADER(parsed(content.subarray(0, end)), 'the certificate');
  const within = (number: number | undefined, all: readonly unknown[], what: string): void => {
    if (number !== undefined && number >= all.length) {
      throw new BrokenCertificate(`it refers to ${what} ${number}, and has ${all.length}`);
    }
  };
  for (const { problem } of [...header.proofs, ...header.runs]) within(problem, header.problems, 'the problem');
  for (const { set, proof, run } of header.claims) {
    within(set, header.sets, 'the StatefulSet');
    within(proof, header.proofs, 'the proof');
    within(run, header.runs, 'the run');
  }
  const body = numbersIn(content.subarray(end + 1));
  const wordsOf = ({ problem }: { readonly problem: number }): number => layoutOf(header.problems[problem]).words;
  const states = header.proofs.map((proof) => statesIn(body, proof, wordsOf(proof)));
  const behaviours = header.runs.map((run) => runIn(body, run, wordsOf(run)));
  if (body.left() > 0) throw new BrokenCertificate(`${body.left()} bytes are left over at its end`);
  return { ...header, states, behaviours };
}

function parsed(line: Uint8Array): unknown {
  try {
    return JSON.parse(new TextDecoder('utf-8', { fatal: true }).decode(line));
  } catch {
    throw new BrokenCertificate('its first line is not JSON');
  }
}

interface NumbersIn {
  readonly next: () => number;
  readonly left: () => number;
}

/** Reads 32-bit integers in variable length (LEB128). */
function numbersIn(bytes: Uint8Array): NumbersIn {
  let at = 0;
  const next = (): number => {
    let value = 0;
    for (let shift = 0; shift < 35; shift += 7) {
      if (at === bytes.length) throw new BrokenCertificate('it ends too early');
      const byte = bytes[at++];
      value |= (byte & 0x7f) << shift;
      if (byte < 0x80) return value;
    }
    throw new BrokenCertificate('a number in it does not end');
  };
  return { next, left: () => bytes.length - at };
}

/**
 * Every number takes at least one byte, so a header cannot make the checker allocate more than the size of the file.
 */
function reserve({ left }: NumbersIn, length: number): Int32Array {
  if (length > left()) throw new BrokenCertificate('it ends too early');
  return new Int32Array(length);
}

function statesIn(body: NumbersIn, { states, progress }: Proof, words: number): States {
  const rows = reserve(body, states * words);
  for (let at = 0; at < rows.length; at += words) {
    for (let word = words - 1; word >= 0; word--) {
      rows[at + word] = body.next() + (at === 0 ? 0 : rows[at + word - words]);
    }
  }
  return progress
    ? { rows, ranks: reserve(body, states).map(body.next), helpers: reserve(body, states).map(body.next) }
    : { rows };
}

function runIn(body: NumbersIn, { steps, loop }: Refutation, words: number): Run {
  let before = new Int32Array(words);
  const row = (): Int32Array => {
    const last = before;
    before = reserve(body, words).map((_, word) => body.next() + last[word]);
    return before;
  };
  const stepsIn = (length: number): Step[] =>
    Array.from({ length: reserve(body, length).length }, () => ({ label: body.next(), row: row() }));
  return { first: row(), steps: stepsIn(steps), loop: stepsIn(loop) };
}
