import {
  CLAIMS,
  type Explanation,
  type Guarantee,
  lastPod,
  NODE_GIVEN_UP,
  onlyWithClaims,
  unexpected,
} from './guarantee';
import { noRoomForMore, whyPending } from './placement';
import { kubectl } from '../../../advice/kubectl';
import * as f from '../../../cluster/fields';
import { actorOf, KUBELET_START, objectOf, PROTECTION, USER } from '../../../cluster/label';
import { problem } from '../../../cluster/module-state';
import { changes, get, now } from '../../../cluster/row';
import { refusalOf } from '../../../environment/placement/refused-claim';
import { podName, type Subject } from '../../../subject';
import { ifRunning } from '../../rules/running-set';
import { LEFT_BEHIND, UNBOUND } from '../../search/causes';
import { EXERCISED, type Monitor, SILENT, type StepResult, VIOLATED } from '../../search/monitor';
import type { Obstacle } from '../../timeline/obstacle';
import type { Scenario } from '../scenarios';
import { afterRelease } from '../../../advice/release';

const WHEN_SCALED = ['spec', 'persistentVolumeClaimRetentionPolicy', 'whenScaled'];

/** Whether the volume holds data of another ordinal. */
const isOthersData = (i: number, k: number): boolean =>
  get(f.holds(now(f.volume(k)) - 1)) !== 0 && get(f.holds(now(f.volume(k)) - 1)) !== i + 1;

/** A process starts only on its own ordinal's bound claims, and keeps them as long as its pod has a node. */
export const storageSticky: Monitor = {
  guarantee: 'storage/sticky',
  starts: true,
  step(label) {
    const actor = actorOf(label);
    if (actor === PROTECTION) {
      const k = objectOf(label);
      return now(f.claim(k)) === f.CLAIM_ABSENT && get(f.phase(Math.trunc(k / problem.claims))) > f.PENDING
        ? VIOLATED
        : SILENT;
    }
    if (actor !== KUBELET_START) return SILENT;
    const i = objectOf(label);
    for (let k = i * problem.claims; k < (i + 1) * problem.claims; k++) {
      if (now(f.claim(k)) !== f.CLAIM_BOUND || isOthersData(i, k)) return VIOLATED;
    }
    return EXERCISED;
  },
};

export const STICKY: Guarantee = {
  id: 'storage/sticky',
  title: 'a pod runs only with the bound PVCs of its ordinal, and keeps them while it runs',
  everyReplicaCount: 'one ordinal',
  monitor: storageSticky,
  notPromised: onlyWithClaims,
  explain: () => unexpected('storage/sticky', 'a process runs without its PVC'),
};

/** Whether a step requests or completes the deletion of a claim; a request cannot be undone. */
export const isDeleted = (k: number): boolean =>
  (changes(f.claimDeleting(k)) || changes(f.claim(k))) &&
  get(f.claimDeleting(k)) === 0 &&
  (now(f.claimDeleting(k)) === 1 || now(f.claim(k)) === f.CLAIM_ABSENT);

/** Whether a step removes the pod. */
export const isRemoved = (i: number): boolean => changes(f.phase(i)) && now(f.phase(i)) === f.ABSENT;

/** Whether the ordinal is unwanted and the policy allows the deletion. An autoscaler does not express a wish. */
function mayBeDeleted(i: number, k: number): boolean {
  const owner = get(f.claimOwner(k));
  // The set was deleted, and the policy applied when the claim got its owner.
  if (owner === f.OWNER_SET || owner === f.OWNER_EARLIER_SET) return true;
  return get(f.WHEN_SCALED) === 1 && (i >= get(f.REPLICAS) || get(f.SET_GONE) === 1) && problem.autoscalesTo === 0;
}

/**
 * A claim with data is deleted only where the retention policy says so and the ordinal is not wanted, or by a user.
 * Every removal of a pod whose claim holds data tests the guarantee.
 */
