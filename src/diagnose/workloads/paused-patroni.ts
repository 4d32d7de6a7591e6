/** After `patronictl pause`, Patroni neither starts a server nor promotes a standby. All pods can stay ready. */
import { kubectl } from '../../advice/kubectl';
import type { Step } from '../../advice/step';
import { objectName } from '../../manifest/metadata';
import { readDatabase } from '../../subject/database';
import { isTerminating } from '../live/metadata';
import type { LiveObjects } from '../live/objects';
import { hasPatroni, isPausedByHand } from '../live/patroni';
import { isReady, serverContainer } from '../live/pod';
import type { Workload } from '../live/workload';
import type { Findings } from '../report';
import { inFront } from './in-front';

export function resumePatroni(workload: Workload): Step[] {
  const running = workload.pods.filter((pod) => !isTerminating(pod) && serverContainer(pod)?.runsSince !== undefined);
  const pod = running.find(isReady) ?? running[0];
  if (pod === undefined) return [{ words: 'run patronictl resume in a pod, as soon as one runs' }];
  return [
    {
      first: 'make sure that whoever paused Patroni has finished',
      commands: [`${kubectl(workload, ['exec', objectName(pod), '-c', 'postgresql'])} -- patronictl resume`],
      cost: 'Patroni starts stopped servers, and promotes a standby if there is no primary',
    },
  ];
}

export function withPausedPatroni(live: LiveObjects, workload: Workload, found: Findings): Findings {
  const mayUpgrade = readDatabase(workload.object ?? {})?.upgradesFrom !== undefined;
  if (!hasPatroni(workload) || !isPausedByHand(live, workload, mayUpgrade)) return found;
  return inFront(live, workload, found, {
    what: 'has a paused Patroni, which starts no server and promotes no standby',
    why: ['somebody has run patronictl pause, and that lasts until patronictl resume'],
    steps: resumePatroni(workload),
  });
}
