/**
 * Proves guarantees of StatefulSets. Each stage from a manifest to a verdict has a folder:
 *
 *     subject/         the set, the other objects that concern it, and the cluster
 *     rules/           static rules, decided by reading the manifests
 *     question/        the problems to explore: guarantees, scenarios, windows
 *     search/          the explorer: all states of a problem, and the runs that violate a guarantee
 *     outages/         the stated guarantees that need no search: lost nodes, zones and data
 *     stated/          the description of each guarantee that an author can state
 *     caveats/         the reasons to say less than the search has found
 *     verdict/         decides guarantees from the outcomes, and reports a set
 *     counterexample/  the most readable violating run, and its token
 *     timeline/        a run as kubectl would show it
 *     replay/          one run without faults, or the run of a token
 *     certificate/     evidence for the separate checker in src/verify
 */
import { checkDeployedDatabases, type DeployedFinding, withoutAccepted } from './verdict/deployed-databases';
import { type RunQuery } from './question';
import { clusterOf } from '../environment';
import type { Subject } from '../subject';
import { EXPLORER, type Explorer } from './question/explorer';
import { FIVE } from './question/fewer';
import type { Shape } from './question/shape';
import { GUARANTEES as EXPLORED } from './question/guarantees';
import { SCENARIOS } from './question/scenarios';
import { MAX_STATES } from './question/work';
import { REPLAYS } from './replay/replays';
import {
  type Cell,
  MOST_CLAIMS,
  MOST_SETS,
  type Report,
  type SetReport,
  type Shard,
  type ShardReport,
  type Stopped,
  type UncoveredClaim,
} from './report';
import { STATIC_RULES } from './rules';
import { MistakesError, RequestError, faultsIn, knownNames } from '../base/request';
import { TOOL_VERSION } from '../base/version';
import { kubernetesText } from '../environment/kubernetes';
import { type ClusterOptions, type Where, whereOf } from '../environment/options';
import { type ProveInput, subjectsOf, type UnitInput } from '../subject/chosen';
import { type Acceptance, type Judgement, unusedAcceptances } from './verdict/accept';
import type { Answer } from './verdict/decision';
import { exitCodeOf } from './verdict/exit-code';
import { type Progress, explorationsBy, statisticsOf } from './verdict/explorations';
import { kindsOf } from './verdict/kinds';
import { operatedIn, operatedNotes } from './verdict/operated';
import { proveSet, refusedSet } from './verdict/set-report';
import { checkDeployedVolumes } from './verdict/deployed-volumes';
import { uncoveredClaims } from './verdict/uncovered-claims';
import { unreadKeys } from './verdict/unread-keys';
import type { Caveat } from './caveats';
import { isInShard } from './verdict/shards';
import { admitted, type Refusal } from '../admission/admitted';
import type { Diagnostic, FailOn } from '../manifest/diagnostic';
import { EXIT } from '../manifest/exit-code';
import { unique } from '../manifest/grouped';
import { allObjects, type Manifests } from '../manifest/objects';
import type { StatedResult } from './verdict/stated';
import { maskRecord } from '../manifest/secrets/in-records';
import { maskerFor } from '../manifest/secrets/known-secrets';

export type { ProveInput, Progress, UnitInput };
export { type ReplayOptions, replay } from './replay';
export { type ReplayedToken, type TokenOptions, replayToken } from './replay/replay-token';
export { readToken } from './counterexample/token';
export { type Explorer, type ShapeOutcome, EXPLORER, exploreShape } from './question/explorer';
export { MAX_STATES, MistakesError, REPLAYS, RequestError, SCENARIOS, knownNames };

/** A report and the answers behind it, which a certificate records. */
export interface Proof {
  readonly report: Report;
  readonly answers: readonly SetAnswer[];
}

/** An explored question of a set, with its answer. */
export interface SetAnswer {
  readonly subject: Subject;
  readonly answer: Answer;
  /** All caveats of the set. */
  readonly caveats: readonly Caveat[];
  readonly stated: readonly StatedResult[];
}

/**
 * Proves or refutes every guarantee of every StatefulSet in the input. Throws a RequestError for an unknown name in the
 * options.
 */
export const prove = (input: ProveInput, options: RunOptions = {}): Report => proveWithAnswers(input, options).report;

