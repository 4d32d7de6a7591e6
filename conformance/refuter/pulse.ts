/** A StatefulSet that is scaled between no pod and one, over and over. That takes each controller and the scheduler. */
import type { Plane } from './plane';
import { Stage } from './stage';
import { draftOf } from './traits';
import { pause } from '../../test/nodes/processes';

/** Seconds. Two beats outlast the timers of a case: the scheduler's backoff, and `minReadySeconds: 1`. */
const SHORTEST_BEAT = 1.5;

/** Goes on until the control plane ends. */
export async function pulse(plane: Plane): Promise<never> {
  const stage = new Stage(plane, draftOf('pulse', ['whenScaled', 'maxUnavailable 1', 'quota of pods']));
  await stage.setUp();
  await stage.install((spec) => (spec.replicas = 0));
  for (let pods = 1; ; pods = 1 - pods) {
    const hasPassed = (): boolean =>
      stage.counts(pods) &&
      stage.all('PersistentVolumeClaim').length === pods &&
      stage.find('PodDisruptionBudget', 'db')?.status.currentHealthy === pods &&
      stage.find('ResourceQuota', 'team').status.used.pods === String(pods);
    await stage.edit({ replicas: pods });
    await Promise.all([stage.until(hasPassed), pause(SHORTEST_BEAT)]);
    plane.beat();
  }
}
