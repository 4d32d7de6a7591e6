/**
 * Finds out why a rollout is stuck, and which commands repair it. Rules read the cause of each pod from the live
 * objects (causes/). A StatefulSet also becomes a state of the reconciler (model.ts), in which the causes block steps
 * (obstacles.ts). The explorer follows the other steps, first without help (future.ts), then after each edit of the
 * user (repair.ts).
 */
import { unquotedLines } from './causes/logs';
import { type OtherOutputs, withDisagreement, withEarlierFailures } from './gaps/disagreement';
import type { Diagnosed } from './gaps/missing';
import { missingFor, missingForPromises, missingForText } from './gaps/missing';
import { unexplained, unreadIn } from './gaps/unexplained';
import { withUnmentioned } from './gaps/unmentioned';
import type { Clock } from './live/clock';
import { hasTemplate, withCompleteSets } from './live/complete';
import { objectKey } from './live/events';
import { isUsualError, failedListsIn } from './live/failed-lists';
import { asksForPromises } from './live/listing';
import type { LiveObjects } from './live/objects';
import { liveObjectsOf } from './live/objects';
import type { PastedLine } from './live/pasted-line';
import { liveSetOf } from './live/set';
import { withSketches } from './live/sketches';
import { nodeStatus } from './live/status';
import { otherWorkloads, type Workload, workloadOf } from './live/workload';
import { answersTo } from './messages';
import { messagesInStatuses } from './messages/statuses';
import { withRefusals } from './messages/script-refusals';
import { promisesOf } from './promises';
import { searchesBy } from './promises/searched';
import {
  type Diagnosis,
  type Findings,
  type SetDiagnosis,
  type State,
  type WorkloadDiagnosis,
  repairSteps,
} from './report';
import { setDiagnosis } from './sets/diagnosis';
import { applyNextManifests } from './sets/next-manifests';
import { withAvailability } from './workloads/availability';
import { stoppedRuns } from './workloads/cron-jobs';
import { withDataLoss } from './workloads/deleted-claims';
import { withDeletedSet } from './workloads/deleted-set';
import { workloadDiagnosis } from './workloads/diagnosis';
import { withHeldDrain } from './workloads/drain';
import { withWaitingFirstPod } from './workloads/first-pod';
import { withFollower } from './workloads/follower';
import { withLonePrimary } from './workloads/lone-primary';
import { withMissingRights } from './workloads/missing-rights';
import { withMissingServices } from './workloads/missing-services';
import { withOutdatedCrashes } from './workloads/outdated-crashes';
import { withPausedPatroni } from './workloads/paused-patroni';
import { abandonedClaims, withProtectedClaims } from './workloads/protected-deletion';
import { withRefusedLogins } from './workloads/refused-logins';
import { withRuleFindings } from './workloads/rule-findings';
import { withUrgentUpdate } from './workloads/urgent-update';
import { withGrownClaims, withSmallClaims } from './workloads/volume-sizes';
import { idleClaimsInTrouble, withFailedGrowth, withPendingMounts } from './workloads/growth';
import { withKills } from './workloads/kills';
import { withMissingPods } from './workloads/missing-pods';
import { withOrderGuard } from './workloads/order-guard';
import { withStaleLock } from './workloads/stale-lock';
import { withStaleTokens } from './workloads/stale-tokens';
import { TOOL_VERSION } from '../base/version';
import type { Kubernetes, KubernetesOptions } from '../environment/kubernetes';
import { type ClusterOptions, whereOf } from '../environment/options';
import { releaseIn } from '../kubernetes/version';
import type { Diagnostic } from '../manifest/diagnostic';
import { EXIT, type ReportExitCode } from '../manifest/exit-code';
import { NOT_RENDERED } from '../manifest/findings';
import type { ReadResult } from '../manifest/read';
import { isKind } from '../manifest/registered';
import type { UnitVersion } from '../plan/units/unit';
import { type Explorer, EXPLORER } from '../prove/question/explorer';
import { databaseAround } from './live/own-pods';
import { maskLine, maskObject } from './live/masked';
import { allObjects, mapLists } from '../manifest/objects';
import { maskText } from '../manifest/secrets/free-text';
import { maskRecord } from '../manifest/secrets/in-records';
import { maskerFor } from '../manifest/secrets/known-secrets';

export type { Diagnosis, SetDiagnosis } from './report';

