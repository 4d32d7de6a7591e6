/** What the state of its pods means for a `StatefulDatabase`: it has no primary, or lacks a copy of its data. */
import { typed } from '../../manifest/api/typed';
import type { Sentence } from '../../manifest/diagnostic';
import type { JsonObject } from '../../manifest/json';
import { labelsOf, objectName } from '../../manifest/metadata';
import { selects } from '../../manifest/selector';
import { setSpec } from '../../manifest/workloads';
import { contextOf } from '../causes';
import { logStep, namesText } from '../causes/advice';
import { PATIENCE, RECENT } from '../live/clock';
import { listsServices } from '../live/listing';
import { createdAt, isTerminating } from '../live/metadata';
import type { LiveObjects } from '../live/objects';
import { isServerSet } from '../live/own-pods';
import { isPatroniPod, isPatroniPrimary, PATRONI_ROLE } from '../live/patroni';
import { isReady, serverContainer } from '../live/pod';
import { readinessChangedAt, setStatus } from '../live/status';
import type { Workload } from '../live/workload';
import type { Findings } from '../report';
import { isFirstStart } from '../live/first-start';

export function withAvailability(live: LiveObjects, workload: Workload, found: Findings): Findings {
  const { object: set, pods } = workload;
  if (set === undefined || !isServerSet(workload) || live.applied.length > 0) return found;
  const isStopped = setSpec(set).replicas === 0 || isTerminating(set);
  const isPartial = pods.length === 0 || pods.length < (setStatus(set).replicas ?? Infinity);
  const isNew = found.state === 'MOVES' && (live.now - createdAt(set) < PATIENCE || isFirstStart(live, workload));
  if (isStopped || isPartial || isNew) return found;
  const sign = signOfNoPrimary(live, workload);
  return sign === undefined ? withLostCopies(workload, found) : withoutPrimary(live, workload, found, sign);
}

function signOfNoPrimary(live: LiveObjects, { name, namespace, pods }: Workload): Sentence | undefined {
  const ready = pods.filter(isReady).map((pod) => labelsOf(pod));
  const service = `${name}-read-write`;
  const matchLabels = typed(live.find('Service', service, namespace), 'Service').spec?.selector;
  // missing-services.ts has compared the selector with this primary.
  if (listsServices(live) && pods.filter(isReady).some(isPatroniPrimary)) return undefined;
  if (matchLabels !== undefined && !ready.some((labels) => selects({ matchLabels }, labels))) {
    return `no ready pod is behind the Service ${service}`;
  }
  if (pods.every(isPatroniPod) && !pods.filter(isReady).some(isPatroniPrimary)) {
    return `no ready pod has the label ${PATRONI_ROLE}=primary`;
  }
  return undefined;
}

/** Whether a server has been up and unchanged for longer than a failover takes. */
export function isAtRest({ now }: LiveObjects, pod: JsonObject): boolean {
  const { hasStarted = false, runsSince = NaN } = serverContainer(pod) ?? {};
  return hasStarted && !isTerminating(pod) && now - Math.max(runsSince, readinessChangedAt(pod)) >= RECENT;
}

function withoutPrimary(live: LiveObjects, workload: Workload, found: Findings, sign: Sentence): Findings {
  const { why = [], steps = [] } = found;
  const what = 'has no primary, and takes no writes';
  // The cause stays in the first line.
  if (found.state === 'STUCK') return { ...found, why: [...why, `it ${what}: ${sign}`] };
  const { pods } = workload;
  const pod = pods.find(isReady) ?? pods[0];
  const server = serverContainer(pod);
  const look = server === undefined ? [] : [logStep(contextOf(live, workload, objectName(pod), pod), server)];
  return {
    ...found,
    state: pods.every((each) => isAtRest(live, each)) ? 'STUCK' : 'UNDECIDED',
    what,
    why: [`${sign}; during a switchover or a restart, ask again in a minute`, `it ${found.what}`, ...why],
    // The steps of a held update would restart servers.
    steps: steps.length > 0 && found.state !== 'HELD' ? steps : look,
    proof: found.proof && { states: found.proof.states, everyOrder: found.proof.everyOrder },
  };
}

function withLostCopies({ pods }: Workload, found: Findings): Findings {
  const lost = pods.filter((pod) => !isReady(pod) && !serverContainer(pod)?.isReady).map(objectName);
  if (lost.length === 0 || !pods.some(isReady)) return found;
  const { why = [], state } = found;
  const what =
    lost.length === 1
      ? `lacks a copy of its data: the server in ${lost[0]} is not ready`
      : `lacks copies of its data: the servers in ${namesText(lost)} are not ready`;
  if (state === 'UNDECIDED') return { ...found, what, why: [`it ${found.what}`, ...why] };
  return state === 'STUCK' ? { ...found, why: [...why, `it ${what}`] } : found;
}
