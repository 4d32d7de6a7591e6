import { isAboutData } from '../../prove/verdict/pod-start';
import { isHygiene } from '../../prove/verdict/static-cells';
import { asideText } from './aside';
import { type Earlier, type EarlierOf, failure } from './failure';
import { fileAndLine } from './finding';
import { fails, findingOf, type Finding, isAboutLostData, worstRule } from './findings';
import { mayLoseAllData } from './losses';
import { FAILURE_LEAD, MARKS } from './marks';
import { passedText } from './passed-text';
import { repeatedLists } from './repeated-lists';
import { hasRunbook, runbook } from './runbook';
import { type SameSet, sameSets, unitLines } from './same-sets';
import { nameOf, outcomeOf, setText } from './set-text';
import { verboseText } from './verbose';
import { thousands } from '../../base/format';
import { kubernetesText } from '../../environment/kubernetes';
import type { Diagnostic, FailOn } from '../../manifest/diagnostic';
import { EXIT } from '../../manifest/exit-code';
import { LEFT_OUT, NOT_RENDERED, STALE_OUTPUT } from '../../manifest/findings';
import type { Report } from '../../prove/report';
import { firstFew } from '../format/first-few';
import { counted, wrap } from '../format/layout';
import { PLAIN, type Palette } from '../format/palette';
import { harmless, join } from '../format/safe';
import { exitColour, ONE_SHARD, replayOf, type TextOptions } from '../format/text-options';
import { recoveryPointsText, uncoveredClaimsText } from './volumes';

export type { TextOptions };

/** How many findings that belong to no set are listed. The rest are counted. */
const LISTED = 12;

/** Of more sets that pass, each finding is stated once for all that have it. */
const ONE_BY_ONE = 6;

/** The report for readers who do not know model checking: which sets pass or fail, and what to write instead. */
export function text(report: Report, options: TextOptions = {}): string {
  if (options.verbose) return verboseText(report, options);
  const shown = harmless(report);
  return join([
    ...findingLines(shown, options),
    ...summary(shown, options.failOn ?? 'avoidable', options.palette ?? PLAIN),
  ]);
}

/** The same for a synthesis that passes, which has no exit code and no flags. */
export const synthesisText = (report: Report, options: Pick<TextOptions, 'failOn'>): string =>
  join(findingLines(harmless(report), options));

function findingLines(shown: Report, options: TextOptions): string[] {
  const { source = () => undefined, palette = PLAIN, failOn = 'avoidable', replay, onlyFailures = false } = options;
  const withoutSet = shown.diagnostics.map(findingOf);
  const failing = withoutSet.filter((finding) => fails(finding, failOn));
  const ofRule = (rule: string): Finding[] =>
    withoutSet.filter((finding) => finding.diagnostic.rule === rule && !failing.includes(finding));
  const others = withoutSet.filter(
    (finding) => !fails(finding, failOn) && ![NOT_RENDERED, LEFT_OUT].includes(finding.diagnostic.rule),
  );
  const answers = worstFirst(sameSets(shown.sets, failOn));
  const passed = answers.filter(({ outcome }) => outcome.status === 'PASSED');
  const judged = answers.flatMap(({ members }) => members);
  const notPassed = judged.filter(({ outcome }) => outcome.status !== 'PASSED').map(({ set }) => set);
  const hasUnits = options.isRepository || (answers.length > 1 && shown.sets.some(({ unit }) => unit !== undefined));
  const isBrief = passed.length > (hasUnits ? 0 : ONE_BY_ONE);
  const listed = onlyFailures || isBrief ? answers.filter(({ outcome }) => outcome.status !== 'PASSED') : answers;
  const isShownInFull = firstFew(listed, rulesOf);
  const earlierOf = earlierIn(listed.filter(isShownInFull));
  const sameLists = repeatedLists(listed);
  return [
    ...failures(failing, (finding) => failure(finding, [], { source, palette })),
    ...together(
      listed.map((answer) => {
        const settings = { source, palette, replay: replayOf(answer.set, shown.sets, replay), earlierOf };
        const [head, ...rest] = setText(answer.set, answer.outcome, {
          ...settings,
          sameList: sameLists.get(answer.set),
        });
        const rules = rulesOf(answer);
        const same = rules === '' || isShownInFull(answer) ? rest : wrap(`the same as above: ${rules}`, '  ');
        return [head, ...unitLines(answer), ...same];
      }),
    ),
    ...(isBrief && !onlyFailures ? passedText(passed, palette, { statesFormal: !hasUnits, others: notPassed }) : []),
    ...notes('Not proved:', oneForEachReason(ofRule(NOT_RENDERED))),
    ...(onlyFailures
      ? []
      : [
          ...recoveryPointsText(shown),
          ...uncoveredClaimsText(shown),
          ...notes('Other findings:', [...others, ...firstOf(ofRule(LEFT_OUT))]),
          ...(options.runbook ? runbook(shown.sets) : []),
        ]),
  ];
}

