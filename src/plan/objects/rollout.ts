/** Pods of Deployments and DaemonSets that are replaced, or that wait for ever. */
import type { ObjectChange } from './context';
import { isEqual } from '../../admission/equality';
import type { JsonObject } from '../../manifest/objects';
import { number, object, same, text } from '../../manifest/values';
import { detail, detailIf, stay } from '../consequences/rule';
import { afterMigrations } from '../migrations';
import type { Consequence, ObjectPlan } from '../report';
import { type Contention, contentionOf } from '../storage/one-node';
import { containersOf, mountsOf, podSpecOf, templateOf } from '../storage/workloads';

/** How the controller replaces the pods. Undefined if it does not. */
export function restartsOf({ applied, surroundings }: ObjectChange): ObjectPlan['restarts'] | 'OnDelete' {
  const { new: written, before, after, outcome } = applied;
  if (outcome !== 'configured' || written === undefined || before === undefined || after === undefined) {
    return undefined;
  }
  // All pods are deleted with the workload (recreated.ts).
  if (surroundings.sync.recreationOf(applied) !== undefined) return undefined;
  const { kind } = written;
  const [old, now] = [before, after].map((side) => templateOf(kind, side));
  const spec = object(after, 'spec');
  if (kind === 'Deployment') {
    // deployment/util/deployment_util.go:EqualIgnoreHash.
    if (isEqual(old, now, 'PodTemplateSpec') || spec.paused === true || number(spec, 'replicas') === 0) {
      return undefined;
    }
    return strategyOf(spec, 'strategy') === 'Recreate' ? 'Recreate' : 'RollingUpdate';
  }
  // daemon/update.go:Match compares the templates as text.
  if (kind !== 'DaemonSet' || same(old, now)) return undefined;
  return strategyOf(spec, 'updateStrategy') === 'OnDelete' ? 'OnDelete' : 'RollingUpdate';
}

const strategyOf = (spec: JsonObject, field: string): string => text(object(spec, field), 'type');

export function rollout(change: ObjectChange): Consequence | undefined {
  const restarts = restartsOf(change);
  if (restarts === undefined) return undefined;
  if (restarts === 'OnDelete') {
    const why = 'no pod restarts by itself (OnDelete): each gets the new template when it is deleted';
    return { rule: 'waiting', headline: 'WAITS', fails: false, details: [detail('restarts', why)] };
  }
  const { kind } = change.applied.new!;
  const left = (change.storage.dataOf(change.applied)?.left ?? [])
    .filter(({ isGone }) => !isGone)
    .map(({ written }) => written.name);
  return {
    rule: 'rollout',
    headline: 'ROLLS',
    fails: false,
    details: [
      ...afterMigrations(change.applied, change.surroundings.results),
      detail('restarts', HOW[kind === 'DaemonSet' ? kind : restarts]),
      ...detailIf(
        left.length > 0,
        'claims',
        `${stay(left)}, and no pod mounts ${left.length > 1 ? 'them' : 'it'} any more`,
      ),
    ],
  };
}

const HOW = {
  DaemonSet: 'its pods, node by node',
  RollingUpdate: 'its pods; old ones stop once new ones are ready',
  Recreate: 'its pods; all stop before new ones start',
};

/** How a rolling update gets stuck. */
const waitingFor = ({ claim, mode }: Contention): string =>
  `the new pod waits for ${claim} (${mode})${mode === 'ReadWriteOnce' ? ' if it comes to another node' : ''}, ` +
  'and the old one runs until the new one is ready';

const contentions = ({ applied: { old, new: written, before, after }, storage, surroundings }: ObjectChange) => ({
  old: old && before && contentionOf(old, before, storage.before, surroundings.cluster),
  now: written && after && contentionOf(written, after, storage.after, surroundings.cluster),
});

/**
 * The contention for a volume that the change brings. Where it was there before, earlier rollouts have ended all the
 * same, so that it fails no ordinary change. With ReadWriteOncePod, no rollout can have ended by itself.
 */
function newContention(change: ObjectChange): Contention | undefined {
  const { new: written, outcome } = change.applied;
  if (written === undefined || !['configured', 'created'].includes(outcome)) return undefined;
  const { old: before, now } = contentions(change);
  if (now === undefined) return undefined;
  const rolls = restartsOf(change) !== undefined;
  if (before?.between === now.between && !(rolls && now.mode === 'ReadWriteOncePod')) return undefined;
  return now.between === 'replicas' || (rolls && isHeld(change, now)) ? now : undefined;
}

/** Old pods without the claim do not hold it. */
const isHeld = ({ applied: { old }, storage: { before } }: ObjectChange, contention: Contention): boolean =>
  old !== undefined && mountsOf(old, old.raw, before.claims, before).some(({ claim }) => claim === contention.claim);

/** A rolling update that depends on the node of the new pod, as earlier ones did. */
function mayWait(change: ObjectChange): Consequence | undefined {
  const { now } = restartsOf(change) === 'RollingUpdate' ? contentions(change) : { now: undefined };
  if (now?.between !== 'old and new' || !isHeld(change, now)) return undefined;
  const unless = now.isKnown ? '' : ' (unless its storage lets several nodes mount it)';
  const details = [detail('may wait', `${waitingFor(now)}${unless}; strategy: {type: Recreate} avoids that`)];
  return { rule: 'stuck', headline: 'WAITS', fails: false, details };
}

export function stuck(change: ObjectChange): Consequence | undefined {
  const contention = newContention(change);
  if (contention === undefined) return mayWait(change);
  const { claim, mode, between } = contention;
  const [users, others] = mode === 'ReadWriteOncePod' ? ['pod', 'the others'] : ['node', 'pods on other nodes'];
  const [why, instead] =
    between === 'replicas'
      ? [
          `only one ${users} can use ${claim} (${mode}): ${others} wait`,
          'write replicas: 1, or use a claim that is ReadWriteMany',
        ]
      : [waitingFor(contention), 'write strategy: {type: Recreate}'];
  return {
    rule: 'stuck',
    headline: 'STUCK',
    fails: true,
    details: [detail('stuck', why), detail('instead', instead)],
  };
}

/** A changed ReplicaSet replaces no pod, and the kubelet restarts the containers of a Pod whose image changes. */
export function inPlace({ applied: { new: written, before, after, outcome } }: ObjectChange): Consequence | undefined {
  if (outcome !== 'configured' || written === undefined || before === undefined || after === undefined) {
    return undefined;
  }
  const { kind } = written;
  if (kind === 'ReplicaSet' && !isEqual(templateOf(kind, before), templateOf(kind, after), 'PodTemplateSpec')) {
    const why = 'no pod restarts by itself: each gets the new template when it is deleted';
    return { rule: 'waiting', headline: 'WAITS', fails: false, details: [detail('restarts', why)] };
  }
  const [old, now] = [before, after].map((side) =>
    containersOf(podSpecOf(kind, side)).map((each) => text(each, 'image')),
  );
  return kind === 'Pod' && !same(old, now)
    ? {
        rule: 'rollout',
        headline: 'ROLLS',
        fails: false,
        details: [detail('restarts', 'the containers with a new image')],
      }
    : undefined;
}
