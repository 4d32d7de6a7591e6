import { PATIENCE, RECENT } from './clock';
import { createdAt } from './metadata';
import type { LiveObjects } from './objects';
import type { Workload } from './workload';
import { claimNames, podSpec } from '../../manifest/workloads';

/** A first start also pulls the images, creates the volumes and initializes each server. */
const FIRST_START = 2 * PATIENCE;

/** Whether a StatefulSet is new, still has its first pods, and has found no PVCs from before. */
export function isFirstStart(live: LiveObjects, { object: set = {}, pods, namespace }: Workload): boolean {
  const since = createdAt(set);
  const claims = pods.flatMap((pod) => claimNames(podSpec(pod)));
  return (
    live.now - since < FIRST_START &&
    pods.every((pod) => Math.abs(createdAt(pod) - since) < RECENT / 2) &&
    !claims.some((name) => createdAt(live.find('PersistentVolumeClaim', name, namespace) ?? {}) < since - RECENT)
  );
}
