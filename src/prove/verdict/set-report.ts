import { areNamed, namedCells, switchedOffCells } from './named';
import { proveStated, type StatedResult } from './stated';
import { judge, withCondition } from './judge';
import { type Edited } from './stated/changes';
import { remedyFor, type WholeRun } from './stated/remedy';
import { caveatsOfLines } from '../stated';
import { type Stated, statedText } from '../../manifest/stated';
import { type Caveat, caveatsOf } from '../caveats';
import { neverStarts } from '.';
import { judgeStart } from './pod-start';
import { type Acceptance, acceptedBy, judged, judgedCell, type Judgement } from './accept';
import { type Answer, renderCell } from './decision';
import { failsRun } from './exit-code';
import { type Kinds, kindsOf } from './kinds';
import { noteMissingLimits } from './missing-limits';
import { startedServerOf } from './started';
import { type Check, isHygiene, staticCells } from './static-cells';
import type { Refusal } from '../../admission/admitted';
import { patchNote } from '../../environment/patch-note';
import { READINESS_ANNOTATION } from '../../manifest/annotations';
import { typed } from '../../manifest/api/typed';
import { type Diagnostic, failsOn } from '../../manifest/diagnostic';
import { ADMITTED } from '../../manifest/findings';
import { isNamed } from '../../manifest/named';
import type { Manifests } from '../../manifest/objects';
import { once } from '../../manifest/once';
import { perObject } from '../../manifest/per-object';
import { forAuthor } from '../../subject/construct-words';
import type { Subject } from '../../subject';
import { READINESS_MODELS } from '../../subject/readiness';
import { findLosses, needsFirstServer } from '../losses';
import { promised, type RunQuery } from '../question';
import { GUARANTEES } from '../question/guarantees';
import { SCENARIOS } from '../question/scenarios';
import {
  type Accepted,
  type AcceptedFinding,
  type Cell,
  isOpen,
  type SetReport,
  STATIC,
  type Verdict,
} from '../report';
import { OBSTACLES, STATIC_RULES } from '../rules';
import { dataFateOf } from '../rules/data-fate';
import { replication, unformedCluster } from '../rules/replication';
import { summaryOf } from '../summary';

/** The report of one set, with its evidence. */
export interface ProvedSet {
  readonly report: SetReport;
  readonly answers: readonly Answer[];
  readonly caveats: readonly Caveat[];
  readonly stated: readonly StatedResult[];
  /** The number of questions explored. */
  readonly questions: number;
  /** The acceptances that were needed, or might be: not everything that they are about was decided. */
  readonly needed: readonly Acceptance[];
}

/**
 * Reads the manifests of one set, explores its scenarios, and judges the findings as the author asks. `prove`, `plan`
 * and the remedies all get their verdicts here.
 *
 * @param advises false if a refuted guarantee needs neither a counterexample nor a remedy
 */