/** The same, with the answers that a certificate records. */
export function proveWithAnswers(input: ProveInput, options: RunOptions = {}): Proof {
  const query = queryOf(options);
  const where = whereOf(options);
  const admission = admitUnits(input, where);
  const shard = proveShard(admission, query, options);
  const report = reportOn(input, where, admission, shard, options);
  return { report: maskReport(report, maskerFor(allObjects(input.manifests))), answers: shard.answers };
}

/** Only findings and the sentences about a set quote the manifests. Counterexamples are not written before their use. */
function maskReport({ sets, diagnostics, ...report }: Report, mask: (text: string) => string): Report {
  const maskCell = <C extends Cell>(cell: C): C =>
    cell.diagnostic === undefined ? cell : { ...cell, diagnostic: maskRecord(cell.diagnostic, mask) };
  return {
    ...report,
    sets: sets.map(({ cells, ...set }) => ({ ...maskRecord(set, mask), cells: cells.map(maskCell) })),
    diagnostics: maskRecord(diagnostics, mask),
  };
}

/** All rules that a report can name, explored or static. */
export const GUARANTEES: readonly { readonly id: string; readonly title: string }[] = [
  ...EXPLORED,
  ...STATIC_RULES,
].map(({ id, title }) => ({ id, title }));

export interface ProveOptions extends ClusterOptions {
  /** The scenarios to check, such as `roll-image`. @default - all that apply */
  readonly scenarios?: readonly string[];
  /** The guarantees to check, such as `boot/completes`. @default - all */
  readonly guarantees?: readonly string[];
  /** The maximum number of faults in one run. @default 1 */
  readonly faults?: number;
  /** The maximum number of states of one exploration; an answer that needs more is BOUNDED. @default 1000000 */
  readonly maxStates?: number;
  /**
   * Whether graphs of more than 200,000 states are reduced; no violation is lost.
   *
   * @default true
   * @see https://github.com/cdk8s-stateful/cdk8s-stateful/blob/main/docs/explanation/how-the-search-works.md
   */
  readonly reductions?: boolean;
  /**
   * The findings that fail the run. @default 'avoidable': those that a change of the manifest avoids, unless accepted
   */
  readonly failOn?: FailOn;
  /** Called now and then during a proof, to show its progress. */
  readonly onProgress?: (progress: Progress) => void;
}

/** Options of the command line: its settings, long runs, and runs shared by several machines. */
export interface RunOptions extends ProveOptions, Judgement {
  /**
   * Called often, to learn whether to stop the run and why; what is unanswered then is BOUNDED. @default - never stops
   */
  readonly stop?: () => Stopped | undefined;
  /** Explores each shape, or takes the outcome from a cache. @default - explores in this thread */
  readonly explorer?: Explorer;
  /** Proves only the sets of this shard. @default - all sets */
  readonly shard?: Shard;
}

function queryOf(options: RunOptions): RunQuery {
  const scenarios = SCENARIOS.map(({ name }) => name);
  const guarantees = GUARANTEES.map(({ id }) => id);
  return {
    scenarios: knownNames('scenario', scenarios, options.scenarios ?? scenarios),
    guarantees: knownNames('guarantee', guarantees, options.guarantees ?? guarantees),
    faults: faultsIn(options.faults),
    maxStates: options.maxStates ?? MAX_STATES,
    reduces: options.reductions ?? true,
  };
}

/** The sets of all units after admission, and the API server's other answers. */
interface Admission {
  readonly accepted: readonly AcceptedSet[];
  readonly refused: readonly RefusedSet[];
  readonly deployed: readonly DeployedFinding[];
  /** The titles of the objects whose pods an operator creates. */
  readonly operated: readonly string[];
  readonly uncovered: readonly UncoveredClaim[];
  readonly recoveryPoints: readonly ReturnType<typeof checkDeployedVolumes>[];
  readonly diagnostics: readonly Diagnostic[];
}

interface AcceptedSet extends InUnit {
  readonly subject: Subject;
  /** The objects that are applied together with the set. */
  readonly manifests: Manifests;
  readonly hasChartDefaults: boolean;
}

interface RefusedSet extends InUnit {
  readonly refusal: Refusal;
}

