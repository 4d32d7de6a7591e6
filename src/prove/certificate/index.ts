import { GUARANTEES_ANNOTATION } from '../../manifest/annotations';
import { type Numbers, numbers } from './numbers';
import { progressOf } from './progress';
import { writeRun } from './runs';
import { writeStates } from './states';
import { thousands } from '../../base/format';
import { RequestError } from '../../base/request';
import type { Problem } from '../../cluster/problem';
import type { Json } from '../../manifest/json';
import type { WrittenManifests, WrittenObject } from '../../manifest/objects';
import type { Subject } from '../../subject';
import { isSearched, type Stated, statedBy, statedText } from '../../manifest/stated';
import { affects, type Caveat } from '../caveats/caveat';
import { claimOf } from '../stated';
import type { Report } from '../report';
import { explore } from '../search/explore';
import type { Answer } from '../verdict/decision';
import type { Figures } from '../facts/fact';

/** The limit of states in a certificate, of all proofs together. */
export const MAX_CERTIFICATE_STATES = 2_000_000;

/** The content of a certificate: a report, all answers behind it, and the manifests. */
export interface Proved {
  readonly report: Pick<Report, 'tool' | 'kubernetes' | 'featureGates'>;
  readonly answers: readonly Answered[];
  readonly manifests: WrittenManifests;
  /** The most faults in one run. */
  readonly faults: number;
}

interface Answered {
  readonly subject: Subject;
  readonly answer: Answer;
  /** @default - none */
  readonly caveats?: readonly Caveat[];
  /** @default - none */
  readonly stated?: readonly { readonly stated?: Stated; readonly verdict: string; readonly figures?: Figures }[];
}

const isProved = ({ answer: { verdict } }: Answered): boolean => verdict === 'PROVED';
const isRefuted = ({ answer: { verdict } }: Answered): boolean => verdict === 'REFUTED';

/**
 * The content of a certificate: one line of JSON, followed by states and runs as numbers. It is what a separate checker
 * needs to verify each PROVED or REFUTED answer; the other verdicts state nothing. It contains all states of a problem,
 * even if the answer was found with reductions.
 *
 * Throws a RequestError where there are too many.
 *
 * @param maxStates a parameter so that a test can lower it
 */
export function certificateOf(
  { report, answers, manifests, faults }: Proved,
  sha256: Digest,
  maxStates = MAX_CERTIFICATE_STATES,
): Uint8Array {
  const body = numbers();
  // Sets and problems are numbered in the order of the claims.
  const proved = answers.filter(isProved);
  const refuted = answers.filter(isRefuted);
  const stated = [...proved, ...refuted];
  const sets = unique(stated.map(({ subject }) => subject));
  const problems = unique(stated.map(({ answer: { problem } }) => JSON.stringify(problem)));
  const numberOf = ({ answer: { problem } }: Answered): number => problems.indexOf(JSON.stringify(problem));
  const explored = unique(proved.map(numberOf));
  const statementOf = ({ subject, answer: { guarantee, scenario, verdict, capacity } }: Answered) => ({
    set: sets.indexOf(subject),
    guarantee,
    scenario,
    verdict,
    capacity,
  });
  const header = {
    tool: `${report.tool.name} ${report.tool.version}`,
    kubernetes: report.kubernetes,
    featureGates: report.featureGates,
    faults,
    objects: digestsOf(manifests, sha256),
    clusterObjects: digestsOfAll(
      manifests.others.filter(
        ({ apiVersion, kind }) => apiVersion === 'v1' && ['Node', 'PersistentVolume'].includes(kind),
      ),
      sha256,
    ),
    // A new object can change a fact too, so the certificate has all of them.
    otherObjects: stated.some((each) => directAnswersOf(each) !== undefined)
      ? digestsOfAll(
          manifests.others.filter(({ kind }) => kind !== 'Secret'),
          sha256,
        )
      : undefined,
    hasProfile: sets.some(({ cluster }) => cluster.isFromProfile),
    sets: sets.map((subject) => ({
      namespace: subject.namespace,
      name: subject.name,
      fields: fieldsOf(subject),
      quorum: subject.quorum,
      caveats: statedCaveatsOf(stated.find((each) => each.subject === subject)!),
      direct: directAnswersOf(stated.find((each) => each.subject === subject)!),
    })),
    problems: problems.map((text): Problem => JSON.parse(text)),
    proofs: writeProofs(
      explored.map((number) => ({ number, problem: JSON.parse(problems[number]) })),
      body,
      maxStates,
    ),
    runs: refuted.map((answered) => ({ problem: numberOf(answered), ...writeRun(answered.answer, body) })),
    claims: [
      ...proved.map((answered) => ({ ...statementOf(answered), proof: explored.indexOf(numberOf(answered)) })),
      ...refuted.map((answered, run) => ({ ...statementOf(answered), run })),
    ],
  };
  return joined(new TextEncoder().encode(`${JSON.stringify(header)}\n`), body.bytes());
}

