/** The steps by which a StatefulDatabase goes to fewer servers than a majority of its members. */
import { kubectl, kubectlIn } from '../../../advice/kubectl';
import type { Step } from '../../../advice/step';
import { podOf } from '../../../prove/rules/pods';
import type { Subject } from '../../../subject';
import { databaseOf, ownEngineOf } from '../../../subject/database';

const SHRINK_SCRIPT = '/pinned-scripts/shrink.sh';

/** Whether the primary hands over as it stops, so that writes resume although the Sentinels have lost their majority. */
export function handsOver(set: Subject): boolean {
  const engine = ownEngineOf(set);
  if (engine !== 'valkey' && engine !== 'redis') return false;
  return databaseOf(set)?.leaving !== undefined;
}

/** The name of the container with the script that removes members. */
function shrinkingContainer(set: Subject): string | undefined {
  if (databaseOf(set)?.leaving === undefined) return undefined;
  const { containers = [] } = podOf(set);
  return containers.find(({ volumeMounts }) => volumeMounts?.some(({ mountPath }) => mountPath === SHRINK_SCRIPT))
    ?.name;
}

/** Whether the servers that leave depend on those that stay, which then must not restart at the same time. */
export const hasOwnScaleDown = (set: Subject): boolean => handsOver(set) || shrinkingContainer(set) !== undefined;

/** The step before the merge. Undefined for other sets, and for servers of a release that lacks the scripts for it. */
export function stepBeforeScaleDown(running: Subject, replicas: number): Step | undefined {
  return handsOver(running) ? awaitHandover(running) : removeMembers(running, replicas);
}

/** `SENTINEL FAILOVER` would lose the writes that the primary still accepts. Its preStop hook refuses them first. */
function awaitHandover(set: Subject): Step {
  return {
    words: 'wait until all servers are ready: the primary hands over as it stops, and writes resume within two minutes',
    commands: [kubectl(set, `rollout status statefulset ${set.name}`)],
  };
}

function removeMembers(set: Subject, replicas: number): Step | undefined {
  const container = shrinkingContainer(set);
  if (container === undefined) return undefined;
  const pod = `${set.name}-${set.start}`;
  return { commands: [kubectlIn(set, ['exec', pod, '-c', container, '--', 'bash', SHRINK_SCRIPT, String(replicas)])] };
}
