/** Causes whose remedy is in the program of a `StatefulDatabase`, or in another of its pods. */
import { kubectl } from '../../advice/kubectl';
import { ENGINE_ANNOTATION } from '../../manifest/annotations';
import { number, object, pairs, text } from '../../manifest/values';
import { looking, provide } from '../advice';
import type { Cause, CauseRule, ExistingPod, Explained } from '../cause';
import { annotationsOf, conditionOf, controllerIn, labelsOf, nameOf, ownersOf, specOf } from '../live';
import { isReady, podPhase } from '../pod';
import type { Evidence } from '../report';
import { isPlacedAlike } from './closed-nodes';

/** The required anti-affinity of the pods that run also keeps new ones from their node, so all have to be replaced. */
export function tooFewNodes({ workload, pod }: ExistingPod, message: string): Explained | undefined {
  const { object: set = {} } = workload;
  if (!message.includes('anti-affinity rules') || annotationsOf(set)[ENGINE_ANNOTATION] === undefined) return undefined;
  const replicas = number(specOf(set), 'replicas');
  const selector = pairs(object(specOf(set), 'selector'), 'matchLabels')
    .map((pair) => pair.join('='))
    .join(',');
  const deletion = kubectl(workload, ['delete', 'pod', `--selector=${selector}`]);
  return {
    which: `which finds no node: the ${replicas} servers cannot all be placed, as each needs a node of its own`,
    remedy: provide(
      `${replicas} nodes for the servers; or write antiAffinity: AntiAffinity.PREFERRED in the StatefulDatabase,` +
        ` apply it, and then delete its pods, which stops the database and keeps its data: ${deletion}`,
    ),
    persistsIn: (template) => isPlacedAlike(template, specOf(pod)) || workload.pods.some(hasRequiredAntiAffinity),
  };
}

function hasRequiredAntiAffinity(pod: ExistingPod['pod']): boolean {
  const antiAffinity = object(object(specOf(pod), 'affinity'), 'podAntiAffinity');
  return antiAffinity.requiredDuringSchedulingIgnoredDuringExecution !== undefined;
}

/** The name of a server of the set that the scheduler cannot place. */
function unplacedServer({ live, workload }: ExistingPod, set: string): string | undefined {
  const pods = live.ofKind('Pod', workload.namespace).map(({ raw }) => raw);
  const servers = pods.filter((pod) => controllerIn(ownersOf(pod))?.name === set);
  const unplaced = servers.find((pod) => conditionOf(pod, 'PodScheduled')?.status === 'False');
  return unplaced && nameOf(unplaced);
}

/** The name of the database, if the object is its Deployment for accounts, or a pod of that. */
function databaseOfAccounts(raw: ExistingPod['pod']): string | undefined {
  const labels = labelsOf(raw);
  const set = text(labels, 'app.kubernetes.io/part-of');
  return labels['app.kubernetes.io/instance'] === `${set}-accounts` ? set : undefined;
}

/** The pod for accounts is ready once it has tried each login. */
export const accountsAwaitServers: CauseRule = (context) => {
  const { pod } = context;
  const set = databaseOfAccounts(pod);
  if (set === undefined || podPhase(pod) !== 'Running' || isReady(pod)) return undefined;
  const server = unplacedServer(context, set);
  if (server === undefined) return undefined;
  return {
    id: 'probe',
    stage: 'start',
    which: `which is not ready before it can log in to ${set}`,
    why: `${server} has no node, and a new database can stay closed until it has a second server`,
    evidence: [],
    remedy: provide(`repair StatefulSet ${set} first`),
  };
};

/** The database whose pod for accounts writes a Secret. */
function findWriter({ live, workload: { namespace } }: ExistingPod, secret: string): string | undefined {
  const candidates = [...live.ofKind('Deployment', namespace), ...live.ofKind('Pod', namespace)];
  const sets = candidates.flatMap(({ raw }) => databaseOfAccounts(raw) ?? []);
  return sets.find((set) => secret.startsWith(`${set}-login-`) || secret === `${set}-accounts`);
}

/** A Secret that is created by hand would have a password that the servers do not know. */
export function generatedSecret(
  context: ExistingPod,
  secret: string,
  evidence: readonly Evidence[],
): Cause | undefined {
  const set = findWriter(context, secret);
  if (set === undefined) return undefined;
  const cause: Cause = {
    id: 'configuration',
    stage: 'start',
    which: `whose Secret ${secret} is not written yet`,
    why: `Deployment ${set}-accounts writes it, and that of a login once the servers accept it; do not create it by hand`,
    evidence,
  };
  if (unplacedServer(context, set) !== undefined)
    return { ...cause, remedy: provide(`repair StatefulSet ${set} first`) };
  const logs = kubectl(context.workload, ['logs', `deployment/${set}-accounts`, '--all-containers']);
  return { ...cause, look: looking(logs) };
}
