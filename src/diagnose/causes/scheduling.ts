/** Pods that cannot be scheduled: the scheduler's reasons, and the steps that remove them. */
import { placeOfVolume } from '../../environment/volume-place';
import { readOnlyStep, manualRemedy, namesText, NOT_KNOWN, templateChange, thenDelete } from './advice';
import type { CauseRule, ExistingPod, Explained, Remedy } from './cause';
import { firstAnswer, isLate, quoted } from './cause';
import { hasFreeVolume, pendingClaimsOf, unexplainedClaim, volumeText, withoutVolume } from './claims';
import { candidatesOf, closedNodes, isOpenNow, isPlacedAlike } from './closed-nodes';
import { tooFewNodes } from './database';
import { moveVolume, orNewVolume } from './new-volume';
import { otherUsers } from './volumes';
import { kubectl, patched } from '../../advice/kubectl';
import type { PodSpec } from '../../manifest/api/types';
import type { JsonObject } from '../../manifest/json';
import { metadataOf, objectName, sortedEntries } from '../../manifest/metadata';
import { quantityOf, quantityText } from '../../manifest/quantity';
import { claimNames, containersInStartOrder, podSpec, setSpec } from '../../manifest/workloads';
import { eventsAbout } from '../live/events';
import { listsAll } from '../live/listing';
import { controllerIn, createdAt, isTerminating, ownersOf, uidOf } from '../live/metadata';
import { isReady, liveContainers, nodeNameOf, podPhase, requestIn, startOf } from '../live/pod';
import { commonStatus, conditionOf, nodeStatus } from '../live/status';
import {
  claimsOfPod,
  asClusterVolume,
  nodesReaching,
  nodeAffinityTerms,
  volumesOfPod,
  zoneLabelsOf,
} from '../live/storage';
import type { Evidence } from '../report';

/** Undefined if the reason does not apply. */
type Explanation = (context: ExistingPod, message: string) => Explained | undefined;

export const scheduling: CauseRule = (context) => {
  const { pod, name, events } = context;
  if (nodeNameOf(pod) !== '' || podPhase(pod) !== 'Pending' || liveContainers(pod).length > 0) return undefined;
  const known = { id: 'scheduling', stage: 'scheduling' } as const;
  const gates = (podSpec(pod).schedulingGates ?? []).map((gate) => gate.name).join(', ');
  if (gates !== '') {
    const remedy = manualRemedy('what the controller that set the gate waits for, such as room in a queue');
    return { ...known, which: `which the scheduling gate ${gates} holds back`, evidence: [], remedy };
  }
  const scheduled = conditionOf(pod, 'PodScheduled') ?? {};
  const event = events.find(({ reason }) => reason === 'FailedScheduling');
  const [reason, message] =
    scheduled.status === 'False' && scheduled.message !== undefined
      ? [scheduled.reason ?? '', scheduled.message ?? '']
      : [event?.reason ?? '', event?.message ?? ''];
  if (message === '') return isLate(context, startOf(pod)) ? { ...known, evidence: [], ...unseen(context) } : undefined;
  const reasons = withoutPreemption(message);
  const evidence = [{ object: `Pod ${name}`, reason, message: reasons }, ...preemption(context)];
  const scaleUp = events.find((each) => ['TriggeredScaleUp', 'Nominated'].includes(each.reason));
  if (scaleUp !== undefined && !isLate(context, scaleUp.last, NODE_PROVISION_SECONDS)) {
    const which = 'for which an autoscaler adds a node';
    return { ...known, which, evidence: [quoted(scaleUp)], movesUntil: scaleUp.last + NODE_PROVISION_SECONDS };
  }
  if (isOutdated(context, reasons)) return undefined;
  const answer = firstAnswer(EXPLANATIONS, context, reasons);
  return {
    ...known,
    evidence,
    ...(answer ?? { which: 'which cannot be scheduled', why: NOT_KNOWN }),
  };
};

