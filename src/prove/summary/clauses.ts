/** The words for each guarantee that is proved. Users have them in snapshots: change them only if they are wrong. */
import { serviceOfReadyPeers } from './conditions/namespace';
import { hasStandbys } from '../question/guarantees/standby';
import { DRAINS, LATE_STATUS, NO_ROOM, NO_STANDBY, SCALE_DOWNS, SCALE_UPS, UPDATES } from './evidence';
import { NAMES_NEVER, READY_PRIMARY, READY_SELF } from '../../cluster/problem';
import { podName, type Subject } from '../../subject';
import { namesIn } from '../../subject/surroundings';
import { EVERY_COUNT, type Topic } from '../report';
import { ownEngineOf } from '../../subject/database';

export interface Clause {
  readonly topic: Topic;
  readonly guarantee: string;
  /** The scenarios that it speaks of. @default - all */
  readonly scenarios?: readonly string[];
  /** False where the proof is about nothing, or the words would mislead. @default true */
  readonly applies?: boolean;
  readonly text: string;
  /** The same with the names of the pods. */
  readonly named?: string;
  readonly detail?: string;
  /** The events that break it on real servers, and that the model lacks. */
  readonly unless?: readonly string[];
  /** Snapshots leave it out, so that those of releases without this tick still match. */
  readonly isNotInSnapshots?: true;
}

/** Reasons to say less than the cells of one guarantee would allow. */
export interface Doubts {
  /** A program may not start. */
  readonly start: boolean;
  /** The data may not be on the PVCs. Readers take a guarantee about PVCs for one about data. */
  readonly data: boolean;
  /** The governing Service is wrong or not among the files. */
  readonly service: boolean;
  /** The deletion of the set was not explored. No proof for every replica count covers it. */
  readonly deletion: boolean;
  /** Two more pods may find no node, volume or quota. */
  readonly room: boolean;
}

export const clausesFor = (subject: Subject, doubts: Doubts): Clause[] =>
  [
    ...aboutOrder(subject),
    ...aboutIdentity(subject),
    ...(doubts.data ? [] : aboutStorage(subject, doubts)),
    ...(doubts.start ? [] : [...aboutStart(subject, doubts), ...aboutRollouts(subject, doubts)]),
    ...aboutDisruption(subject),
  ].filter(({ applies = true }) => applies);

/** Such as `db-2, db-1, db-0`, or `db-8, db-7, ... db-0`. */
function podsFrom(subject: Subject, first: number, last: number): string {
  const count = Math.abs(last - first) + 1;
  const step = Math.sign(last - first);
  const pod = (index: number): string => podName(subject, first + index * step);
  if (count > 3) return `${pod(0)}, ${pod(1)}, ... ${pod(count - 1)}`;
  return Array.from({ length: count }, (_, index) => pod(index)).join(', ');
}

function aboutOrder(subject: Subject): Clause[] {
  const { replicas } = subject;
  const topic = 'order';
  const clauses: Clause[] = [
    {
      topic,
      guarantee: 'order/create',
      text: 'starts from the lowest ordinal up, one at a time',
      detail: 'each after the pod below it is ready',
      named: replicas > 1 ? `starts ${podsFrom(subject, 0, replicas - 1)}, one at a time` : undefined,
    },
    {
      topic,
      guarantee: 'order/update',
      ...updateOrder(subject),
      unless: overlapsUpdates(subject) ? ['a second update, which does not wait for the pod that is down'] : [],
    },
    {
      topic,
      guarantee: 'order/terminate',
      text: subject.parallel
        ? 'scales down one ready pod at a time, from the top, unless to zero'
        : 'scales down from the highest ordinal',
      detail: `${subject.parallel ? '' : 'each pod after the pods above it are gone; '}deleting the StatefulSet has no order`,
      unless: subject.problem.orderGuardYields ? ['a scale-down while a pod is down'] : [],
    },
  ];
  // The scenarios of a single pod test no order.
  return replicas > 1 ? clauses : clauses.map((clause) => ({ ...clause, scenarios: [EVERY_COUNT] }));
}

/** For members that vote or have standbys, a limit says the same, with its effect. */
const overlapsUpdates = (subject: Subject): boolean => {
  const { parallel, onDelete, replicas, problem, quorum } = subject;
  const waits = !parallel || onDelete || problem.orderGuard || problem.maxUnavailable > 0;
  return !waits && replicas > 1 && quorum === undefined && !hasStandbys(subject);
};

/** Beside a tick that is false if a probe needs other pods. */
export function readinessGuess({ readiness, replicas }: Subject): string | undefined {
  return readiness.isGuessed && replicas > 1
    ? 'assuming that readiness needs no other pod: state that with readinessModel, or the annotation cdk8s-stateful/readiness'
    : undefined;
}

export const takesUnreadyFirst = ({ parallel, problem }: Subject): boolean =>
  parallel && problem.replacesUnavailableFirst && problem.maxUnavailable > 0;

function updateOrder(subject: Subject): Pick<Clause, 'text' | 'named'> {
  const { replicas, partition, onDelete } = subject;
  if (onDelete) return { text: 'updates a pod only when it is deleted (OnDelete)' };
  const how = [
    'one at a time',
    ...(takesUnreadyFirst(subject) ? ['but unready pods first'] : []),
    ...(partition > 0 ? ['and none below the partition'] : []),
  ].join(', ');
  return {
    text: `updates from the highest ordinal down, ${how}`,
    named: replicas - partition > 1 ? `updates ${podsFrom(subject, replicas - 1, partition)}, ${how}` : undefined,
  };
}

