/** The counterexamples that fail no run and are no suggestion, each with what to do. `plan` uses the same words. */
import { DRAINS, exceptionOf, SCALE_DOWNS, UPDATES } from '../caveats/events';
import { orderGuardIn } from '../../cluster/order-guard';
import { READY_PEERS, remembersPeers } from '../../cluster/problem';
import type { Subject } from '../../subject';
import { overlooksPartition } from '../question/guarantees/availability';
import { ORDER_UPDATE } from '../question/guarantees/order';
import { replacesYoung } from '../question/scenarios';
import type { Cell, RefutedCell, Statement, Topic } from '../report';
import { PAUSES } from '../../images/started';
import { isOwnConstruct } from '../../subject/construct-words';
import { ownEngineOf } from '../../subject/database';
import { takesSeveralPods } from '../../manifest/guards/objects';
import { hasAdmissionPolicies, isByDefault } from '../../subject/guards';

/** The change during which a guarantee breaks. */
export type Occasion = 'update' | 'scale-down' | 'drain';

export const isLimit = (cell: Cell): cell is RefutedCell =>
  cell.verdict === 'REFUTED' &&
  cell.severity === 'limit' &&
  cell.accepted === undefined &&
  !cell.diagnostic.avoidable &&
  exceptionOf(cell) === undefined;

export function limitsOf(subject: Subject, cells: readonly Cell[]): Statement[] {
  const statements = cells.filter(isLimit).map((cell) => describeLimit(subject, cell, occasionOf(cell)));
  // Sorted, so that the order of the scenarios is in no snapshot.
  return [...Map.groupBy(statements, ({ text }) => text).values()]
    .map(([first]) => first)
    .sort((a, b) => (a.text < b.text ? 1 : -1));
}

function occasionOf({ scenario }: Cell): Occasion | undefined {
  if (UPDATES.includes(scenario)) return 'update';
  if (SCALE_DOWNS.includes(scenario)) return 'scale-down';
  return DRAINS.includes(scenario) ? 'drain' : undefined;
}

/** By the first part of a guarantee's id. */
const TOPIC_OF: { readonly [group: string]: Topic } = {
  order: 'order',
  identity: 'identity',
  network: 'identity',
  storage: 'storage',
  boot: 'start',
  placement: 'start',
  rollout: 'rollout',
  availability: 'rollout',
};

export function describeLimit(subject: Subject, cell: RefutedCell, occasion: Occasion | undefined): Statement {
  const { guarantee, diagnostic } = cell;
  const topic = occasion === 'drain' ? 'drain' : TOPIC_OF[guarantee.split('/')[0]];
  if (waitsForPeers(subject, cell)) {
    return subject.readiness.model === READY_PEERS
      ? { topic, status: 'unknown', guarantee, text: aboutPeers(cell, occasion) }
      : {
          topic,
          status: 'limit',
          guarantee,
          text: aboutPrimary(cell),
          ...(guarantee !== 'rollout/recovers' && byGuard(subject, occasion)),
        };
  }
  const limit = { topic, status: 'limit', guarantee } as const;
  const text = aboutDownMembers(subject, cell, occasion) ?? aboutBrokenImage(subject, cell);
  const removal = guarantee in AT_STAKE && byGuard(subject, occasion);
  if (text !== undefined) return { ...limit, text, ...measuredPause(subject, cell, occasion), ...removal };
  const finding = [diagnostic.message, diagnostic.advice].filter(Boolean).join(': ');
  return { ...limit, text: finding, internal: { general: withoutName(finding, subject) } };
}

/** Findings name their set as in "the pods of db". */
const withoutName = (text: string, { name }: Subject): string =>
  text.replace(/ of (?:StatefulSet )?([\w.-]+)/g, (whole, word) => (word === name ? ' of the StatefulSet' : whole));

/** Other causes of a stuck run have an entry in the runbook. */
const waitsForPeers = ({ parallel, readiness }: Subject, { counterexample, diagnostic }: RefutedCell): boolean =>
  parallel && remembersPeers(readiness.model) && counterexample?.stuck === true && diagnostic.runbook === undefined;

export const NO_PRIMARY = 'a scale-down to pods that are down can leave no primary: then scale back';