/**
 * Explores each problem again without reductions, and writes all of its states, with the evidence that runs end well.
 */
function writeProofs(
  problems: readonly { readonly number: number; readonly problem: Problem }[],
  body: Numbers,
  maxStates: number,
) {
  let left = maxStates;
  return problems.map(({ number, problem }) => {
    const search = explore(problem, [], { maxStates: left + 1, keepEdges: !problem.everyStart });
    if (search.frontier > 0) {
      throw new RequestError(
        `the proofs of this run have more than ${thousands(maxStates)} states, and no certificate is larger: ` +
          'name fewer files, or ask for some scenarios only, with --scenario',
      );
    }
    left -= search.states;
    const progress = problem.everyStart ? undefined : progressOf(search);
    writeStates(search, progress, body);
    return { problem: number, states: search.states, progress: progress !== undefined };
  });
}

/** The caveats that keep a stated guarantee from being proved, whatever the search finds. */
function statedCaveatsOf({ subject, caveats = [] }: Answered) {
  const claims = statedBy(subject.manifest.raw).stated.map(claimOf);
  return caveats
    .filter((caveat) => caveat.effect !== 'exception' && claims.some((claim) => affects(caveat, claim)))
    .map(({ claims: affected, effect, words }) => ({ claims: affected, effect, words }));
}

/** The guarantees that need no search. Only a proof has figures. */
function directAnswersOf({ stated: results = [] }: Answered) {
  const all = results.flatMap(({ stated, verdict, figures }) =>
    stated === undefined || isSearched(stated.id) || verdict === 'not checked'
      ? []
      : [{ line: statedText(stated), figures }],
  );
  return all.length === 0 ? undefined : all;
}

const unique = <T>(all: readonly T[]): T[] => [...new Set(all)];

function joined(first: Uint8Array, second: Uint8Array): Uint8Array {
  const bytes = new Uint8Array(first.length + second.length);
  bytes.set(first);
  bytes.set(second, first.length);
  return bytes;
}

/** A digest as hexadecimal digits. */
export type Digest = (bytes: Uint8Array) => string;

/** JSON with sorted keys, so that the digest does not depend on the spelling of a manifest. */
const canonical = (value: Json): string =>
  JSON.stringify(value, (_key, item: unknown) =>
    typeof item !== 'object' || item === null || Array.isArray(item)
      ? item
      : Object.fromEntries(Object.entries(item).sort(([a], [b]) => (a < b ? -1 : 1))),
  );

/**
 * The objects that a proof can depend on, each with the digest of its fields as written. Nodes and volumes have a
 * list of their own, and so have the objects that only facts are read from. A Secret is in no list, because its digest
 * would allow its password to be guessed.
 */
export const digestsOf = ({ others: _, ...modelled }: WrittenManifests, sha256: Digest) =>
  digestsOfAll(Object.values(modelled).flat(), sha256);

function digestsOfAll(objects: readonly WrittenObject[], sha256: Digest) {
  const digest = (raw: Json): string => sha256(new TextEncoder().encode(canonical(raw)));
  return objects
    .map(({ kind, namespace, name, raw }) => ({ kind, namespace, name, sha256: digest(raw) }))
    .sort((a, b) => (JSON.stringify(a) < JSON.stringify(b) ? -1 : 1));
}

/** The fields that the problems of a set depend on, so that a certificate is meaningful without the manifest. */
export function fieldsOf({
  replicas,
  autoscales,
  guards,
  cluster,
  problem,
  manifest: {
    object: { spec, metadata },
  },
}: Subject) {
  const {
    podManagementPolicy,
    updateStrategy: { type, rollingUpdate },
    persistentVolumeClaimRetentionPolicy: retention,
  } = spec;
  return {
    replicas,
    claimTemplates: spec.volumeClaimTemplates?.length ?? 0,
    podManagementPolicy,
    updateStrategy: type,
    partition: rollingUpdate === undefined ? null : (rollingUpdate.partition ?? 0),
    maxUnavailable: rollingUpdate?.maxUnavailable ?? null,
    minReadySeconds: spec.minReadySeconds ?? 0,
    whenScaled: retention?.whenScaled ?? null,
    whenDeleted: retention?.whenDeleted ?? null,
    terminationGracePeriodSeconds: spec.template.spec.terminationGracePeriodSeconds ?? null,
    minReplicas: autoscales?.minReplicas ?? null,
    maxReplicas: autoscales?.maxReplicas ?? null,
    ...(metadata.annotations?.[GUARANTEES_ANNOTATION] && { stated: metadata.annotations[GUARANTEES_ANNOTATION] }),
    ...(guards.order === 'on' && { orderGuard: cluster.hasGuardPolicies ? 'cluster profile' : 'manifests' }),
    ...(problem.orderGuardYields && { orderGuardYields: true }),
  };
}