const ORDER = ['FAILED', 'UNDECIDED', 'PASSED'] as const;

export const worstFirst = (answers: readonly SameSet[]): SameSet[] =>
  ORDER.flatMap((status) => answers.filter(({ outcome }) => outcome.status === status));

/** The rules of all findings about a set. */
const rulesOf = ({ outcome: { failing, suggestions } }: SameSet): string =>
  [...new Set([...failing.flat(), ...suggestions].map(({ diagnostic }) => diagnostic.rule))].join(', ');

/** Failures that belong to no set: the first ones of each rule, and the number of the rest. */
function failures(findings: readonly Finding[], render: (finding: Finding) => string[]): string[] {
  const ruleOf = ({ diagnostic }: Finding): string => diagnostic.rule;
  const isShownInFull = firstFew(findings, ruleOf);
  const others = Map.groupBy(
    findings.filter((finding) => !isShownInFull(finding)),
    ruleOf,
  );
  return [
    ...findings.filter(isShownInFull).flatMap((finding) => [...render(finding), '']),
    ...[...others].flatMap(([rule, more]) => [`${FAILURE_LEAD}and ${thousands(more.length)} more of ${rule}`, '']),
  ];
}

/** Consecutive sets with the same text share it, below all of their headings. */
const together = (blocks: readonly (readonly string[])[]): string[] =>
  blocks.flatMap(([head, ...rest], index) =>
    rest.join('\n') === blocks[index + 1]?.slice(1).join('\n') ? [head] : [head, ...rest, ''],
  );

/** Findings that belong to no set and do not fail the run. */
function notes(title: string, findings: readonly Finding[]): string[] {
  if (findings.length === 0) return [];
  const lines = findings
    .slice(0, LISTED)
    .flatMap(({ diagnostic: { message, advice, where } }) =>
      wrap(
        `${message}${advice === undefined ? '' : `: ${advice}`}` +
          `${where === undefined ? '' : ` (${fileAndLine(where)})`}`,
        '  - ',
        '    ',
      ),
    );
  return [
    title,
    ...lines,
    ...(findings.length > LISTED ? [`  and ${thousands(findings.length - LISTED)} more`] : []),
    '',
  ];
}

const WORDS = { PASSED: 'passed', FAILED: 'failed', UNDECIDED: 'undecided' } as const;

const MEANING: { readonly [exitCode: number]: string } = {
  [EXIT.passed]: 'nothing has to change',
  [EXIT.failed]: 'change what is named above, or accept it with a reason',
  [EXIT.unreadable]: 'the input named above cannot be read, and was not checked',
  [EXIT.inconclusive]: 'not everything could be decided',
};

const PARTLY_UNREADABLE = 'correct the mistakes in the files named above; the answers are for what could be read';

