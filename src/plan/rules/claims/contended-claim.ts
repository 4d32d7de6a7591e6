import type { ObjectChange } from '../../changes/object-change';
import { stopOldPodFirst } from '../../recipes/edits';
import { restartsOf } from '../pods/workload-rollout';
import type { Consequence, Detail } from '../../report';
import { type Contention, contentionOf } from '../../storage/one-node';
import { mountsOf } from '../../storage/mounts';
import { detail, warning } from '../details';

/** Pods of a Deployment that wait for a claim which only one node, or one pod, can use. */

export function contendedClaim(change: ObjectChange): Consequence | undefined {
  const contention = newContention(change);
  if (contention === undefined) return mayWait(change);
  return { rule: 'stuck', headline: 'STUCK', fails: true, details: describeContention(contention, change) };
}

function describeContention(contention: Contention, { applied, surroundings }: ObjectChange): Detail[] {
  const { claim, mode, between } = contention;
  if (between === 'old and new') {
    return [detail('stuck', waitingFor(contention)), ...stopOldPodFirst(applied, surroundings)];
  }
  const why =
    mode === 'ReadWriteOncePod'
      ? `only one pod can use ${claim} (${mode}): the others wait`
      : `only one node can use ${claim} (${mode}): pods on other nodes wait`;
  return [detail('stuck', why), detail('instead', 'write replicas: 1, or use a PVC that is ReadWriteMany')];
}

/** How a rolling update gets stuck. */
const waitingFor = ({ claim, mode }: Contention): string =>
  `the new pod waits for ${claim} (${mode})${mode === 'ReadWriteOnce' ? ' if it comes to another node' : ''}, ` +
  'and the old one runs until the new one is ready';

const contentionBefore = ({ applied: { before, storedBefore }, storage, surroundings }: ObjectChange) =>
  before && storedBefore && contentionOf(before, storedBefore, storage.before, surroundings.cluster);

const contentionAfter = ({ applied: { after, storedAfter }, storage, surroundings }: ObjectChange) =>
  after && storedAfter && contentionOf(after, storedAfter, storage.after, surroundings.cluster);

/**
 * The contention for a volume that the change brings. Where it was there before, earlier rollouts have ended all the
 * same, so that it fails no ordinary change. With ReadWriteOncePod, no rollout can have ended by itself.
 */
function newContention(change: ObjectChange): Contention | undefined {
  if (!['configured', 'created'].includes(change.applied.outcome)) return undefined;
  const contention = contentionAfter(change);
  if (contention === undefined) return undefined;
  const rolls = restartsOf(change) !== undefined;
  const isOld = contentionBefore(change)?.between === contention.between;
  if (isOld && !(rolls && contention.mode === 'ReadWriteOncePod')) return undefined;
  return contention.between === 'replicas' || (rolls && isHeld(change, contention)) ? contention : undefined;
}

/** Old pods without the claim do not hold it. */
const isHeld = ({ applied: { before }, storage }: ObjectChange, contention: Contention): boolean =>
  before !== undefined && mountsOf(before, storage.before).some(({ claim }) => claim === contention.claim);

/** A rolling update that depends on the node of the new pod, as earlier ones did. */
function mayWait(change: ObjectChange): Consequence | undefined {
  if (restartsOf(change) !== 'RollingUpdate') return undefined;
  const contention = contentionAfter(change);
  if (contention?.between !== 'old and new' || !isHeld(change, contention)) return undefined;
  const unless = contention.isKnown ? '' : ' (unless its storage lets several nodes mount it)';
  const advice = stopOldPodFirst(change.applied, change.surroundings);
  return warning('stuck', [detail('may wait', waitingFor(contention) + unless), ...advice]);
}