const aboutPrimary = ({ guarantee }: Cell): string =>
  guarantee === 'rollout/recovers'
    ? 'if all pods get a broken image, its fix can stall: then delete the broken pods'
    : NO_PRIMARY;

/** In the model, such a member waits for all peers of its last run. Real servers often need only one of them. */
function aboutPeers({ guarantee }: Cell, occasion: Occasion | undefined): string {
  if (guarantee === 'rollout/recovers')
    return 'if two pods get a broken image, its fix may stall: then delete the broken pods';
  if (occasion === 'scale-down')
    return 'a crash in a scale-down may leave a pod waiting for a removed peer: then scale back';
  return 'a pod may wait for a peer that does not run: then bring that peer back';
}

function aboutBrokenImage({ guards }: Subject, { guarantee, diagnostic }: RefutedCell): string | undefined {
  if (guarantee !== 'rollout/recovers' || diagnostic.runbook === undefined) return undefined;
  return guards.order === 'on'
    ? 'a broken pod can hold up its own fix: then delete that pod'
    : 'pods with a broken image can stay after its fix is applied: then delete them';
}

/** The members that each guarantee about ready pods protects. */
const AT_STAKE: { readonly [guarantee: string]: string } = {
  'availability/quorum': 'the majority',
  'availability/standby': 'the last standby',
};

/** Their groups expel a silent member, and let one go that stops in order, so the rest keeps its quorum. */
const SHRINKING = ['mariadb', 'mysql'];

function aboutDownMembers(subject: Subject, { guarantee }: Cell, occasion: Occasion | undefined): string | undefined {
  if (!(guarantee in AT_STAKE)) return undefined;
  const stake = SHRINKING.includes(ownEngineOf(subject) ?? '') ? 'most of the copies' : AT_STAKE[guarantee];
  if (occasion === 'scale-down') return `a scale-down can take ${stake}: scale down only while all are ready`;
  if (occasion !== 'update' || replacesYoung(subject)) return undefined;
  if (subject.problem.recreates)
    return `each update takes ${stake}, because Recreate stops all pods: plan for an outage`;
  if (overlooksPartition(subject)) {
    return `a canary does not wait for pods below the partition, and can take ${stake}: update only while all are ready`;
  }
  const together = ORDER_UPDATE.notPromised!(subject);
  if (together !== undefined) return `an update can take ${stake}, because ${together}: update one at a time`;
  const { maxUnavailable, minReady, replacesUnavailableFirst } = subject.problem;
  const isMendedLater = maxUnavailable === 0 && !minReady && !replacesUnavailableFirst;
  return (
    `an update does not wait for pods that are down, and can take ${stake}: update only while all are ready` +
    (isMendedLater ? ' (Kubernetes 1.37 waits)' : '')
  );
}

/** The tests have three servers, which are updated one at a time. */
function measuredPause(
  subject: Subject,
  { guarantee }: Cell,
  occasion: Occasion | undefined,
): Pick<Statement, 'measured'> {
  const pause = PAUSES.get(`${ownEngineOf(subject)} ${occasion}`);
  const isAsTested = guarantee in AT_STAKE && subject.replicas === 3 && subject.problem.maxUnavailable <= 1;
  return pause !== undefined && isAsTested ? { measured: `In our test, writes paused ${pause}` } : {};
}

/** The order guard removes the limits about pods that are down, where it can be used. */
function byGuard(subject: Subject, occasion: Occasion | undefined): Pick<Statement, 'removedBy'> {
  if (occasion === 'scale-down' && orderGuardIn(subject.problem).orderGuardYields) return {};
  if (!hasAdmissionPolicies(subject.kubernetes) || takesSeveralPods(subject.manifest.object.spec.updateStrategy))
    return {};
  if (subject.guards.order === 'no policies' && isByDefault(subject.manifest, 'order'))
    return { removedBy: 'GuardPolicies, once for the cluster' };
  if (subject.guards.order !== 'off') return {};
  const line = 'guards: { order: true }';
  return { removedBy: isOwnConstruct(subject) ? line : `${line} (for YAML, see explain guards)` };
}

export const removalOf = ({ removedBy }: Statement): string => (removedBy ? `. To prevent it, add ${removedBy}` : '');

/** With the measured pause, and the code that removes the limit. */
export const fullText = (statement: Statement): string =>
  [statement.text, statement.measured].filter(Boolean).join('. ') + removalOf(statement);
