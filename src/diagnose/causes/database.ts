/** Causes whose remedy is in the program of a `StatefulDatabase`, or in another of its pods. */
import { readOnlyStep, manualRemedy } from './advice';
import type { Cause, CauseRule, ExistingPod, Explained } from './cause';
import { isPlacedAlike } from './closed-nodes';
import { continuousRestore } from './continuous-restore';
import { kubectl } from '../../advice/kubectl';
import type { JsonObject } from '../../manifest/json';
import { objectName, sortedEntries } from '../../manifest/metadata';
import { podSpec, setSpec } from '../../manifest/workloads';
import { controllerIn, createdAt, ownersOf } from '../live/metadata';
import { isServerSet } from '../live/own-pods';
import { isReady, podPhase } from '../live/pod';
import { conditionOf } from '../live/status';
import type { Evidence } from '../report';
import { readDatabase } from '../../subject/database';
import { databaseOfTask } from '../../subject/database/parts';
import { linear } from '../../manifest/linear';

/** The required anti-affinity of the pods that run also keeps new ones from their node, so all have to be replaced. */
export function tooFewNodes({ workload, pod }: ExistingPod, message: string): Explained | undefined {
  const { object: set = {} } = workload;
  if (!message.includes('anti-affinity rules') || readDatabase(set) === undefined) return undefined;
  const replicas = setSpec(set).replicas ?? 0;
  const selector = sortedEntries(setSpec(set).selector?.matchLabels)
    .map((pair) => pair.join('='))
    .join(',');
  const allPods = ['delete', 'pod', `--selector=${selector}`];
  // Up to Kubernetes 1.35, a new pod that an old pod has kept from the node waits five minutes for its next try
  // (https://github.com/kubernetes/kubernetes/issues/134393).
  const unscheduledPods = [...allPods, '--field-selector=spec.nodeName='];
  const deletion = `${kubectl(workload, allPods)} && ${kubectl(workload, unscheduledPods)}`;
  return {
    which: `which finds no node: the ${replicas} servers cannot all be placed, as each needs a node of its own`,
    remedy: manualRemedy(
      `${replicas} nodes for the servers; or write antiAffinity: AntiAffinity.PREFERRED in the StatefulDatabase,` +
        ` apply it, and then delete its pods, which stops the database and keeps its data: ${deletion}`,
    ),
    persistsIn: (template) => isPlacedAlike(template, podSpec(pod)) || workload.pods.some(hasRequiredAntiAffinity),
  };
}

function hasRequiredAntiAffinity(pod: ExistingPod['pod']): boolean {
  const antiAffinity = podSpec(pod).affinity?.podAntiAffinity ?? {};
  return antiAffinity.requiredDuringSchedulingIgnoredDuringExecution !== undefined;
}

const podsBeside = ({ live, workload }: ExistingPod): JsonObject[] =>
  live.ofKind('Pod', workload.namespace).map(({ raw }) => raw);

const serversOf = (context: ExistingPod, set: string): JsonObject[] =>
  podsBeside(context).filter((pod) => controllerIn(ownersOf(pod))?.name === set);

/** The name of a server of the set that the scheduler cannot place. */
function unplacedServer(context: ExistingPod, set: string): string | undefined {
  const unplaced = serversOf(context, set).find((pod) => conditionOf(pod, 'PodScheduled')?.status === 'False');
  return unplaced && objectName(unplaced);
}

/** The pod for accounts is ready once it has tried each login. */
export const accountsAwaitServers: CauseRule = (context) => {
  const { pod } = context;
  const set = databaseOfTask(pod, 'accounts');
  if (set === undefined || podPhase(pod) !== 'Running' || isReady(pod)) return undefined;
  const server = unplacedServer(context, set);
  if (server === undefined) return awaitedRestore(context, set);
  return {
    id: 'probe',
    stage: 'start',
    which: `which is not ready before it can log in to ${set}`,
    why: `${server} has no node, and a new database can refuse connections until it has a second server`,
    evidence: [],
    awaits: serversOf(context, set),
    remedy: manualRemedy(`repair StatefulSet ${set} first`),
  };
};

/** The Job that restores a database, until it has succeeded. */
function unfinishedRestore({ live, workload }: ExistingPod, set: string): JsonObject | undefined {
  const jobs = live.ofKind('Job', workload.namespace).map(({ raw }) => raw);
  const restores = jobs.filter((job) => databaseOfTask(job, 'restore') === set);
  const [latest] = restores.sort((a, b) => createdAt(b) - createdAt(a));
  return latest && conditionOf(latest, 'Complete')?.status !== 'True' ? latest : undefined;
}