const storageKept: Monitor = {
  guarantee: 'storage/kept',
  step(label) {
    if (actorOf(label) === USER) return SILENT;
    let result: StepResult = SILENT;
    for (let i = 0; i < problem.slots; i++) {
      for (let k = i * problem.claims; k < (i + 1) * problem.claims; k++) {
        if (isDeleted(k)) {
          if (get(f.claimData(k)) === 1 && !mayBeDeleted(i, k)) return VIOLATED;
        } else if (isRemoved(i) && get(f.claimData(k)) === 1) {
          result = EXERCISED;
        }
      }
    }
    return result;
  },
};

export const KEPT: Guarantee = {
  id: 'storage/kept',
  title: 'a PVC with data is deleted only if the retention policy says so and replicas no longer includes its ordinal',
  everyReplicaCount: 'one ordinal',
  monitor: storageKept,
  notPromised: onlyWithClaims,
  explain: (subject, scenario) => {
    const lost = claimLostOtherwise(subject, scenario);
    if (lost !== undefined) return lost;
    return subject.problem.whenScaledDelete
      ? claimLostToRescale(subject)
      : unexpected('storage/kept', `a PVC is deleted when ${scenario.title}`);
  },
};

/** The advice if whenScaled: Delete can delete data that are still needed. */
export const RETAIN =
  'write whenScaled: Retain, and delete the PVCs of removed replicas by hand; until then,' +
  ' scale up again only when pod and PVC are gone';

const claimLostToRescale = (subject: Subject): Explanation => ({
  severity: 'limit',
  avoidable: true,
  message: `scaling down and soon up again deletes the data of ${lastPod(subject)}`,
  reason:
    'the controller makes the removed pod the owner of its PVC, so the garbage collector deletes the PVC,' +
    ' even if the replica is needed again',
  advice: RETAIN,
  path: WHEN_SCALED,
  ending: `the PVC of ${lastPod(subject)} is deleted with its data, although ${lastPod(subject)} is needed again`,
});

/** Other ways to lose a claim than a rescale. */
function claimLostOtherwise(subject: Subject, scenario: Scenario): Explanation | undefined {
  if (scenario.name === 'autoscale') {
    return {
      severity: 'error',
      message:
        `the autoscaler of ${subject.name} deletes data: whenScaled is Delete,` +
        ' and it takes replicas away whenever load is low',
      reason: 'an autoscaler does not know which members hold which data',
      advice: 'write whenScaled: Retain',
      path: WHEN_SCALED,
      ending: 'the PVC of a replica is deleted with its data because load was low',
    };
  }
  if (scenario.name === 'stale-caches') {
    return {
      severity: 'limit',
      avoidable: true,
      message:
        `a controller whose caches lag behind can delete the data of a replica of ${subject.name}` +
        ' that is wanted again',
      reason:
        'with whenScaled: Delete it gives the PVC of a removed replica to the pod before it deletes the pod;' +
        ' after a restart or behind a slow API server,' +
        ' it does so without having seen that the replica was added again',
      advice: RETAIN,
      path: WHEN_SCALED,
      ending: 'the PVC is deleted with its data, although the replica is needed again',
    };
  }
  if (scenario.name !== 'retention-changes') return undefined;
  return {
    severity: 'limit',
    avoidable: true,
    message:
      `changing whenScaled to Retain does not keep the PVC of a pod of ${subject.name} that is` +
      ' already being removed',
    reason:
      'the controller made the pod the owner of the PVC while the policy was Delete,' +
      ' and does not undo that once the pod is gone',
    advice: RETAIN,
    path: WHEN_SCALED,
    ending: 'a PVC is deleted with its data, while the policy says Retain',
  };
}

/**
 * A volume for one node is never mounted on two. It is mounted wherever a process of its ordinal runs, of the present
 * pod or of an earlier one.
 */
const singleWriter: Monitor = {
  guarantee: 'storage/single-writer',
  starts: true,
  step(label) {
    if (actorOf(label) !== KUBELET_START) return SILENT;
    const i = objectOf(label);
    const at = now(f.node(i));
    if (at === 0) return SILENT;
    return (now(f.leftover(i)) & ~(1 << (at - 1))) === 0 ? EXERCISED : VIOLATED;
  },
};

