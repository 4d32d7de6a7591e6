/** The words for each guarantee that is proved. Users have them in snapshots: change them only if they are wrong. */
import type { Claim } from '../caveats/caveat';
import { DRAINS, SCALE_DOWNS, SCALE_UPS, UPDATES } from '../caveats/events';
import { takesUnreadyFirst } from '../caveats/exceptions';
import { NAMES_NEVER } from '../../cluster/problem';
import { podName, type Subject } from '../../subject';
import { namesIn } from '../../subject/surroundings';
import { EVERY_COUNT, type Topic } from '../report';

export interface Clause extends Claim {
  readonly topic: Topic;
  /** The scenarios that it speaks of. @default - all */
  readonly scenarios?: readonly string[];
  /** False where the proof is about nothing, or the words would mislead. @default true */
  readonly applies?: boolean;
  readonly text: string;
  /** The same with the names of the pods. */
  readonly named?: string;
  readonly detail?: string;
}

/** @param isDeletionExplored no proof for every replica count covers the deletion of the set */
export const clausesFor = (subject: Subject, isDeletionExplored: boolean): Clause[] =>
  [
    ...aboutOrder(subject),
    ...aboutIdentity(subject),
    ...aboutStorage(subject, isDeletionExplored),
    ...aboutStart(subject),
    ...aboutRollouts(subject),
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
    { topic, guarantee: 'order/update', ...updateOrder(subject) },
    {
      topic,
      guarantee: 'order/terminate',
      text: subject.parallel
        ? 'scales down one ready pod at a time, from the top, unless to zero'
        : 'scales down from the highest ordinal',
      detail: `${subject.parallel ? '' : 'each pod after the pods above it are gone; '}deleting the StatefulSet has no order`,
    },
  ];
  // The scenarios of a single pod test no order.
  return replicas > 1 ? clauses : clauses.map((clause) => ({ ...clause, scenarios: [EVERY_COUNT] }));
}

/** Beside a tick that is false if a probe needs other pods. */
export function readinessGuess({ readiness, replicas }: Subject): string | undefined {
  return readiness.isGuessed && replicas > 1
    ? 'assuming that readiness needs no other pod: state that with readinessModel, or the annotation cdk8s-stateful/readiness'
    : undefined;
}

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
  { problem: { whenScaledDelete, whenDeletedDelete } }: Subject,
  isDeletionExplored: boolean,
): Clause[] {
  const topic = 'storage';
  const kept =
    whenDeletedDelete || !isDeletionExplored ? 'a scale-down keeps PVCs' : 'scale-down and deletion keep PVCs';
  return [
    { topic, guarantee: 'storage/sticky', text: 'each pod gets its own PVC back' },
    { topic, guarantee: 'storage/single-writer', text: 'one node per volume' },
    { topic, guarantee: 'storage/kept', applies: !whenScaledDelete, text: kept },
  ];
}

function aboutStart(subject: Subject): Clause[] {
  const detail = readinessGuess(subject);
  const topic = 'start';
  return [
    { topic, guarantee: 'placement/schedulable', scenarios: ['placement'], text: 'pods fit' },
    { topic, guarantee: 'storage/binds', scenarios: ['placement'], text: 'PVCs bind' },
    { topic, guarantee: 'network/peers', applies: subject.replicas > 1, text: 'peers resolve' },
    { topic, guarantee: 'boot/completes', text: 'starts from nothing', detail },
    { topic, guarantee: 'boot/restarts', text: 'restarts after a full stop', detail },
  ];
}

/** A single server is not meant to get others. Voters have to admit a new member, which the model leaves out. */
const takesNewPods = ({ replicas, autoscales, quorum }: Subject): boolean =>
  (replicas > 1 || autoscales !== undefined) && quorum === undefined;

const UPDATE = { topic: 'rollout', operations: ['update'], scenarios: [EVERY_COUNT, ...UPDATES] } as const;
const SCALE_DOWN = { topic: 'rollout', operations: ['scale-down'], scenarios: SCALE_DOWNS } as const;
const SCALE_UP = { topic: 'rollout', operations: ['scale-up'], scenarios: SCALE_UPS } as const;
const DRAIN = { topic: 'drain', operations: ['drain'], scenarios: DRAINS } as const;

function aboutRollouts(subject: Subject): Clause[] {
  const guarantee = 'rollout/converges';
  return [
    { ...UPDATE, guarantee, applies: !subject.onDelete, text: 'updates finish' },
    { ...SCALE_DOWN, guarantee, scenarios: [EVERY_COUNT, ...SCALE_DOWNS], text: 'scale-downs finish' },
    { ...SCALE_UP, guarantee, applies: takesNewPods(subject), text: 'scale-ups finish' },
    { topic: 'rollout', guarantee: 'rollout/recovers', text: 'a corrected image replaces a broken one' },
  ];
}

function aboutDisruption({ onDelete, guards }: Subject): Clause[] {
  const update = { ...UPDATE, applies: !onDelete };
  const scaleDown = { ...SCALE_DOWN, applies: guards.order === 'on' };
  return [
    { ...update, guarantee: 'availability/quorum', text: 'updates leave a majority ready' },
    { ...update, guarantee: 'availability/standby', text: 'updates leave a standby ready' },
    { ...scaleDown, guarantee: 'availability/quorum', text: 'scale-downs to a majority leave it ready' },
    { ...scaleDown, guarantee: 'availability/standby', text: 'scale-downs to two or more leave a standby ready' },
    { ...DRAIN, guarantee: 'availability/drainable', text: 'every node can be drained', detail: 'if it comes back' },
    { ...DRAIN, guarantee: 'availability/quorum', text: 'drains leave a majority ready' },
    { ...DRAIN, guarantee: 'availability/standby', text: 'drains leave a standby ready' },
  ];
}
