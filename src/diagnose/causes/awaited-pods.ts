/** A pod that waits for a login or a migration is not stuck while the pods that provide them get on. */
import { type Cause, type ExistingPod, isLate } from './cause';
import type { JsonObject } from '../../manifest/json';
import { readRefusal } from '../../refusals/read';
import { createdAt } from '../live/metadata';
import { isReady, podPhase } from '../live/pod';
import { readinessChangedAt } from '../live/status';

interface ExaminedPod {
  readonly context: ExistingPod;
  readonly cause: Cause | undefined;
}

/** @param examine gives the cause of another pod of the namespace, without regard to the pods which that pod awaits */
export function withAwaitedPods(
  context: ExistingPod,
  cause: Cause | undefined,
  examine: (pod: JsonObject) => ExaminedPod,
): Cause | undefined {
  if (!cause?.awaits?.length) return cause;
  const awaited = new Set(cause.awaits);
  // The loop also visits the pods that it adds.
  for (const pod of awaited) {
    const examined = examine(pod);
    if (hasFault(examined)) return cause;
    for (const further of examined.cause?.awaits ?? []) awaited.add(further);
  }
  const steps = [context.pod, ...awaited].flatMap((pod) => [createdAt(pod), readinessChangedAt(pod)]);
  const lastStep = Math.max(...steps.filter(Number.isFinite));
  return isLate(context, lastStep) ? cause : { ...cause, remedy: undefined, movesUntil: context.live.now };
}

function hasFault({ context: { pod, events }, cause }: ExaminedPod): boolean {
  if (podPhase(pod) === 'Failed') return true;
  const refusals = isReady(pod) ? [] : events.flatMap(({ message }) => readRefusal(message) ?? []);
  if (refusals.some(({ awaitsPeers, endsByItself }) => !awaitsPeers && !endsByItself)) return true;
  return cause !== undefined && cause.movesUntil === undefined && !cause.awaits?.length;
}