export function proveSet(
  subject: Subject,
  manifests: Manifests,
  query: RunQuery,
  kinds: Kinds,
  judgement: Judgement,
  units: readonly Manifests[],
  advises = true,
): ProvedSet {
  const { accept = [], severities = {}, failOn } = judgement;
  const { reasons, notes: unreadLines } = acceptedBy(subject, accept);
  const notes = [...unreadLines, ...unformedCluster(subject, manifests)];
  const read = readManifests(subject, manifests, query, severities, units);
  const obstacle = read.obstacles.find(({ rule, severity }) => severity === 'error' && !reasons.has(rule));
  const explored = obstacle === undefined ? exploreScenarios(subject, query, kinds) : notExplored(obstacle);
  const hasPeers = subject.replicas > 1 || subject.autoscales !== undefined;
  const internal: SetReport['internal'] = {
    ...(needsFirstServer(subject, manifests) && { needsFirstServer: true }),
    notPromised: kinds.notPromised(subject),
    data: dataFateOf(subject, manifests),
    ...(subject.notDecided.length === 0 ? {} : { notDecided: subject.notDecided }),
    ...preconditions(subject, manifests, query, read),
  };
  const caveats = [
    ...caveatsOf(subject, manifests, { ...internal, obstacle, cells: [...read.cells, ...explored.cells] }),
    ...caveatsOfLines(subject),
  ];
  const run = { query, explorations: kinds.explorations, caveats };
  const [written, proveWhole] = [{ subject, manifests }, once(() => wholeRuns(query, kinds, judgement))];
  const advise = (refuted: Stated) => remedyFor(refuted, written, run, proveWhole());
  const stated = proveStated(subject, manifests, run, advises ? advise : undefined);
  const found = [...read.cells, ...explored.cells.map((cell) => withCondition(cell, caveats))];
  const {
    cells: judgedCells,
    diagnostics,
    accepted,
    used,
  } = judgeFindings(
    [
      ...stated.flatMap((result) => result.cells),
      ...(areNamed(query) ? switchedOffCells(subject, internal.notPromised, found, failOn) : []),
      ...(hasPeers ? found : forOnePod(found)),
    ],
    read,
    reasons,
    severities,
  );
  const cells = areNamed(query) ? namedCells(judgedCells, query, { failOn, severities }) : judgedCells;

  const isDecided = decidedRules(subject, query, cells, obstacle !== undefined);
  const unused = unusedOf(reasons, (rule) => used.has(rule) || (isRule(rule) && !isDecided(rule)));
  const remarks = [...notes, ...unknownReadiness(subject), ...unused, ...(read.isShortened ? [FOR_TRIAL] : [])];
  const losses = findLosses(subject, manifests);
  const missingLimits = losses ? noteMissingLimits(subject, manifests) : [];
  remarks.push(...missingLimits);
  const evidence = stated.flatMap((each) =>
    each.evidence ? { guarantee: statedText(each.stated!), facts: each.evidence } : [],
  );
  const report: SetReport = {
    name: subject.name,
    namespace: subject.namespace,
    where: subject.manifest.at(),
    replicas: subject.replicas,
    podManagementPolicy: subject.parallel ? 'Parallel' : 'OrderedReady',
    readiness: subject.readiness.text,
    cluster: subject.clusterText,
    verdict: obstacle !== undefined && worstOf(cells) === 'PROVED' ? 'REFUTED' : worstOf(cells),
    cells,
    ...(found.length > 0 ? {} : { onlyHygiene: query.guarantees.length > 0 && query.guarantees.every(isHygiene) }),
    diagnostics,
    ...(accepted.length === 0 ? {} : { accepted }),
    notes: [
      ...notes,
      ...standingNotes(subject),
      ...kinds.restrictions(subject),
      ...explored.notes,
      ...unused,
      ...missingLimits,
    ],
    ...(remarks.length === 0 ? {} : { remarks }),
    ...(evidence.length > 0 && { evidence }),
    ...(losses && { losses }),
    internal,
  };
  return {
    report: {
      ...report,
      summary: summaryOf(
        subject,
        report,
        query,
        (clause, own) => judge(clause, own, caveats),
        stated.flatMap(({ statements }) => statements),
      ),
    },
    answers: [...explored.answers, ...stated.flatMap(({ answers }) => answers)],
    caveats,
    stated,
    questions: explored.questions,
    needed: accept.filter(({ rule, set }) => isNamed(subject, set) && (used.has(rule) || !isDecided(rule))),
  };
}

/** The query of a run without options. */
export const wholeQuery = (limits: Pick<RunQuery, 'faults' | 'maxStates' | 'reduces'>): RunQuery => ({
  ...limits,
  scenarios: SCENARIOS.map(({ name }) => name),
  guarantees: [...GUARANTEES, ...STATIC_RULES].map(({ id }) => id),
});

/** Proves edited manifests as a run without options would. */
function wholeRuns(limits: RunQuery, { explorations }: Kinds, judgement: Judgement): (edited: Edited) => WholeRun {
  const query = wholeQuery(limits);
  const kinds = kindsOf(query, explorations);
  return perObject(({ subject, manifests }: Edited): WholeRun => {
    const { report, stated } = proveSet(subject, manifests, query, kinds, judgement, [manifests], false);
    const lineOf = (cell: Cell): string | undefined => {
      const line = stated.find(({ cells }) => cells.includes(cell))?.stated;
      return line && statedText(line);
    };
    const failOn = judgement.failOn ?? 'avoidable';
    // Replicas that do not replicate only get a warning, and are no remedy.
    const findings = report.diagnostics.filter((each) => failsOn(failOn, each) || each.rule === replication.id);
    return {
      proved: stated.flatMap(({ stated: line, verdict }) => (verdict === 'proved' ? statedText(line!) : [])),
      faults: new Map([
        ...findings.map((finding) => [finding.rule, finding] as const),
        ...report.cells
          .filter((cell) => isOpen(cell) || failsRun(cell, failOn))
          .map((cell) => {
            const why = cell.verdict === 'NOT MODELLED' ? `: ${cell.claim}` : '';
            return [
              lineOf(cell) ?? cell.guarantee,
              cell.diagnostic ?? { message: `${cell.guarantee} is undecided${why}` },
            ] as const;
          }),
      ]),
    };
  });
}

