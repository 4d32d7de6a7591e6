/** The scenario `scale-up` knows only the nodes, and has them for itself. */
import { sharedQuota } from './conditions/namespace';
import { takenRoom } from './conditions/nodes';
import type { Manifests } from '../../manifest/objects';
import type { Subject } from '../../subject';
import { ADDED_REPLICAS } from '../question/scenarios';

/** Whether a quota, other workloads or the number of PersistentVolumes may hold up the pods that the scenario adds. */
export function mayLackRoomToGrow(subject: Subject, manifests: Manifests): boolean {
  const grown = { ...subject, replicas: subject.replicas + ADDED_REPLICAS };
  return (
    subject.placement.staticVolumes || [sharedQuota, takenRoom].some(({ find }) => find(grown, manifests) !== undefined)
  );
}
