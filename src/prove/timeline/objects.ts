import type { ClaimLine, Leftover, NodeLine, PodState } from '.';
import { type Fields, type Scene, isBroken, nodesOf, slotsOf } from './scene';
import * as f from '../../cluster/fields';
import { defaultClass } from '../../environment';
import { classNameOf } from '../../manifest/claims';

/** Properties of a pod that are not part of the state, because no step depends on them. */
export interface PodHistory {
  readonly address: string;
  readonly restarts: number;
  /** Whether the kubelet waits before it pulls the image again. */
  readonly backsOff: boolean;
}

/** kubectl's STATUS column. */
function statusWord(at: number, isDeleting: boolean, broken: boolean, backsOff: boolean, crashes: boolean): string {
  if (isDeleting) return 'Terminating';
  switch (at) {
    case f.PENDING:
      return 'Pending';
    case f.SCHEDULED:
      if (crashes && broken) return backsOff ? 'CrashLoopBackOff' : 'Error';
      return backsOff ? 'ImagePullBackOff' : broken ? 'ErrImagePull' : 'ContainerCreating';
    case f.RUNNING:
      return 'Running';
    default:
      return 'Error';
  }
}

export function podIn(
  scene: Scene,
  state: Fields,
  slot: number,
  { address, restarts, backsOff }: PodHistory,
): PodState | undefined {
  const { subject, names } = scene;
  const at = state(f.phase(slot));
  if (at === f.ABSENT) return undefined;
  const template = state(f.revision(slot));
  return {
    name: names.pod(slot),
    ordinal: subject.start + slot,
    // In a problem about placement only, that bit has another meaning.
    ready: `${at === f.RUNNING && state(f.ready(slot)) === 1 ? subject.containers : 0}/${subject.containers}`,
    status: statusWord(
      at,
      state(f.deleting(slot)) === 1,
      isBroken(scene, template),
      backsOff,
      scene.crash !== undefined,
    ),
    restarts,
    revision: names.revision(template),
    image: names.image(template),
    address,
    ...(scene.problem.nodes ? { node: state(f.node(slot)) === 0 ? '' : names.node(state(f.node(slot)) - 1) } : {}),
  };
}

/** The existing nodes. The API server does not notice at once that a node is silent. */
export function nodesIn(scene: Scene, state: Fields): NodeLine[] {
  return nodesOf(scene)
    .filter((node) => state(f.nodeState(node)) !== f.NODE_GONE)
    .map((node) => ({
      name: scene.names.node(node),
      status:
        `${state(f.nodeState(node)) > f.NODE_SILENT ? 'NotReady' : 'Ready'}` +
        `${state(f.DRAINING) === node + 1 ? ',SchedulingDisabled' : ''}`,
    }));
}

/** The processes of deleted pods. In the state, bit n stands for node n; without nodes, the only bit for any node. */
export function leftoversIn(scene: Scene, state: Fields): Leftover[] {
  const { problem, names } = scene;
  return slotsOf(scene).flatMap((slot) => {
    const left = state(f.leftover(slot));
    if (left === 0 || !problem.nodes) return left === 0 ? [] : [{ name: names.pod(slot) }];
    return nodesOf(scene)
      .filter((node) => ((left >>> node) & 1) === 1)
      .map((node) => ({ name: names.pod(slot), node: names.node(node) }));
  });
}

/** The admission plugin DefaultStorageClass writes the default class into a claim without one. */
function storageClassOf({ manifest, cluster }: Scene['subject'], template: number): string {
  const claim = manifest.object.spec.volumeClaimTemplates![template];
  return classNameOf(claim) ?? defaultClass(cluster)?.name ?? (cluster.assumesStorage ? 'default' : '');
}

/** The claims of one ordinal: one for each claim template, all in the same state. */
export function claimsIn({ subject, problem, names }: Scene, state: Fields, slot: number): ClaimLine[] {
  if (problem.claims === 0 || state(f.claim(slot)) === f.CLAIM_ABSENT) return [];
  const bound = state(f.claim(slot)) === f.CLAIM_BOUND;
  return names.claims(slot).map((name, template) => ({
    name,
    status: state(f.claimDeleting(slot)) === 1 ? 'Terminating' : bound ? 'Bound' : 'Pending',
    // Taken from the volume, so empty before the claim is bound
    // (pkg/printers/internalversion/printers.go:printPersistentVolumeClaim).
    capacity: bound ? subject.claims[template].capacity : '',
    accessModes: bound ? subject.claims[template].accessModes : '',
    storageClass: storageClassOf(subject, template),
    data: state(f.claimData(slot)) === 1,
  }));
}