function meaningOf({ exitCode, diagnostics }: Report, sets: Report['sets'], failOn: FailOn): string {
  if (exitCode === EXIT.unreadable && sets.length > 0) return PARTLY_UNREADABLE;
  if (exitCode === EXIT.passed && diagnostics.some(({ rule }) => rule === STALE_OUTPUT)) {
    return 'nothing fails in these manifests, but they are older than their app';
  }
  const losing =
    exitCode !== EXIT.passed
      ? []
      : sets.filter((set) => set.internal?.data === 'lost' && outcomeOf(set, failOn).suggestions.some(isAboutLostData));
  const names = [...new Set(losing.map(({ name }) => name))];
  if (exitCode === EXIT.passed && names.length === 0 && diagnostics.some(({ rule }) => isHygiene(rule))) {
    if (diagnostics.some(isAboutData))
      return 'no StatefulSet fails, but the data of a Deployment can be lost with a pod';
    return 'no StatefulSet fails, but a database in a Deployment has warnings';
  }
  const doubtful = sets.filter((set) => set.internal?.mayNotStart && set.diagnostics.length > 0);
  if (exitCode === EXIT.passed && names.length === 0 && doubtful.length > 0) {
    const which = doubtful.length > 1 ? counted(doubtful.length, 'StatefulSet') : doubtful[0].name;
    return `nothing fails, but the pods of ${which} may not work`;
  }
  const hasConditions = sets.some(({ summary: list }) =>
    list?.statements.some(({ condition }) => condition !== undefined),
  );
  if (exitCode === EXIT.passed && names.length === 0 && hasConditions)
    return `nothing fails, but check the conditions that are marked with ${MARKS.condition}`;
  const atRisk = [...new Set(sets.filter(mayLoseAllData).map(({ name }) => name))];
  if (exitCode === EXIT.passed && names.length === 0 && atRisk.length > 0)
    return `nothing fails, but ${atRisk.length > 1 ? counted(atRisk.length, 'StatefulSet') : atRisk[0]} can lose all data`;
  if (names.length === 0) return MEANING[exitCode] ?? 'unknown';
  return (
    `nothing fails, but the data of ${names.length > 1 ? counted(names.length, 'StatefulSet') : names[0]} can be` +
    ' lost with a pod'
  );
}

export function summary(report: Report, failOn: FailOn, palette: Palette): string[] {
  const { exitCode, files, shard } = report;
  const sets = report.sets.filter(({ aside }) => aside === undefined);
  const statuses = sets.map((set) => outcomeOf(set, failOn).status);
  const counts = (Object.keys(WORDS) as (keyof typeof WORDS)[]).flatMap((status) => {
    const count = statuses.filter((each) => each === status).length;
    return count === 0 ? [] : [`${count} ${WORDS[status]}`];
  });
  const worst = worstRule(diagnosticsOf({ ...report, sets }));
  const of = shard === undefined ? '' : `shard ${shard.number}/${shard.of}, ${sets.length} of `;
  const proved = `${of}${counted(shard?.sets ?? sets.length, 'StatefulSet')} in ${counted(files, 'file')}`;
  const kubernetes = kubernetesText(report.kubernetes, report.featureGates);
  const ofDeployments = report.diagnostics.filter(({ rule }) => isHygiene(rule)).length;
  if (ofDeployments > 0) counts.push(`${counted(ofDeployments, 'warning')} about Deployments`);
  if (report.recoveryPoints)
    counts.push(`${counted(report.recoveryPoints.length, 'recovery point')} of Deployments kept`);
  const result = counts.length === 0 ? 'nothing to prove' : counts.join(', ');
  const lines: string[] = [
    ...asideText(report.sets, failOn),
    ...wrap(`${proved}, for Kubernetes ${kubernetes}: ${result}.`, ''),
    ...(report.notes ?? []).flatMap((note) => wrap(`Note: ${note}.`, '')),
    ...wrap(`Exit ${exitCode}: ${meaningOf(report, sets, failOn)}.`, '').map(exitColour(exitCode, palette)),
  ];
  if (shard !== undefined) lines.push(ONE_SHARD);
  if (sets.length > 0) lines.push(...wrap(`More: ${nextStep(exitCode, worst, sets)}.`, ''));
  return lines;
}