/** The cluster autoscaler gives up on a new node after 15 minutes (--max-node-provision-time). */
const NODE_PROVISION_SECONDS = 900;

/** Drops the part of the message about preemption, which users cannot act on. */
const withoutPreemption = (message: string): string =>
  message.replace(/ (?:no new claims to deallocate, )?preemption: .*$/s, '');

const UNBOUND = /unbound (?:immediate )?PersistentVolumeClaims|PersistentVolumeClaims? is not bound|binding volumes: /;
const OUT_OF_REACH = /volume node affinity conflict|no available volume zone|PersistentVolume's node affinity/;
const NO_VOLUME = /didn't find available persistent volumes to bind/;
const LOST = /bound to non-existent persistentvolume "([^"]*)"/;
const NO_CLAIM = /persistentvolumeclaim "([^"]*)" (not found|is being deleted)/;

/** The scheduler's message stays until its next try, and appears briefly before every claim is bound. */
function isOutdated(context: ExistingPod, message: string): boolean {
  const { live, workload, claims, name, pod } = context;
  const pending = pendingClaimsOf(context);
  const knowsClaims = claims.length > 0 && claimsOfPod(context).length === claims.length;
  const areBoundSoon = knowsClaims && pending.every((claim) => hasFreeVolume(context, claim));
  if (UNBOUND.test(message)) return areBoundSoon || !isLate(context, startOf(pod)) || live.applied.some(isStorage);
  const keepsVolume = claimsOfPod(context).some(
    (claim) => !isTerminating(claim) && !pending.includes(claim) && !isJustProvisioned(context, claim),
  );
  if (OUT_OF_REACH.test(message) && claims.length > 0 && !keepsVolume && listsAll(live, 'PersistentVolumeClaim'))
    return true;
  if (NO_VOLUME.test(message) && areBoundSoon && live.applied.some(isStorage)) return true;
  if (live.find('PersistentVolume', LOST.exec(message)?.[1] ?? '') !== undefined) return true;
  const [, claim, state] = NO_CLAIM.exec(message) ?? [];
  if (claim === undefined) return isOpenNow(context, message);
  // The model knows when a set creates its own claims again.
  const isOfSet = workload.kind === 'StatefulSet' && workload.template !== undefined && claim.endsWith(`-${name}`);
  return (
    isOfSet || (state === 'not found' && live.find('PersistentVolumeClaim', claim, workload.namespace) !== undefined)
  );
}

/**
 * Whether the scheduler has just chosen a node for this pod, and a new volume was made there. The scheduler binds the
 * pod after the claim, and its cache may have shown it the deleted claim of that name before.
 */
function isJustProvisioned(context: ExistingPod, claim: JsonObject): boolean {
  const hasNode = metadataOf(claim).annotations?.['volume.kubernetes.io/selected-node'] !== undefined;
  // The controller creates the claim before the pod, and both times are whole seconds.
  const isAsNewAsPod = createdAt(claim) >= createdAt(context.pod) - 1;
  return hasNode && isAsNewAsPod && !isLate(context, createdAt(claim));
}

const isStorage = ({ kind }: { readonly kind: string }): boolean => ['StorageClass', 'PersistentVolume'].includes(kind);

function unseen({ pod, workload, name }: ExistingPod): Explained {
  const scheduler = podSpec(pod).schedulerName ?? '';
  if (scheduler === '' || conditionOf(pod, 'PodScheduled') !== undefined) {
    const look = readOnlyStep(kubectl(workload, ['describe', 'pod', name]));
    return { which: 'which is Pending', why: 'its events say why', isUndecided: true, look };
  }
  return {
    which: `which the scheduler ${scheduler} has not looked at`,
    remedy: manualRemedy(`a running scheduler with the name ${scheduler}`),
    persistsIn: (template) => template.schedulerName === scheduler,
  };
}