export const SINGLE_WRITER: Guarantee = {
  id: 'storage/single-writer',
  title: 'a volume for a single node is never mounted on two',
  monitor: singleWriter,
  notPromised: (set) =>
    onlyWithClaims(set) ?? (set.placement.singleNode ? undefined : 'its volumes may be mounted on many nodes'),
  everyReplicaCount: 'one ordinal',
  explain: (subject, scenario) => ({
    ...(NODE_GIVEN_UP.includes(scenario.name)
      ? ({ severity: 'limit', everySet: true } as const)
      : ({ severity: 'error' } as const)),
    message: `the volume of ${podName(subject, 0)} can be mounted on two nodes at once`,
    reason:
      'a volume is taken from a node that does not answer after six minutes,' +
      ' or at once with the taint out-of-service; what still runs there has it mounted',
    advice:
      'switch the machine off before its pod is replaced, or use storage that fences the old node off;' +
      ' ReadWriteOncePod does not help, the old pod object is gone',
    path: CLAIMS,
    ending: 'the volume is mounted on the new node while the old process may still write to it',
  }),
};

export const BINDS: Guarantee = {
  id: 'storage/binds',
  title: 'every PVC gets a volume where its pod can run',
  cause: UNBOUND,
  shownIn: ['placement'],
  notPromised: onlyWithClaims,
  explain: (subject, { name }, { obstacle }) =>
    name === 'scale-up'
      ? noRoomForMore(subject, obstacle)
      : {
          severity: 'error',
          message: `a PVC of ${subject.name} never gets a volume`,
          ...whyUnbound(subject, obstacle),
          ending: 'the PVC stays Pending',
        },
};

function whyUnbound(subject: Subject, obstacle: Obstacle | undefined): Pick<Explanation, 'reason' | 'advice' | 'path'> {
  const templates = subject.manifest.object.spec.volumeClaimTemplates ?? [];
  const refusals = templates.map((template) => refusalOf(subject, template));
  const template = refusals.findIndex((refusal) => refusal !== undefined);
  if (template < 0) {
    return {
      reason: whyPending(obstacle),
      advice:
        'add volumes of the size, the access mode and on the nodes that the PVCs need; or,' +
        ` ${ifRunning('pending', 'name a storage class that makes such volumes, in storageClassName')}`,
      path: [...CLAIMS, 0, 'spec'],
    };
  }
  const { path, why, instead } = refusals[template]!;
  // The other remedy is a change of the class.
  const advice = path.includes('storageClassName') ? instead : ifRunning('pending', instead);
  return { reason: why, advice, path: [...CLAIMS, template, ...path] };
}

export const RELEASED: Guarantee = {
  id: 'storage/released',
  title: 'the PVCs of a deleted StatefulSet are deleted too if the retention policy says so',
  cause: LEFT_BEHIND,
  shownIn: ['delete', 'delete-foreground'],
  notPromised: (set) => (set.problem.whenDeletedDelete ? undefined : 'whenDeleted is Retain'),
  explain: (subject) => ({
    severity: 'limit',
    message: `a PVC of ${subject.name} can be left behind when the StatefulSet is deleted, although whenDeleted is Delete`,
    reason:
      'the PVC gets its owner only in a sync after the one that made its pod;' +
      ' deleting the StatefulSet in between leaves a PVC without an owner (kubernetes#142130)',
    advice:
      'look for PVCs that are left before you create a StatefulSet of this name again:' +
      ' a new StatefulSet takes them with their old data',
    path: ['spec', 'persistentVolumeClaimRetentionPolicy', 'whenDeleted'],
    ending: 'the StatefulSet is gone, and the PVC stays',
    runbook: {
      event: 'the StatefulSet is deleted just after it was made',
      effect: 'a PVC can be left behind',
      action: firstClaimDeletion(subject),
    },
    remedy: firstClaimDeletion(subject),
  }),
};

function firstClaimDeletion(subject: Subject): string {
  const claim = `${subject.claims[0].name}-${podName(subject, 0)}`;
  return afterRelease(subject, [claim]) + kubectl(subject, `delete pvc ${claim}`);
}