function nextStep(exitCode: number, worst: string | undefined, sets: Report['sets']): string {
  if (exitCode !== EXIT.passed && worst !== undefined)
    return `npx cdk8s-stateful explain ${worst}, and --verbose for every guarantee`;
  const incidents =
    exitCode === EXIT.passed && hasRunbook(sets) ? ', --runbook the incidents that no manifest prevents' : '';
  return `--verbose lists every guarantee${incidents}`;
}

const diagnosticsOf = ({ diagnostics, sets }: Report): Diagnostic[] => [
  ...diagnostics,
  ...sets.flatMap((set) => [...set.cells.flatMap(({ diagnostic }) => diagnostic ?? []), ...set.diagnostics]),
];

/** A finding that was reported in full. */
interface Reported {
  readonly set: string;
  readonly advice: string;
}

/**
 * Finds the earlier set with the same finding: the same rule, and the same message except for the name of the set. A
 * failure refers only to an earlier failure, never to a suggestion, because suggestions are short.
 */
function earlierIn(answers: readonly SameSet[]): EarlierOf {
  const knownFailures = new Map<string, Reported>();
  const knownSuggestions = new Map<string, Reported>();
  const earlier = new Map<Finding, Earlier>();
  for (const { set, outcome } of answers) {
    const withoutName = (words = ''): string => words.replaceAll(set.name, '\0');
    const groups = [...outcome.failing, ...outcome.suggestions.map((finding) => [finding] as const)];
    for (const [at, group] of groups.entries()) {
      const known = at < outcome.failing.length ? knownFailures : knownSuggestions;
      const key = JSON.stringify(group.map(({ diagnostic: { rule, message } }) => [rule, withoutName(message)]));
      const [first] = group;
      const advice = withoutName(first.diagnostic.advice);
      const found = knownFailures.get(key) ?? known.get(key);
      if (found === undefined) {
        known.set(key, { set: nameOf(set), advice });
      } else {
        const other = found.set === nameOf(set) ? undefined : found.set;
        earlier.set(first, { set: other, hasSameAdvice: found.advice === advice });
      }
    }
  }
  return (finding) => earlier.get(finding);
}

/** How many of the others are named. The rest are counted. */
const NAMED_UNITS = 3;

/**
 * One finding for each reason: without helm, no chart is proved. Findings that do not say what they leave out stay as
 * they are, such as those in the reports of shards from 1.0.0.
 */
function oneForEachReason(findings: readonly Finding[]): Finding[] {
  const reasonOf = ({ diagnostic: { internal, message } }: Finding): string => internal?.notProved.because ?? message;
  const reasons = Map.groupBy(findings, reasonOf);
  return [...reasons.values()].map(([first, ...others]) => {
    const names = others.flatMap(({ diagnostic: { internal } }) => internal?.notProved.name ?? []);
    if (names.length === 0) return first;
    const rest = names.length > NAMED_UNITS ? ` and ${counted(names.length - NAMED_UNITS, 'other')}` : '';
    const message = `${first.diagnostic.message}; the same for ${names.slice(0, NAMED_UNITS).join(', ')}${rest}`;
    return { ...first, diagnostic: { ...first.diagnostic, message } };
  });
}

/** Of the parts that are left out and show no workload, one is named and the others are counted. */
function firstOf([first, ...others]: readonly Finding[]): Finding[] {
  if (others.length === 0) return first === undefined ? [] : [first];
  const message =
    `${counted(others.length, 'more part is', 'more parts are')} left out:` +
    ` --verbose names ${others.length === 1 ? 'it' : 'them'}`;
  return [first, findingOf({ rule: LEFT_OUT, severity: 'warning', message })];
}