/** The event is about the pod that had this name before. */
function preemption({ live, workload: { namespace }, name }: ExistingPod): Evidence[] {
  const event = eventsAbout(live, { kind: 'Pod', name, namespace }).find(({ reason }) => reason === 'Preempted');
  if (event === undefined) return [];
  const by = live.ofKind('Pod').find(({ raw }) => uidOf(raw) !== '' && event.message.includes(uidOf(raw)));
  const message = by === undefined ? event.message : event.message.replace(uidOf(by.raw), `${by.namespace}/${by.name}`);
  return [{ ...quoted(event), message }];
}

const claimAnswer: Explanation = (context, message) => {
  if (UNBOUND.test(message)) return unexplainedClaim(context);
  const lost = LOST.exec(message)?.[1];
  if (lost !== undefined) return { which: `whose PVC has lost its volume ${lost}`, ...withoutVolume(context, lost) };
  const [, claim, state] = NO_CLAIM.exec(message) ?? [];
  if (claim === undefined) return undefined;
  return {
    which: `whose PVC ${claim} ${state === 'not found' ? 'does not exist' : state}`,
    remedy: manualRemedy(
      `the PersistentVolumeClaim ${claim}${state === 'not found' ? '' : ' again, when the old one is gone'}`,
    ),
    persistsIn: (template) => claimNames(template).includes(claim),
  };
};

const onePodOnly: Explanation = (context, message) => {
  if (!/ReadWriteOncePod/.test(message)) return undefined;
  const [user] = otherUsers(context);
  if (user === undefined) {
    return { which: 'whose ReadWriteOncePod PVC another pod uses', remedy: manualRemedy('let that pod end') };
  }
  const claim = claimNames(podSpec(user)).find((each) => context.claims.includes(each));
  return {
    which: `whose ReadWriteOncePod PVC ${claim} the pod ${objectName(user)} uses`,
    remedy: endOf(context, user),
  };
};

/** A controller would create its pod again, and race for the claim. */
function endOf({ workload: { namespace } }: ExistingPod, user: JsonObject): Remedy {
  const name = objectName(user);
  const owner = controllerIn(ownersOf(user));
  if (owner !== undefined && owner.kind !== 'Job') {
    return manualRemedy(`stop ${owner.kind} ${owner.name}, which runs ${name}`);
  }
  const command =
    owner === undefined
      ? kubectl({ namespace }, ['delete', 'pod', name])
      : patched({ namespace }, 'job', owner.name, { spec: { suspend: true } });
  const first = `let ${name} end, or make sure that it may be interrupted`;
  return { steps: [{ first, commands: [command], cost: `stops ${name} before its work is done` }], changes: 'cause' };
}

