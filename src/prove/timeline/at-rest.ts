import type { EventLine } from '.';
import { claimCause } from './claim-causes';
import { refusedEviction, undrained } from './drain-lines';
import { objectionsOf } from './objections';
import { type Fields, type Scene, isBroken, slotsOf } from './scene';
import { UNBOUND, failedBeforeNodes, failedScheduling, wordingOf } from './scheduling-texts';
import * as f from '../../cluster/fields';
import { BINDS_WITH_POD } from '../../cluster/placement';
import { fieldOf } from '../../cluster/row';

/** A recurring message of a component in a cluster at rest. */
export interface Message {
  readonly actor: string;
  readonly action: string;
  readonly events: readonly EventLine[];
  readonly drain?: readonly string[];
  /** The pod whose status changes with the message. */
  readonly backsOff?: number;
}

/** The pods that have no node. */
export const pendingIn = (scene: Scene, state: Fields): number[] => {
  if (!scene.problem.nodes) return [];
  return slotsOf(scene).filter((slot) => state(f.phase(slot)) === f.PENDING && state(f.deleting(slot)) === 0);
};

export const isUnbound = ({ problem }: Scene, state: Fields, slot: number): boolean =>
  problem.claims > 0 && state(f.claim(slot)) !== f.CLAIM_BOUND;

/** The messages about pods that are stuck, in a state at rest. */
export function messagesOf(scene: Scene, state: Fields, row: Int32Array): Message[] {
  return [
    ...pendingIn(scene, state).flatMap((slot) => [
      ...(isUnbound(scene, state, slot) ? [ofVolumes(scene, slot)] : []),
      ofScheduler(scene, state, row, slot),
    ]),
    ...slotsOf(scene)
      .filter(
        (slot) =>
          state(f.phase(slot)) === f.SCHEDULED &&
          state(f.deleting(slot)) === 0 &&
          isBroken(scene, state(f.revision(slot))),
      )
      .map((slot) => ofKubelet(scene, slot, scene.names.image(state(f.revision(slot))))),
    ...undrained(scene, state).map((slot) => ofDrain(scene, slot)),
  ];
}

/** The same, of a row by itself. */
export function messagesAt(scene: Scene, row: Int32Array): Message[] {
  return messagesOf(scene, (field) => fieldOf(scene.layout, row, 0, field), row);
}

/** kubelet/images/image_manager.go:EnsureImageExists. */
function ofKubelet({ names, crash, subject }: Scene, slot: number, image: string): Message {
  const object = `pod/${names.pod(slot)}`;
  if (crash !== undefined) {
    // kuberuntime_manager.go:doBackOff.
    const message = `Back-off restarting failed container ${subject.container} in pod ${names.pod(slot)}`;
    return {
      actor: 'kubelet',
      action: `${names.pod(slot)} crashes, and waits before it starts again`,
      events: [{ type: 'Warning', reason: 'BackOff', object, message }],
      backsOff: slot,
    };
  }
  return {
    actor: 'kubelet',
    action: `${names.pod(slot)} waits before it pulls ${image} again`,
    events: [
      { type: 'Normal', reason: 'BackOff', object, message: `Back-off pulling image "${image}"` },
      { type: 'Warning', reason: 'Failed', object, message: 'Error: ImagePullBackOff' },
    ],
    backsOff: slot,
  };
}

function ofDrain(scene: Scene, slot: number): Message {
  return {
    actor: 'drain',
    action: `cannot evict ${scene.names.pod(slot)}`,
    events: [],
    drain: [refusedEviction(scene, slot)],
  };
}

function ofVolumes(scene: Scene, slot: number): Message {
  const claims = scene.names.claims(slot);
  return {
    actor: 'volumes',
    action: `no volume for ${claims.join(', ')}`,
    events: claims.map((claim, template) => ({
      ...claimCause(scene, slot, template).event,
      object: `persistentvolumeclaim/${claim}`,
    })),
  };
}

function ofScheduler(scene: Scene, state: Fields, row: Int32Array, slot: number): Message {
  const { subject, problem, names } = scene;
  const wording = wordingOf(subject.kubernetes.version);
  const objections = objectionsOf(scene, row, slot);
  // The scheduler considers nodes only for a claim that waits for its pod.
  const isBeforeNodes = isUnbound(scene, state, slot) && problem.placement.binding !== BINDS_WITH_POD;
  const message = isBeforeNodes
    ? failedBeforeNodes(wording, objections.length, UNBOUND)
    : failedScheduling(wording, objections);
  return {
    actor: 'scheduler',
    action: `no node for ${names.pod(slot)}`,
    events: [{ type: 'Warning', reason: 'FailedScheduling', object: `pod/${names.pod(slot)}`, message }],
  };
}