/** No login works and no migration runs until a restore is whole. Its Job has a diagnosis of its own. */
export function awaitedRestore(context: ExistingPod, set: string): Cause | undefined {
  const job = unfinishedRestore(context, set);
  if (job === undefined) return continuousRestore(context, set);
  const cause: Cause = {
    id: 'restore',
    stage: 'start',
    which: `which gets no login before ${set} is restored`,
    why: `Job ${objectName(job)} has not succeeded yet; create no Secret by hand`,
    evidence: [],
  };
  if (conditionOf(job, 'Failed')?.status !== 'True') return { ...cause, movesUntil: context.live.now };
  return { ...cause, remedy: manualRemedy(`repair Job ${objectName(job)} first`) };
}

/** The names of the Secrets that the pod for accounts writes. */
const GENERATED = linear(
  /^(?<set>.+?)-(?:login-.+|accounts(?:-copies)?|pooler-logins|credentials|issued-(?:certificate|client))$/,
);

/** Whether a Secret may be a generated one, although the input does not show its database. */
export const looksGenerated = (secret: string): boolean => GENERATED.test(secret) && !secret.endsWith('-credentials');

/** The database whose pod for accounts writes a Secret. */
function findWriter({ live, workload }: ExistingPod, secret: string): string | undefined {
  const deployments = live.ofKind('Deployment', workload.namespace);
  const candidates = [...deployments, ...live.ofKind('Pod', workload.namespace)];
  const sets = candidates.flatMap(({ raw }) => databaseOfTask(raw, 'accounts') ?? []);
  if (deployments.length === 0 && isServerSet(workload)) sets.push(workload.name);
  return sets.find((set) => secret.startsWith(`${set}-login-`) || GENERATED.exec(secret)?.groups!.set === set);
}

/** The workload that keeps the pod for accounts from writing. */
function findObstacle(context: ExistingPod, set: string): string | undefined {
  const deployment = context.live.find('Deployment', `${set}-accounts`, context.workload.namespace) ?? {};
  if (conditionOf(deployment, 'ReplicaFailure')?.status === 'True') return `Deployment ${set}-accounts`;
  return unplacedServer(context, set) && `StatefulSet ${set}`;
}

/** The name of a login of a database in another namespace: constructs/accounts/shared-logins.ts. */
const COPIED = /^(?<namespace>[a-z0-9-]+)\.(?<set>[a-z0-9-]+?)-(?:login-.|issued-client$)/;

function copiedLogin({ namespace, set }: Record<string, string>, secret: string, evidence: readonly Evidence[]): Cause {
  const logs = kubectl({ namespace }, ['logs', `deployment/${set}-accounts`, '--all-containers']);
  return {
    id: 'configuration',
    stage: 'start',
    which: `whose Secret ${secret} is not written yet`,
    why: `Deployment ${set}-accounts of the namespace ${namespace} writes it once the servers accept the login, and its CA once all have their certificate`,
    evidence,
    look: readOnlyStep(logs),
  };
}

function whyUnwritten(set: string, secret: string): string {
  const writer = `Deployment ${set}-accounts writes it`;
  // No live object shows whether the user has given a Secret of their own this name.
  if (secret === `${set}-credentials`)
    return `with Credentials.generated(), ${writer}; create it only if the cdk8s app names it as yours`;
  return secret.startsWith(`${set}-issued-`)
    ? `${writer}, and gives clients the CA once each pod of ${set} has the certificate; do not create it by hand`
    : `${writer}, and writes the Secret of a login once the servers accept it; do not create it by hand`;
}

/** A Secret that is created by hand would have a password that the servers do not know. */
export function generatedSecret(
  context: ExistingPod,
  secret: string,
  evidence: readonly Evidence[],
): Cause | undefined {
  const copied = COPIED.exec(secret)?.groups;
  if (copied !== undefined) return copiedLogin(copied, secret, evidence);
  const set = findWriter(context, secret);
  if (set === undefined) return undefined;
  const restore = secret.startsWith(`${set}-login-`) ? awaitedRestore(context, set) : undefined;
  if (restore !== undefined) return { ...restore, evidence };
  const why = whyUnwritten(set, secret);
  const which = `whose Secret ${secret} is not written yet`;
  const writers = podsBeside(context).filter((pod) => databaseOfTask(pod, 'accounts') === set && pod !== context.pod);
  const needsServers = writers.length > 0 && secret.startsWith(`${set}-login-`);
  const awaits = [...writers, ...(needsServers ? serversOf(context, set) : [])];
  const cause: Cause = { id: 'configuration', stage: 'start', which, why, evidence, awaits };
  const obstacle = findObstacle(context, set);
  if (obstacle !== undefined) return { ...cause, remedy: manualRemedy(`repair ${obstacle} first`) };
  const logs = kubectl(context.workload, ['logs', `deployment/${set}-accounts`, '--all-containers']);
  return { ...cause, look: readOnlyStep(logs) };
}