const FOR_TRIAL = 'fewer suggestions, because a name, a label or the path says dev, test or demo';

/** No exploration sees whether a program starts. Rules do, as far as its image is known. */
function preconditions(subject: Subject, manifests: Manifests, { guarantees }: RunQuery, { diagnostics }: Findings) {
  const rules = STATIC_RULES.filter(({ aboutStart }) => aboutStart).map(({ id }) => id);
  const { isDoubted, servers, unknown } = judgeStart(subject, manifests, diagnostics);
  if (isDoubted) return { mayNotStart: true as const };
  if (!rules.every((rule) => guarantees.includes(rule))) return {};
  const started = startedServerOf(subject.manifest, manifests);
  return { preconditionsMet: servers, unknownContainers: unknown, ...(started && { started }) };
}

interface Findings {
  /** Whether suggestions are left out, because the set is for a trial. */
  readonly isShortened: boolean;
  readonly cells: readonly Cell[];
  /** Findings without a cell: the findings of hygiene, and the API server's warnings. */
  readonly diagnostics: readonly Diagnostic[];
  /** Broken rules without which no pod starts, so that there is nothing to explore. */
  readonly obstacles: readonly Diagnostic[];
}

/** Step 1: the static rules. */
function readManifests(
  subject: Subject,
  manifests: Manifests,
  query: RunQuery,
  severities: Judgement['severities'] & object,
  units: readonly Manifests[],
): Findings {
  // Cached, because most obstacles are also static rules of the report.
  const check: Check = perObject((rule) =>
    rule.check(subject, manifests, units).map((found) => forAuthor(subject, found)),
  );
  const { cells, diagnostics, isShortened } = staticCells(subject, check, query);
  const warnings = query.guarantees.includes(ADMITTED) ? subject.manifest.warnings : [];
  return {
    cells,
    isShortened,
    diagnostics: [...diagnostics, ...warnings].map((diagnostic) => judged(diagnostic, severities)),
    obstacles: OBSTACLES.flatMap(check).map((diagnostic) => judged(diagnostic, severities)),
  };
}

interface Explored {
  readonly cells: readonly Cell[];
  readonly notes: readonly string[];
  readonly answers: readonly Answer[];
  readonly questions: number;
}

/** Step 2: the explored guarantees. */
function exploreScenarios(subject: Subject, query: RunQuery, kinds: Kinds): Explored {
  const { decisions, notes, answers, questions } = kinds.decisions(subject);
  const cells = decisions.map((decision) => renderCell(subject, decision, query));
  return { cells: [...cells, ...vacuousCells(subject, cells, query)], notes, answers, questions };
}

const notExplored = ({ rule }: Diagnostic): Explored => ({
  cells: [],
  notes: [`nothing is explored as long as ${rule} is refuted`],
  answers: [],
  questions: 0,
});

/** A single pod has no peers that look up its name or wait for its rollout: these rules matter once it has some. */
const FOR_PEERS: readonly string[] = ['network/governing-service', 'rollout/converges', 'rollout/recovers'];

/** Turns failures of these rules into suggestions. */
function forOnePod(cells: readonly Cell[]): Cell[] {
  const isForPeers = ({ guarantee, diagnostic }: Cell): boolean =>
    FOR_PEERS.includes(guarantee) && diagnostic !== undefined && failsOn('avoidable', diagnostic);
  return cells.map((cell) => (isForPeers(cell) ? judgedCell(cell, { [cell.guarantee]: 'warning' }) : cell));
}

interface JudgedFindings extends Pick<SetReport, 'cells' | 'diagnostics'> {
  readonly accepted: readonly AcceptedFinding[];
  /** The rules whose acceptance matches a finding. */
  readonly used: ReadonlySet<string>;
}

/** Step 3: the severities and acceptances of the author. */
function judgeFindings(
  found: readonly Cell[],
  read: Findings,
  reasons: ReadonlyMap<string, Accepted>,
  severities: Judgement['severities'] & object,
): JudgedFindings {
  const cells = found.map((each): Cell => {
    const cell = judgedCell(each, severities);
    const reason = reasons.get(cell.guarantee);
    return cell.verdict === 'REFUTED' && reason !== undefined ? { ...cell, ...reason } : cell;
  });
  const accepted = read.diagnostics.flatMap((diagnostic): AcceptedFinding[] => {
    const reason = reasons.get(diagnostic.rule);
    return reason === undefined ? [] : [{ ...diagnostic, ...reason }];
  });
  return {
    cells,
    diagnostics: read.diagnostics.filter(({ rule }) => !reasons.has(rule)),
    accepted,
    used: new Set([
      ...cells.flatMap((cell) => (cell.accepted === undefined ? [] : cell.guarantee)),
      ...accepted.map(({ rule }) => rule),
    ]),
  };
}

