/** The guarantees about outages: the answers of `prove`, for the pods, standbys and backups that there are now. */
import { podSpec } from '../../manifest/workloads';
import { selects } from '../../manifest/selector';
import { typed } from '../../manifest/api/typed';
import { inProse } from '../../base/format';
import { perObject } from '../../manifest/per-object';
import { canShareNode } from '../../prove/facts/evictions';
import { poolersOf } from '../../prove/facts/poolers';
import { afterLossNow } from '../../prove/facts/running';
import { lostPlace } from '../../prove/facts/fact';
import { directAnswer } from '../../prove/stated';
import { backupCheck, resumeSteps } from './backups';
import { allOf, broken, type Check, holds, lacks, type Promiser, unknown } from './check';
import { isKeptIn, podContext, runningOf, spreadSteps } from './placement';
import { kubectl } from '../../advice/kubectl';
import type { Step } from '../../advice/step';
import type { Place } from '../../environment/outages/ground';
import { limitOf } from '../../environment/outages/limit';
import { groundOfServers } from '../../subject/grounds';
import { objectName, labelsOf } from '../../manifest/metadata';
import type { WrittenObject } from '../../manifest/objects';
import type { Stated } from '../../manifest/stated';
import { lastCopyAfter } from '../../prove/losses';
import { assumptionsIn, type DirectAnswer } from '../../prove/outages/answer';
import { type Subject, subjectWith } from '../../subject';
import { databaseOf, isDatabase } from '../../subject/database';
import { readOnlyStep } from '../causes/advice';
import { listsAll } from '../live/listing';
import { hasPatroni, isPatroniPrimary, isPausedByHand, synchronousStandbys } from '../live/patroni';
import { isReady, revisionOfPod } from '../live/pod';
import { setStatus } from '../live/status';
import { isHeldBack } from '../workloads/held-budget';
import { blockingBudget, budgetSteps, budgetText } from '../workloads/budget';
import { resumePatroni } from '../workloads/paused-patroni';
import { restoreAccess, staleLock } from '../workloads/stale-lock';
import { volumeLossCheck } from './volume-backups';
import { readSidecar } from '../../subject/volume-backups';

/** The change of the manifests with which `prove` proves a line that it refutes. */
export type AdviceFor = (stated: Stated) => readonly Step[];

const answerOf = (stated: Stated, subject: Subject, { manifests }: Promiser): DirectAnswer =>
  directAnswer({ stated, subject, manifests })!;

const asItRuns = perObject((set: Promiser): Subject => ({ ...set.subject, running: runningOf(set) }));

/** The facts about the running objects, with the assumptions beside a tick. The age of the backups is read instead. */
export const withEvidence = (stated: Stated, set: Promiser, check: Check): Check =>
  withEvidenceOf(answerOf(stated, asItRuns(set), set), check);

export function withEvidenceOf(answer: DirectAnswer, check: Check): Check {
  const evidence = answer.evidence.filter(({ name, state }) => name !== 'backups' || state !== 'assumed');
  const assumes = check.verdict === 'holds' ? assumptionsIn(evidence) : [];
  return {
    ...check,
    evidence,
    why: assumes.length === 0 ? check.why : `${check.why} (assuming that ${inProse(assumes)})`,
  };
}

function checkOf(answer: DirectAnswer, steps: () => readonly Step[]): Check {
  if (answer.verdict === 'undecided') return unknown(`${answer.why}. To decide it: ${answer.advice}`);
  return answer.verdict === 'holds' ? holds(answer.why) : broken(answer.why, steps());
}

/** The way in which a database keeps writes is read from its scripts and settings. */
const lacksSettings = ({ live, subject }: Promiser): boolean =>
  isDatabase(subject) && live.ofKind('ConfigMap', subject.namespace).length === 0;

const repairPods = ({ workload }: Promiser): Step[] => [
  { words: `repair the pods of ${workload.name} that are not ready` },
];