function aboutIdentity({ manifest, services }: Subject): Clause[] {
  const topic = 'identity';
  const hasNames = namesIn(manifest, services) !== NAMES_NEVER;
  return [
    { topic, guarantee: 'identity/stable', text: 'each pod keeps its name' },
    { topic, guarantee: 'identity/at-most-one', text: 'no pod runs twice' },
    { topic, guarantee: 'network/governing-service', applies: hasNames, text: 'each pod has a DNS name' },
  ];
}

function aboutStorage(
  { problem: { whenScaledDelete, whenDeletedDelete }, placement, replicas, cluster }: Subject,
  doubts: Doubts,
): Clause[] {
  const canSwap = placement.staticVolumes && replicas > 1 && cluster.volumes.every(({ claim }) => claim === undefined);
  const topic = 'storage';
  const kept = whenDeletedDelete || doubts.deletion ? 'a scale-down keeps PVCs' : 'scale-down and deletion keep PVCs';
  return [
    {
      topic,
      guarantee: 'storage/sticky',
      text: 'each pod gets its own PVC back',
      unless: canSwap
        ? ['PVCs and PersistentVolumes that are created again, which pair up in any order without a claimRef']
        : [],
    },
    { topic, guarantee: 'storage/single-writer', text: 'one node per volume' },
    { topic, guarantee: 'storage/kept', applies: !whenScaledDelete, text: kept },
  ];
}

function aboutStart(subject: Subject, doubts: Doubts): Clause[] {
  const { replicas, notDecided } = subject;
  const detail = readinessGuess(subject);
  if (notDecided.length > 0) return [];
  const topic = 'start';
  return [
    { topic, guarantee: 'placement/schedulable', scenarios: ['placement'], text: 'pods fit' },
    { topic, guarantee: 'storage/binds', scenarios: ['placement'], text: 'PVCs bind' },
    {
      topic,
      guarantee: 'network/peers',
      applies: replicas > 1 && !doubts.service && !serviceOfReadyPeers(subject),
      text: 'peers resolve',
    },
    { topic, guarantee: 'boot/completes', text: 'starts from nothing', detail },
    { topic, guarantee: 'boot/restarts', text: 'restarts after a full stop', detail },
  ];
}

/** The controller corrects only the highest pod, which waits for the broken pods below it (updateStatefulSet). */
const needsWorkingInstall = (subject: Subject): boolean =>
  subject.readiness.model !== READY_SELF &&
  subject.replicas > 1 &&
  !takesUnreadyFirst(subject) &&
  !subject.problem.recreates;

/** A single server is not meant to get others. Voters have to admit a new member, which the model leaves out. */
const takesNewPods = ({ replicas, autoscales, quorum }: Subject): boolean =>
  (replicas > 1 || autoscales !== undefined) && quorum === undefined;

function aboutRollouts(subject: Subject, doubts: Doubts): Clause[] {
  const { onDelete, notDecided, readiness, replicas } = subject;
  if (notDecided.length > 0) return [];
  const topic = 'rollout';
  const guarantee = 'rollout/converges';
  // In the model, any standby that runs can take over. Patroni first has to make it synchronous.
  const unless = readiness.model === READY_PRIMARY && replicas > 1 ? [NO_STANDBY] : [];
  // No correction reaches the pods below a partition.
  const keepsFirstImage = subject.partition > 0 || needsWorkingInstall(subject);
  const fromStart = keepsFirstImage ? ['a broken image at the first install'] : [];
  return [
    { topic, guarantee, scenarios: [EVERY_COUNT, ...UPDATES], applies: !onDelete, text: 'updates finish' },
    { topic, guarantee, scenarios: [EVERY_COUNT, ...SCALE_DOWNS], text: 'scale-downs finish', unless },
    {
      topic,
      guarantee,
      scenarios: SCALE_UPS,
      applies: takesNewPods(subject) && !doubts.room,
      text: 'scale-ups finish',
      unless: [...unless, NO_ROOM],
      isNotInSnapshots: true,
    },
    {
      topic,
      guarantee: 'rollout/recovers',
      text: 'a corrected image replaces a broken one',
      unless: [...unless, ...fromStart],
    },
  ];
}

/** The probes of these engines pass on a server that is cut off from the other servers. */
const READY_WHEN_CUT_OFF = ['mongodb', 'rabbitmq', 'redis', 'valkey'];

/** The order guard knows a pod only by the readiness that the status of its StatefulSet has counted. */
export const unseenByGuard = (subject: Subject): string[] => [
  LATE_STATUS,
  ...(READY_WHEN_CUT_OFF.includes(ownEngineOf(subject) ?? '') ? ['a server that is cut off and stays ready'] : []),
];

function aboutDisruption(subject: Subject): Clause[] {
  const { onDelete, notDecided, guards } = subject;
  const isGuarded = guards.order === 'on';
  const unless = isGuarded ? unseenByGuard(subject) : [];
  const update = { topic: 'rollout', scenarios: [EVERY_COUNT, ...UPDATES], applies: !onDelete, unless } as const;
  const scaleDown = { topic: 'rollout', scenarios: SCALE_DOWNS, applies: isGuarded, unless } as const;
  const drain = { topic: 'drain', scenarios: DRAINS, applies: notDecided.length === 0 } as const;
  return [
    { ...update, guarantee: 'availability/quorum', text: 'updates leave a majority ready' },
    { ...update, guarantee: 'availability/standby', text: 'updates leave a standby ready' },
    { ...scaleDown, guarantee: 'availability/quorum', text: 'scale-downs to a majority leave it ready' },
    { ...scaleDown, guarantee: 'availability/standby', text: 'scale-downs to two or more leave a standby ready' },
    { ...drain, guarantee: 'availability/drainable', text: 'every node can be drained' },
    { ...drain, guarantee: 'availability/quorum', text: 'drains leave a majority ready' },
    { ...drain, guarantee: 'availability/standby', text: 'drains leave a standby ready' },
  ];
}
