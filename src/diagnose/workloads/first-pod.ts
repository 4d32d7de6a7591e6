/** The first pod waits for its peers, and OrderedReady creates them only when that pod is ready. */
import { READY_MAJORITY, READY_PEERS } from '../../cluster/problem';
import type { Sentence } from '../../manifest/diagnostic';
import { objectName } from '../../manifest/metadata';
import { allContainers, podSpec, setSpec } from '../../manifest/workloads';
import { causeOf, contextOf } from '../causes';
import type { Cause, ExistingPod } from '../causes/cause';
import { terminationMessage } from '../causes/crash-reasons';
import { declaredSet } from '../live/declared';
import { ordinalIn } from '../live/metadata';
import type { LiveObjects } from '../live/objects';
import { isReady, liveContainers } from '../live/pod';
import { setStatus } from '../live/status';
import type { Workload } from '../live/workload';
import { WAITS_FOR_PEERS } from '../messages/server-logs';
import { type Findings, TROUBLED } from '../report';
import { parallelSteps } from '../sets/edits';

/** The causes of a server that runs and gives up, or is given up. */
const UNEXPLAINED = ['probe', 'probe-kill', 'crash', 'init', 'young'];

export function withWaitingFirstPod(live: LiveObjects, workload: Workload, found: Findings): Findings {
  const { kind, object: set, pods } = workload;
  const { podManagementPolicy, replicas, ordinals } = setSpec(set);
  if (kind !== 'StatefulSet' || podManagementPolicy === 'Parallel' || !TROUBLED.includes(found.state)) return found;
  const [pod] = pods;
  const name = objectName(pod ?? {});
  const isAlone = pods.length === 1 && (setStatus(set).replicas ?? 1) <= 1 && !setStatus(set).readyReplicas;
  if (!isAlone || (replicas ?? 2) < 2 || isReady(pod) || ordinalIn(name) !== (ordinals?.start ?? 0)) return found;
  const context = { ...contextOf(live, workload, name, pod), pod };
  const cause = causeOf(context);
  if (cause === undefined || !UNEXPLAINED.includes(cause.id)) return found;
  const said = saidToWait(context);
  const sign = said ?? (replicas === undefined ? undefined : expectedToWait(context, cause));
  const isKnownToModel = found.steps?.some(
    ({ words }) => words !== undefined && words === parallelSteps(workload).at(-1)!.words,
  );
  if (sign === undefined || isKnownToModel) return found;

  // Without the StatefulSet, the other pods may only be missing from the input.
  const deadlock = `${set === undefined ? 'if they are missing: ' : ''}under OrderedReady, the next pod is created only when ${name} is ready`;
  const check =
    said === undefined && cause.look
      ? [cause.look, { words: `go on if the log shows that ${name} waits for other servers` }]
      : [];
  return {
    ...found,
    state: set === undefined || cause.id === 'young' ? found.state : 'STUCK',
    what: `waits for ${name}, which ${said === undefined ? 'seems to wait' : 'waits'} for its peers${set === undefined ? '' : ', and they do not exist yet'}`,
    why: [sign, `${deadlock}. More time does not help; keep the PVCs`],
    steps: [...check, ...parallelSteps(workload)],
    proof: found.proof && { states: found.proof.states, everyOrder: found.proof.everyOrder },
  };
}

function saidToWait({ live, workload, name, pod, events }: ExistingPod): Sentence | undefined {
  const words = [
    ...live.logOf(name, workload.namespace).map(({ text }) => text),
    ...liveContainers(pod).map(terminationMessage),
    ...events.filter(({ reason }) => reason === 'Unhealthy').map(({ message }) => message),
  ];
  return words.some((text) => WAITS_FOR_PEERS.test(text))
    ? 'its server says that it waits for other servers'
    : undefined;
}

/** A server that ends by itself, or that has other last words, may have any other reason. */
function expectedToWait(context: ExistingPod, cause: Cause): Sentence | undefined {
  const { live, workload, pod, name } = context;
  if (cause.id === 'young' || cause.id === 'crash' || cause.evidence.some(({ reason }) => reason === 'log'))
    return undefined;
  const { readiness } = declaredSet(live, workload)?.subject ?? {};
  if (readiness && [READY_MAJORITY, READY_PEERS].includes(readiness.model))
    return `its readiness needs other pods: ${readiness.text}`;
  const texts = allContainers(podSpec(pod)).flatMap(({ command = [], args = [], env = [] }) => [
    ...command,
    ...args,
    ...env.map(({ value = '' }) => value),
  ]);
  // MinIO writes a range as {0...3}.
  const peer = new RegExp(
    `(?<![\\w-])${workload.name.replace(/\W/g, '\\$&')}-(?:(?!${ordinalIn(name)}\\b)\\d+|\\{\\d+\\.{2,3}\\d+\\})(?=[.:])`,
  );
  const named = peer.exec(texts.join(' '))?.[0];
  return named && `its arguments or variables name the peer ${named}`;
}