function placementSteps(stated: Stated, set: Promiser, place: Place, adviceFor: AdviceFor): readonly Step[] {
  const { subject, manifests, workload } = set;
  const running = runningOf(set);
  if (running.servers.length < subject.replicas) return repairPods(set);
  const byRules = answerOf(stated, subject, set);
  const later = { words: 'once the pods have these rules, run diagnose again: it prints the commands that move them' };
  if (byRules.verdict === 'undecided') return [{ words: byRules.advice }, later];
  if (byRules.verdict === 'breaks') {
    const isOfPlacement = byRules.evidence.some(({ name, isAgainst }) => isAgainst && name === 'placement');
    const proved = adviceFor(stated);
    const advice = proved.length === 0 && byRules.advice !== undefined ? [{ words: byRules.advice }] : proved;
    return isOfPlacement ? [...advice, later] : advice;
  }
  const { updateRevision } = setStatus(workload.object);
  const hasOldRules = subject.partition > 0 && workload.pods.some((pod) => revisionOfPod(pod) !== updateRevision);
  if (hasOldRules) return [{ words: 'lower the partition to 0' }, later];
  const crowded = poolersOf(subject, manifests).filter(
    ({ labels }) => afterLossNow({ pods: 1 }, place, running.podsWith(labels), subject).isAgainst,
  );
  return [
    ...spreadSteps(set, place, limitOf(groundOfServers(subject, manifests, subject.replicas), place, true).most),
    ...crowded.map(({ title }) => ({ words: `make sure that ${title} has ready pods in two ${place}s` })),
  ];
}

/** Patroni promotes only a synchronous standby, and nobody while it is paused. */
function failoverCheck(set: Promiser): Check | undefined {
  const { live, workload, subject } = set;
  if (!hasPatroni(workload)) return undefined;
  if (isPausedByHand(live, workload, databaseOf(subject)?.upgradesFrom !== undefined))
    return broken('Patroni is paused, so no standby is promoted', resumePatroni(workload));
  const stale = staleLock(live, workload);
  return stale === undefined
    ? standbyCheck(set)
    : broken(`${stale}, so no standby is promoted`, restoreAccess(workload));
}

function standbyCheck(set: Promiser): Check {
  const { live, workload } = set;
  const ready = workload.pods.filter(isReady);
  const primary = ready.find(isPatroniPrimary);
  const names = synchronousStandbys(live, workload);
  if (names === undefined) return lacks(`ConfigMap ${workload.name}-sync, which names the synchronous standby`);
  const standby = ready
    .filter((pod) => pod !== primary)
    .map(objectName)
    .find((name) => names.includes(name));
  if (primary === undefined) return broken('no primary is ready', repairPods(set));
  if (standby !== undefined) return holds(`${standby} is a synchronous standby`);
  const exec = kubectl(workload, ['exec', objectName(primary), '-c', 'postgresql']);
  return broken('no ready standby is synchronous, so only the primary has the latest writes', [
    readOnlyStep(`${exec} -- patronictl list`),
    {
      words:
        'let a standby stream again. Patroni then makes it synchronous, unless somebody has switched off synchronous_mode',
    },
  ]);
}

export function placeCheck(stated: Stated, set: Promiser, adviceFor: AdviceFor): Check {
  const place = lostPlace(stated);
  const counted = checkOf(answerOf(stated, asItRuns(set), set), () => placementSteps(stated, set, place, adviceFor));
  if (stated.id !== 'stated/survives' || counted.verdict === 'broken') return counted;
  if (lacksSettings(set)) return lacks('ConfigMaps of the database');
  const failover = failoverCheck(set);
  const all = allOf(counted, failover);
  return all.verdict === 'holds' && failover ? holds(`${counted.why}; ${failover.why}`) : all;
}