/** The unit as a field of the set's report, absent if the input is a single unit. */
interface InUnit {
  readonly unit: Pick<SetReport, 'unit' | 'aside'>;
}

/** Step 1: the API server defaults and validates the objects of each unit. */
function admitUnits({ manifests, units }: ProveInput, where: Where): Admission {
  const admissions = (units ?? [{ manifests }]).map((unit) => admitUnit(unit, where));
  return {
    accepted: admissions.flatMap(({ accepted }) => accepted),
    refused: admissions.flatMap(({ refused }) => refused),
    deployed: admissions.flatMap(({ deployed }) => deployed),
    operated: admissions.flatMap(({ operated }) => operated),
    uncovered: admissions.flatMap(({ uncovered }) => uncovered),
    recoveryPoints: admissions.flatMap(({ recoveryPoints }) => recoveryPoints),
    diagnostics: admissions.flatMap(({ diagnostics }) => diagnostics),
  };
}

function admitUnit(
  { manifests: written, unit: name, aside, hasChartDefaults }: Partial<UnitInput> & Pick<UnitInput, 'manifests'>,
  { kubernetes, profile }: Where,
): Admission {
  const { manifests, refusals } = admitted(written, kubernetes);
  const unit = name === undefined ? {} : { unit: name, ...(aside && { aside }) };
  const isSet = ({ object }: Refusal) => written.statefulSets.includes(object);
  const cluster = clusterOf(profile, manifests);
  const subjects = subjectsOf(manifests, kubernetes, cluster);
  return {
    accepted: subjects.map((subject) => ({ subject, manifests, unit, hasChartDefaults: hasChartDefaults === true })),
    refused: refusals.filter(isSet).map((refusal) => ({ refusal, unit })),
    deployed: aside === undefined ? checkDeployedDatabases(manifests, kubernetes, cluster) : [],
    operated: aside === undefined ? operatedIn(manifests) : [],
    uncovered: aside === undefined ? uncoveredClaims(manifests, subjects, { kubernetes, cluster }) : [],
    recoveryPoints: aside === undefined ? [checkDeployedVolumes(manifests, kubernetes, cluster)] : [],
    diagnostics:
      aside !== undefined
        ? []
        : [
            ...unreadKeys(manifests),
            ...refusals.filter((refusal) => !isSet(refusal)).flatMap((refusal) => refusal.diagnostics),
            ...[...manifests.services, ...manifests.claims, ...manifests.disruptionBudgets].flatMap(
              ({ warnings }) => warnings,
            ),
          ],
  };
}

/** The proved and refused sets of a shard; without shards, all sets. */
interface ProvedShard extends Pick<ShardReport, 'places' | 'shapes'> {
  readonly reports: readonly SetReport[];
  readonly refused: readonly RefusedSet[];
  readonly answers: readonly SetAnswer[];
  /** The number of questions explored. */
  readonly questions: number;
  /** The acceptances that a set needed. */
  readonly needed: readonly Acceptance[];
}

/** A larger problem may never be asked for: a window can cover it, or the bound of work can lower its limit. */
const isSmall = ({ problem }: Shape): boolean => problem.replicas <= FIVE;

/** Step 2: proves the sets of this shard. */
function proveShard({ accepted, refused }: Admission, query: RunQuery, options: RunOptions): ProvedShard {
  const { explorer = EXPLORER, shard, stop = () => undefined, onProgress } = options;
  const explorations = explorationsBy(explorer, stop, onProgress);
  const kinds = kindsOf(query, explorations);

  // Only shards and other threads need the shapes in advance.
  const needsShapes = shard !== undefined || explorer.expect !== undefined;
  const shapes = needsShapes ? accepted.map(({ subject }) => kinds.firstShapes(subject)) : [];
  // A set that the API server rejects has no shape, and forms a kind of its own.
  const isHere = shard === undefined ? () => true : isInShard(shard, [...shapes, ...refused.map(() => [])]);
  explorer.expect?.(
    unique(shapes.filter((_, place) => isHere(place)))
      .flat()
      .filter(isSmall),
  );

  const applied = unique(accepted.filter(({ unit }) => unit.aside === undefined).map(({ manifests }) => manifests));
  const proved = accepted
    .filter((_, place) => isHere(place))
    .map(({ subject, manifests, unit, hasChartDefaults }) => {
      const units = unit.aside === undefined ? applied : [manifests];
      const { report, ...evidence } = proveSet(subject, manifests, query, kinds, options, units);
      return { subject, report: { ...(hasChartDefaults ? withoutAmounts(report) : report), ...unit }, ...evidence };
    });
  return {
    places: [...accepted, ...refused].map((_, place) => place).filter(isHere),
    shapes: explorations.shapes(),
    reports: proved.map(({ report }) => report),
    refused: refused.filter((_, index) => isHere(accepted.length + index)),
    answers: proved.flatMap(({ subject, answers, caveats, stated }) =>
      answers.map((answer) => ({ subject, answer, caveats, stated })),
    ),
    questions: proved.reduce((sum, { questions }) => sum + questions, 0),
    needed: proved.flatMap(({ needed }) => needed),
  };
}