export interface DiagnoseInput extends Pick<ReadResult, 'manifests' | 'diagnostics' | 'repeated'> {
  /** Errors of helm and kubectl. */
  readonly lines?: readonly PastedLine[];
  /** Pasted lines that mean nothing to the reader. */
  readonly unread?: readonly PastedLine[];
  /** The time of the input in seconds since the epoch, if its reader knows it. */
  readonly takenAt?: number;
}

export interface DiagnoseOptions extends ClusterOptions {
  /** Manifests that are applied before the diagnosis. @default - none */
  readonly then?: UnitVersion;
  /** @default - the latest time in the input is the present */
  readonly clock?: Clock;
  /** It decides the stated guarantees. @default - each search is run */
  readonly explorer?: Explorer;
}

export function diagnose(input: DiagnoseInput, options: DiagnoseOptions = {}): Diagnosis {
  const maskKnown = maskerFor([input, options.then].flatMap((each) => (each ? allObjects(each.manifests) : [])));
  // Events repeat their messages.
  const known = new Map<string, string>();
  const mask = (text: string): string => known.get(text) ?? known.set(text, maskKnown(maskText(text))).get(text)!;
  const masked: DiagnoseInput = {
    ...input,
    manifests: mapLists(input.manifests, (objects) => objects.map((object) => maskObject(object, mask))),
    repeated: input.repeated?.map((each) => ({ ...each, second: maskObject(each.second, mask) })),
    lines: input.lines?.map((line) => maskLine(line, mask)),
    unread: input.unread?.map((line) => maskLine(line, mask)),
  };
  return maskRecord(diagnoseMasked(masked, options), maskKnown);
}

function diagnoseMasked(
  input: DiagnoseInput,
  { then, clock, explorer = EXPLORER, ...options }: DiagnoseOptions,
): Diagnosis {
  const { kubernetes, diagnostics } = whereOf({ ...versionOfNodes(input, options), ...options });
  const { takenAt, lines: messages = [], unread: otherLines = [] } = input;
  const lines = [...messages, ...otherLines];
  // After a failed list of pods, their events would stand for them. Most are about faults that are over.
  const lacksPods =
    !input.manifests.others.some((other) => isKind(other, 'Pod')) &&
    failedListsIn(lines).some(({ resource = 'pods' }) => resource === 'pods');
  const given = withCompleteSets(lacksPods ? input.manifests : withSketches(input.manifests), kubernetes);
  const changed = then && applyNextManifests(given, then, kubernetes);
  const live = liveObjectsOf(changed?.manifests ?? given, {
    kubernetes,
    clock,
    takenAt,
    lines,
    applied: changed?.applied,
  });
  const otherOutputs = Map.groupBy(input.repeated ?? [], ({ first }) => objectKey(first));
  const diagnosed = diagnoseAll(live, kubernetes, otherOutputs);
  const searches = searchesBy(explorer);
  const all = diagnosed.map(({ workload, found: { steps, described: _, ...found } }) => {
    const { kind, name, namespace, where } = workload;
    const change = changed?.changeOf(workload);
    const partOf = databaseAround(live, workload);
    const promises = promisesOf(live, workload, searches, steps);
    return {
      kind,
      name,
      namespace,
      where,
      why: [],
      evidence: [],
      steps: repairSteps(steps),
      ...found,
      ...(promises.length > 0 && { promises }),
      ...(change && { then: change }),
      ...(partOf !== undefined && { partOf }),
    };
  });
  const quoted = all.flatMap(({ evidence }) => evidence);
  const isOpen = (line: PastedLine): boolean => diagnosed.length === 0 || !isUsualError(line);
  const unread = unquotedLines(otherLines, quoted).filter(isOpen);
  const said = [...unquotedLines(messages, quoted).filter(isOpen), ...messagesInStatuses(live)];
  const answers = answersTo(said, new Set(diagnosed.map(({ found }) => found.state)));
  const rest = unexplained(
    live,
    diagnosed,
    unread,
    [...all, ...answers].flatMap(({ evidence }) => evidence),
  );
  const sets = all
    .filter(({ kind }) => kind === 'StatefulSet')
    .map(({ kind: _, ...set }): SetDiagnosis => ({ ...set, proof: set.proof ?? { states: 0, everyOrder: false } }));
  const workloads = [
    ...all.filter(({ kind }) => kind !== 'StatefulSet').map(({ proof: _, ...each }): WorkloadDiagnosis => each),
    ...answers,
    ...rest,
  ];
  const missing = [...missingFor(live, diagnosed), ...missingForPromises(live, sets)];
  const read = [...input.diagnostics, ...(then?.diagnostics ?? [])];
  return {
    formatVersion: '1.0',
    tool: { name: 'cdk8s-stateful', version: TOOL_VERSION },
    kubernetes: kubernetes.version,
    featureGates: kubernetes.changed,
    sets,
    workloads,
    missing: [...missing, ...(missing.length > 0 ? [] : missingForText(live, [...answers, ...rest]))],
    unread: unreadIn(unread),
    diagnostics: [...diagnostics, ...read],
    exitCode: exitCodeOf([...sets, ...workloads], read, asksForPromises(live)),
  };
}