/**
 * The rules that this run decided in every scenario. An acceptance of another rule may still be needed, so it is
 * not reported as unused.
 */
function decidedRules(
  subject: Subject,
  query: RunQuery,
  cells: readonly Cell[],
  isBlocked: boolean,
): (rule: string) => boolean {
  const isWhole =
    !isBlocked && query.scenarios.length === SCENARIOS.length && !cells.some((cell) => neverStarts(cell, subject));
  return (rule) =>
    isWhole && query.guarantees.includes(rule) && !cells.some((cell) => cell.guarantee === rule && isOpen(cell));
}

const isRule = (id: string): boolean => [...GUARANTEES, ...STATIC_RULES].some((rule) => rule.id === id);

/** Notes on acceptances of the annotation that match nothing. Others can be about several sets. */
const unusedOf = (reasons: ReadonlyMap<string, Accepted>, isNeeded: (rule: string) => boolean): string[] =>
  [...reasons].flatMap(([rule, { accepted, acceptedAt }]) =>
    acceptedAt !== undefined || isNeeded(rule) ? [] : [`nothing was found to accept for ${rule}: ${accepted}`],
  );

/**
 * Reports guarantees that no scenario tested, once each. Not with only some scenarios selected, unless guarantees are
 * selected as well; and not where no scenario could begin.
 */
function vacuousCells(subject: Subject, cells: readonly Cell[], query: RunQuery): Cell[] {
  if (query.scenarios.length < SCENARIOS.length && !areNamed(query)) return [];
  if (cells.some((cell) => neverStarts(cell, subject))) return [];
  const named = areNamed(query);
  const untested = promised(subject, query).filter(
    ({ id, monitor }) => (named || monitor !== undefined) && !cells.some((cell) => cell.guarantee === id),
  );
  return untested.map(({ id, title }) => ({
    guarantee: id,
    scenario: 'all',
    verdict: 'VACUOUS',
    claim: `No scenario tests that ${title}.`,
    severity: 'error',
    witnesses: [{ name: id, reached: false }],
  }));
}

/** A note on an annotation with an unknown value, which is ignored. */
const unknownReadiness = ({ readiness: { unknown } }: Subject): string[] => {
  if (unknown === undefined) return [];
  return [
    `the annotation ${READINESS_ANNOTATION} is ${unknown}, which is none of ${READINESS_MODELS.join(', ')}:` +
      ' it is not used',
  ];
};

/** Limits of the answers that do not depend on an exploration. */
function standingNotes(subject: Subject): string[] {
  const patch = patchNote(subject.kubernetes.version);
  return [
    ...(patch === undefined ? [] : [patch]),
    ...subject.notDecided.map((what) => `not decided here: ${what}`),
    ...unknownReadiness(subject),
  ];
}

const WORST_FIRST: readonly Verdict[] = ['REFUTED', 'NOT MODELLED', 'BOUNDED', 'VACUOUS'];

/** Limits of the manifest and accepted findings do not affect the verdict, but stay in the report. */
const counts = (cell: Cell): boolean =>
  cell.verdict !== 'REFUTED' ||
  (cell.accepted === undefined && (cell.severity === 'error' || cell.diagnostic.required === true));

const worstOf = (cells: readonly Cell[]): Verdict =>
  WORST_FIRST.find((verdict) => cells.some((cell) => cell.verdict === verdict && counts(cell))) ?? 'PROVED';

/** The report of a set that the API server rejects: only the rejection. */
export function refusedSet(
  { object: { name, namespace, raw, at }, diagnostics }: Refusal,
  kubernetes: string,
): SetReport {
  const spec = typed(raw.spec, 'StatefulSetSpec');
  const cells = diagnostics.map((diagnostic): Cell => ({
    guarantee: ADMITTED,
    scenario: STATIC,
    verdict: 'INVALID',
    claim: `Kubernetes ${kubernetes} takes the StatefulSet.`,
    severity: 'error',
    witnesses: [],
    diagnostic,
  }));
  return {
    name,
    namespace,
    where: at(),
    replicas: spec.replicas ?? 1,
    podManagementPolicy: spec.podManagementPolicy || 'OrderedReady',
    readiness: 'not looked at',
    verdict: 'INVALID',
    cells,
    diagnostics: [],
    notes: [],
  };
}