const outOfReach: Explanation = (context, message) => {
  const isReported = OUT_OF_REACH.test(message);
  const hasNodes = context.live.ofKind('Node').length > 0;
  const isKnown = hasNodes && volumesOfPod(context).length > 0;
  // On some nodes the volume is always out of reach. That is the cause only if no other reason is left.
  const isOnly = isKnown
    ? nodesReaching(context).length === 0
    : !/Insufficient|unschedulable|Too many|taint(?! \{node-role)/.test(message);
  if (!isReported || !isOnly) return undefined;
  const volumes = volumesOfPod(context);
  const expressions = volumes.flatMap(nodeAffinityTerms).flatMap((term) => term.matchExpressions ?? []);
  const labels = [...expressions.filter(({ operator }) => operator === 'In'), ...volumes.flatMap(zoneLabelsOf)];
  const requirements = [...new Set(labels.map(({ key, values }) => `${key}=${(values ?? []).join(',')}`))];
  const of = context.claims.length === 0 ? '' : ` of ${context.claims.join(', ')}`;
  return {
    id: 'unreachable-volume',
    which: 'whose volume is in a zone or on a node where the pod cannot run',
    why: 'a volume does not move; deleting its PVC would give the pod an empty one',
    remedy: orNewVolume(
      context,
      `add a node that reaches the volume${of}${requirements.length === 0 ? '' : ` (${requirements.join(', ')})`}`,
    ),
  };
};

/** A rule that came after the volumes: the pod may not join its peers, and its volume does not let it leave them. */
const crowdedVolume: Explanation = (context, message) => {
  const { live, workload, pod, name } = context;
  const rule = /topology spread/.test(message)
    ? 'topology spread'
    : /anti-affinity rules/.exec(message) && 'anti-affinity';
  const reaching = nodesReaching(context);
  if (!rule || !OUT_OF_REACH.test(message) || reaching.length === 0 || reaching.length === live.ofKind('Node').length)
    return undefined;
  const others = workload.pods.filter((each) => each !== pod);
  const beside = others.filter((each) => reaching.some((node) => objectName(node) === nodeNameOf(each)));
  // Otherwise a node is missing or closed, and the volume is where it belongs.
  const isCrowded = beside.length > 0 && !/Insufficient|unschedulable|Too many|taint(?! \{node-role)/.test(message);
  const place = volumesOfPod(context).map(asClusterVolume).map(placeOfVolume).includes('node') ? 'node' : 'zone';
  const terms = podSpec(pod).affinity?.podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? [];
  // Another node in the same zone helps then.
  const isByNode =
    place === 'zone' && rule === 'anti-affinity' && !terms.some(({ topologyKey }) => topologyKey.endsWith('/zone'));
  if (!isCrowded || isByNode) return undefined;
  const why = `the rule allows no further pod beside ${namesText(beside.map(objectName))}, and a volume does not move`;
  const isSafe = others.every(isReady) && others.length + 1 >= (setSpec(workload.object).replicas ?? Infinity);
  return {
    which: `whose volume is in a ${place} that its ${rule} forbids`,
    why: `${why}. Take the rule back, or replace the volumes one at a time: run diagnose again when ${name} is ready`,
    remedy: isSafe
      ? { steps: moveVolume(context, place), changes: 'cause' }
      : manualRemedy(`take the rule back${thenDelete(context)}`),
  };
};

const insufficientResources: Explanation = (context, message) => {
  const resources = [...message.matchAll(/Insufficient ([\w./-]*\w)/g)].map(([, resource]) => resource);
  if (resources.length === 0) return undefined;
  const spec = podSpec(context.pod);
  const capacities = candidatesOf(context, message)
    .map((node) => nodeStatus(node).allocatable)
    .filter((amounts) => amounts !== undefined);
  const sizesOf = (resource: string): bigint[] => capacities.map((amounts) => quantityOf(amounts[resource] ?? 0).nanos);
  const exceeds = (template: PodSpec, resource: string): boolean =>
    sizesOf(resource).length > 0 && sizesOf(resource).every((size) => size < requestIn(template, resource));
  const resource = resources.find((each) => exceeds(spec, each)) ?? resources[0];
  const nanos = requestIn(spec, resource);
  const textOf = (amount: bigint): string =>
    quantityText({ nanos: amount, format: /memory|storage|hugepages/.test(resource) ? 'BinarySI' : 'DecimalSI' });
  const wanted = `${nanos === 0n ? 'more' : textOf(nanos)} ${resource}`;
  const persistsIn = (template: PodSpec): boolean =>
    exceeds(template, resource) ||
    (requestIn(template, resource) >= nanos &&
      isPlacedAlike(template, spec) &&
      (template.priorityClassName ?? '') === (spec.priorityClassName ?? ''));
  if (exceeds(spec, resource)) {
    const largest = textOf(sizesOf(resource).reduce((a, b) => (a > b ? a : b)));
    return {
      which: `which asks for ${wanted}, more than any of its nodes has (${largest})`,
      remedy: templateChange(context.workload, { words: `a lower ${resource} request, or else a larger node` }),
      persistsIn,
      prefersUndo: true,
    };
  }
  const isPreempted = preemption(context).length > 0;
  const otherwise = `a lower ${resource} request${isPreempted ? ' or a higher PriorityClass' : ''}`;
  return {
    which:
      `which ${isPreempted ? 'was preempted by a pod of higher priority, and ' : ''}finds no node` +
      ` with ${wanted} left`,
    ...(/taint(?! \{node-role)/.test(message) && { why: 'other nodes have a taint, which keeps them for other pods' }),
    remedy: manualRemedy(`a node with ${wanted} left; or ${otherwise}${thenDelete(context)}`),
    persistsIn,
    ...(containersInStartOrder(spec).length > 0 && !isPreempted && { prefersUndo: true }),
  };
};

const noVolume: Explanation = (context, message) => {
  if (!NO_VOLUME.test(message)) return undefined;
  const [claim] = pendingClaimsOf(context);
  const released = context.live
    .ofKind('PersistentVolume')
    .filter(({ raw }) => commonStatus(raw).phase === 'Released')
    .map(({ name }) => name);
  return {
    which: `whose PVC ${claim === undefined ? '' : `${objectName(claim)} `}finds no free volume`,
    ...(released.length > 0 && { why: `${released.join(', ')} is Released, but has the data of another PVC` }),
    remedy: manualRemedy(`${volumeText(claim ?? {})}, that is free and that a node reaches`),
  };
};

/** For reasons that lie in the template, and that another node removes as well. */
const placement =
  (reason: RegExp, which: string, node: (spec: PodSpec) => string, field: string): Explanation =>
  (context, message) => {
    if (!reason.test(message)) return undefined;
    return {
      which,
      remedy: manualRemedy(`${node(podSpec(context.pod))}; or change ${field}${thenDelete(context)}`),
      persistsIn: (template) => isPlacedAlike(template, podSpec(context.pod)),
      prefersUndo: true,
    };
  };

const selectorOf = (spec: PodSpec): string =>
  sortedEntries(spec.nodeSelector)
    .map(([key, value]) => `${key}=${value}`)
    .join(', ');

const simple =
  (reason: RegExp, which: string, missing: string): Explanation =>
  (_, message) =>
    reason.test(message) ? { which, remedy: manualRemedy(missing) } : undefined;

/** The message counts nodes by reason. The reasons of nodes that the pod could otherwise use come first. */
const EXPLANATIONS: readonly Explanation[] = [
  claimAnswer,
  onePodOnly,
  outOfReach,
  crowdedVolume,
  (context, message) => closedNodes(context, message, 'certain'),
  insufficientResources,
  simple(/Too many pods/, 'which finds no node with room for another pod', 'a node with room for another pod'),
  simple(/exceed max volume count/, 'which finds no node that can attach another volume', 'a node with fewer volumes'),
  simple(
    /not have enough free storage/,
    'which finds no node with room for its volume',
    'a node with more free storage',
  ),
  noVolume,
  placement(/free ports/, 'whose hostPort is taken on every node', () => 'another node', 'the hostPort'),
  tooFewNodes,
  placement(
    /anti-affinity rules/,
    'which its anti-affinity keeps from the nodes that are left',
    () => 'another node',
    'the anti-affinity',
  ),
  placement(
    /topology spread/,
    'which its spread constraints keep from the nodes that are left',
    () => 'a node in another zone',
    'the constraints',
  ),
  placement(/match pod affinity/, 'whose pod affinity matches no pod', () => 'a pod that it matches', 'the affinity'),
  (context, message) => closedNodes(context, message, 'possible'),
  placement(
    /node affinity\/selector|match node selector/,
    'whose node selector or affinity matches no node that it can use',
    (spec) => `a node with ${selectorOf(spec) || 'the labels that it asks for'}`,
    'the selector',
  ),
  simple(/no nodes available/, 'which finds no node at all', 'a node'),
];