/** Charts leave cpu and memory to their users, as the values of `helm create` do. */
const withoutAmounts = (report: SetReport): SetReport => ({
  ...report,
  diagnostics: report.diagnostics.filter(
    ({ rule, severity }) => rule !== 'hygiene/resources' || severity !== 'warning',
  ),
});

const claimsOf = ({ manifest, replicas }: Subject): number =>
  (manifest.object.spec.volumeClaimTemplates?.length ?? 0) * replicas;

/** Step 3: the report, with the exit code. */
function reportOn(
  input: ProveInput,
  { kubernetes, notes: aboutCluster, diagnostics: contradictions }: Where,
  { accepted, refused: allRefused, deployed, operated, uncovered, recoveryPoints, diagnostics: refusals }: Admission,
  { places, shapes, reports, refused, questions, needed }: ProvedShard,
  { accept, guarantees, shard, failOn = 'avoidable' }: RunOptions,
): Report {
  const total = accepted.length + allRefused.length;
  const notes = [...operatedNotes(operated), ...aboutCluster];
  const version = kubernetesText(kubernetes.version, kubernetes.changed);
  const sets = [...reports, ...refused.map(({ refusal, unit }) => ({ ...refusedSet(refusal, version), ...unit }))];
  const ofDeployments = withoutAccepted(deployed, accept, guarantees);
  const unused = unusedAcceptances(
    accept,
    [...needed, ...ofDeployments.needed],
    refused.map(({ refusal }) => refusal.object),
  );
  // Overlays have the same PVCs and Deployments.
  const claims =
    guarantees === undefined ? [...new Map(uncovered.map((each) => [JSON.stringify(each), each])).values()] : [];
  const kept = unique(recoveryPoints.flatMap((each) => each.kept));
  const diagnostics = [
    ...contradictions,
    ...input.diagnostics,
    ...refusals,
    ...ofDeployments.findings,
    ...recoveryPoints.flatMap(({ findings }) => findings),
    // `merge` knows which acceptances no shard needed.
    ...(shard === undefined ? unused : []),
  ];
  const exitCode = exitCodeOf(diagnostics, sets, failOn);
  const lacksSet = total + kept.length === 0 && input.mayBeEmpty !== true && exitCode === EXIT.passed;
  return {
    formatVersion: total > MOST_SETS || accepted.some(({ subject }) => claimsOf(subject) > MOST_CLAIMS) ? '1.1' : '1.0',
    tool: { name: 'cdk8s-stateful', version: TOOL_VERSION },
    kubernetes: kubernetes.version,
    featureGates: kubernetes.changed,
    ...(notes.length === 0 ? {} : { notes }),
    files: input.files,
    ...(input.passedOver ? { passedOver: input.passedOver } : {}),
    objects: input.objects,
    ...statisticsOf(shapes, Math.max(0, questions - shapes.length)),
    ...(shard === undefined
      ? {}
      : {
          shard: { ...shard, failOn, sets: total, places, ...(unused.length === 0 ? {} : { unused }), shapes },
        }),
    sets,
    ...(claims.length > 0 && { uncoveredClaims: claims }),
    ...(kept.length > 0 && { recoveryPoints: kept }),
    diagnostics,
    // A shard may have no sets, if there are fewer kinds than shards. The others report on the input.
    exitCode: sets.length === 0 && total > 0 ? EXIT.passed : lacksSet ? EXIT.inconclusive : exitCode,
  };
}