type Amendment = (live: LiveObjects, workload: Workload, found: Findings, outputs: OtherOutputs) => Findings;

/** What the causes of single pods do not show. Each gets the findings of the one before. */
const AMENDMENTS: readonly Amendment[] = [
  withOrderGuard,
  withOutdatedCrashes,
  withWaitingFirstPod,
  withMissingPods,
  withDisagreement,
  withEarlierFailures,
  withRefusals,
  withGrownClaims,
  withPausedPatroni,
  withMissingServices,
  withAvailability,
  withLonePrimary,
  withFollower,
  withSmallClaims,
  withRuleFindings,
  withUrgentUpdate,
  withStaleTokens,
  withStaleLock,
  withFailedGrowth,
  withPendingMounts,
  withHeldDrain,
  withRefusedLogins,
  withMissingRights,
  withDeletedSet,
  withProtectedClaims,
  withKills,
  withDataLoss,
  withUnmentioned,
];

function diagnoseAll(live: LiveObjects, kubernetes: Kubernetes, otherOutputs: OtherOutputs): Diagnosed[] {
  const sets = live.manifests.statefulSets
    .filter(({ raw }) => hasTemplate(raw))
    .map((set) => liveSetOf(set, live, kubernetes));
  const modelled = new Set(sets.flatMap(({ object, workload }) => [object, ...workload.pods]));
  const others = otherWorkloads(live, modelled);
  const standsAlone = others.some(({ kind }) => kind === 'PersistentVolumeClaim');
  const idle = standsAlone ? [] : idleClaimsInTrouble(live).map((claim) => workloadOf(live, claim, claim.at(), []));
  const cronJobs = live.ofKind('CronJob').flatMap((cronJob) => {
    const found = stoppedRuns(live, cronJob);
    return found === undefined ? [] : { workload: workloadOf(live, cronJob, cronJob.at(), []), found };
  });
  const all = [
    ...sets.map((set) => ({
      workload: set.workload,
      found: setDiagnosis(set) ?? workloadDiagnosis(live, set.workload),
    })),
    ...[...others, ...idle].map((workload) => ({ workload, found: workloadDiagnosis(live, workload) })),
  ].map(({ workload, found }) => {
    let amended = found;
    for (const amend of AMENDMENTS) amended = amend(live, workload, amended, otherOutputs);
    return { workload, found: amended };
  });
  return [...all, ...abandonedClaims(live), ...cronJobs];
}

/** By default, the version of the first node. */
function versionOfNodes({ manifests }: DiagnoseInput, { cluster }: ClusterOptions): KubernetesOptions {
  if (cluster !== undefined) return {};
  const nodes = manifests.others.filter((other) => isKind(other, 'Node'));
  const versions = nodes.map(({ raw }) => nodeStatus(raw).nodeInfo?.kubeletVersion ?? '');
  const kubernetes = versions.find((version) => releaseIn(version) !== undefined);
  return kubernetes === undefined ? {} : { kubernetes };
}

/** @param needsPromises false for an input that was not meant to show the promises, such as a few pods */
function exitCodeOf(
  all: readonly Omit<SetDiagnosis, 'proof'>[],
  diagnostics: readonly Diagnostic[],
  needsPromises: boolean,
): ReportExitCode {
  if (diagnostics.some(({ severity }) => severity === 'error')) return EXIT.unreadable;
  const has = (wanted: State): boolean => all.some(({ state }) => state === wanted);
  if (has('LOSES') || has('STUCK') || all.some(({ then }) => (then?.refused ?? []).length > 0)) return EXIT.failed;
  const verdicts = all.flatMap(({ promises = [] }) => promises).map(({ verdict }) => verdict);
  if (verdicts.includes('broken')) return EXIT.failed;
  const lacksInput =
    diagnostics.some(({ rule }) => rule === NOT_RENDERED) || (needsPromises && verdicts.includes('unknown'));
  return has('UNDECIDED') || lacksInput ? EXIT.inconclusive : EXIT.passed;
}