export function lossCheck(stated: Stated, set: Promiser, adviceFor: AdviceFor): Check {
  const { live, workload, manifests } = set;
  const { outage = 'cluster', seconds = 0 } = stated;
  const { manifest } = set.subject;
  if (readSidecar(manifest.raw))
    return volumeLossCheck({ live, workload: manifest, manifests }, answerOf(stated, asItRuns(set), set), seconds);
  if (lacksSettings(set)) return lacks('ConfigMaps of the database');
  const running = asItRuns(set);
  if (outage === 'zone' && running.running!.servers.some(({ zone }) => zone === undefined))
    return lacks('zones of the nodes');
  const standby = hasPatroni(workload) && outage !== 'cluster' && running.replicas > 1 ? standbyCheck(set) : undefined;
  if (standby?.verdict === 'unknown') return standby;
  // Without a synchronous standby, the database keeps writes as a single server does.
  const subject = standby?.verdict === 'broken' ? subjectWith(running, 1) : running;
  const answer = answerOf(stated, subject, set);
  if (answer.verdict === 'undecided') return checkOf(answer, () => []);
  if (answer.verdict === 'breaks') {
    if (!listsAll(live, 'CronJob') && lastCopyAfter(outage, subject, manifests).isNeeded) return lacks('CronJobs');
    if (answerOf(stated, set.subject, set).verdict !== 'holds') {
      const resume = resumeSteps(set);
      return broken(answer.why, resume.length > 0 ? resume : adviceFor(stated));
    }
    return standby?.verdict === 'broken'
      ? standby
      : broken(answer.why, placementSteps(stated, set, lostPlace(stated), adviceFor));
  }
  if (answer.figures.seconds === 0)
    return holds(standby?.verdict === 'holds' ? `no acknowledged write is lost: ${standby.why}` : answer.why);
  return backupCheck(set, lastCopyAfter(outage, subject, manifests).copy!, seconds);
}

export function upgradeCheck(stated: Stated, set: Promiser, adviceFor: AdviceFor): Check {
  const { live, workload, subject } = set;
  const budget = blockingBudget(live, workload);
  const isWhole = runningOf(set).servers.length >= subject.replicas;
  if (budget !== undefined && isHeldBack(live, workload, budget))
    return unknown(`the order guard may hold the PodDisruptionBudget ${budget.name} until the update has had its turn`);
  if (budget !== undefined)
    return broken(budgetText(budget), isWhole ? budgetSteps(workload, budget) : repairPods(set));
  const answer = answerOf(stated, asItRuns(set), set);
  const isUneven =
    answer.evidence.some(({ name, isAgainst }) => isAgainst && name === 'moves') &&
    answer.verdict === 'breaks' &&
    answer.advice === undefined;
  const steps = (): readonly Step[] => {
    if (!isUneven) return answer.verdict === 'breaks' && answer.advice ? [{ words: answer.advice }] : adviceFor(stated);
    if (!isWhole) return repairPods(set);
    return spreadSteps(
      set,
      'zone',
      limitOf(groundOfServers(subject, set.manifests, subject.replicas), 'zone', true).most,
    );
  };
  const lacksVolumes = workload.pods.some((pod) => isKeptIn('node', podContext(set, pod)) === undefined);
  return allOf(
    listsAll(live, 'PodDisruptionBudget') ? undefined : lacks('PodDisruptionBudgets'),
    lacksVolumes ? lacks('nodes and the PersistentVolumes') : undefined,
    answer.verdict === 'breaks' ? undefined : otherBudgetCheck(set),
    checkOf(answer, steps),
  );
}

/** A budget that allows an eviction by its spec allows none while its pods are not ready. */
function otherBudgetCheck({ live, subject }: Promiser): Check | undefined {
  const budget = live.ofKind('PodDisruptionBudget').find(({ raw, namespace }) => {
    const { spec, status } = typed(raw, 'PodDisruptionBudget');
    const isHeld = ({ raw: pod }: WrittenObject): boolean =>
      selects(spec?.selector, labelsOf(pod)) && isReady(pod) && canShareNode(subject, podSpec(pod));
    return status !== undefined && !status.disruptionsAllowed && live.ofKind('Pod', namespace).some(isHeld);
  });
  return budget && broken(budgetText(budget), [{ words: `repair the pods that ${budget.name} selects` }]);
}
