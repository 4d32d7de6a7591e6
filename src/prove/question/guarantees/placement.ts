import { CLAIMS, type Explanation, type Guarantee, NODE_GIVEN_UP } from './guarantee';
import { immediateClass, waitForConsumerAdvice } from '../../../environment/placement/refused-claim';
import { untolerated } from '../../../environment/placement/tolerations';
import { podSpec } from '../../../manifest/workloads';
import type { Subject } from '../../../subject';
import { taintedNode, writeInDatabase } from '../../rules/database-advice';
import { UNSCHEDULABLE } from '../../search/causes';
import type { Obstacle } from '../../timeline/obstacle';
import type { Filter } from '../../timeline/scheduling-texts';
import { isDatabase } from '../../../subject/database';

const POD = ['spec', 'template', 'spec'];

export const SCHEDULABLE: Guarantee = {
  id: 'placement/schedulable',
  title: 'every replica fits on a node, given the affinity, spread, taints, resources and volumes',
  cause: UNSCHEDULABLE,
  refutedIn: NODE_GIVEN_UP,
  explain: (subject, { name }, { obstacle }) => {
    if (name === 'scale-up') return noRoomForMore(subject, obstacle);
    if (obstacle !== undefined && NODE_GIVEN_UP.includes(name)) return lostWithNode(subject, name, obstacle);
    return {
      severity: 'error',
      message: `a replica of ${subject.name} finds no node`,
      reason: whyPending(obstacle),
      advice: advise(subject, obstacle?.filter),
      path: POD,
      ...madeTooEarly(subject),
      ending: 'the pod stays Pending: no node passes all rules',
    };
  },
};

/** The reason in the run's last state, in which a pod is pending. */
export const whyPending = (obstacle: Obstacle | undefined): string => obstacle?.why ?? 'a pod stays Pending';

const FEWER = 'add nodes that the pods may use, ask for fewer replicas, or';

/** The advice for a pod that the scheduler rejects, by the filter that fails. */
export const LETS_THROUGH: { readonly [filter in Filter]: string } = {
  'cordon': 'use a node again: kubectl uncordon NODE',
  'taint': 'write a toleration of the taint, or add nodes without it',
  'selector': 'ask for labels that nodes have, in nodeSelector and nodeAffinity, or label nodes with them',
  'port': `${FEWER} leave out hostNetwork and hostPort`,
  'room': `${FEWER} write smaller resources.requests`,
  'volume': 'add a node that reaches the volume, or write volumeBindingMode: WaitForFirstConsumer in its storage class',
  'free volume': 'add a volume that fits the PVC, or name a storage class that makes them',
  'spread label': 'label the nodes with the topologyKey',
  'spread': `${FEWER} let the rule be a preference: whenUnsatisfiable: ScheduleAnyway`,
  'apart': `${FEWER} let the rule be a preference: preferredDuringSchedulingIgnoredDuringExecution`,
};

function advise(subject: Subject, filter: Filter | undefined): string {
  if (filter === undefined) return 'add a node';
  if (!isDatabase(subject)) return LETS_THROUGH[filter];
  if (filter === 'apart') return `${FEWER} ${writeInDatabase('antiAffinity: AntiAffinity.PREFERRED')}`;
  const taint = untolerated(
    podSpec(subject.manifest.raw),
    subject.nodes.flatMap(({ taints }) => taints),
  );
  if (filter !== 'taint' || taint === undefined) return LETS_THROUGH[filter];
  return `call workload.scheduling.tolerate(${taintedNode(taint)}) of the StatefulDatabase, or add other nodes`;
}

/** A volume is out of reach with the last node that reaches it; on the node's own disk, it is lost. */
function lostWithNode({ name }: Subject, scenario: string, { why, filter }: Obstacle): Explanation {
  const event =
    scenario === 'force-deletion'
      ? `a pod of ${name} is deleted by force from a lost node`
      : `a node of ${name} is given up`;
  const isVolume = filter === 'volume';
  const effect = isVolume ? 'a pod whose volume no other node reaches stays Pending' : 'a pod finds no other node';
  const action = isVolume
    ? 'add a node that reaches the volume; if it was on the disk of the node, delete PVC and pod,' +
      ' and restore the data from a backup'
    : 'add a node';
  return {
    severity: 'limit',
    message: `when ${event}, ${effect}`,
    reason: why,
    advice: action,
    path: isVolume ? CLAIMS : POD,
    ending: 'the pod stays Pending: no node passes all rules',
    runbook: {
      event: scenario === 'force-deletion' ? 'a pod is deleted by force' : 'a node is given up',
      effect: 'a new pod can stay Pending',
      action: isVolume ? 'add a node that reaches its volume' : 'add a node',
    },
  };
}

/** The replicas of the manifest have nodes and volumes, but two more would not. */
export function noRoomForMore(subject: Subject, obstacle: Obstacle | undefined): Explanation {
  const lacking = obstacle?.filter === 'free volume' ? 'volume' : 'node';
  return {
    severity: 'limit',
    message: `of two more replicas of ${subject.name}, one finds no ${lacking}`,
    reason: whyPending(obstacle),
    advice: `before you scale up, add ${lacking}s`,
    path: ['spec', 'replicas'],
    ending: 'the new pod stays Pending',
    runbook: { event: 'two replicas are added', effect: 'one stays Pending', action: `add ${lacking}s first` },
  };
}

/**
 * There are nodes for all pods, but a volume that was provisioned before its pod was scheduled keeps the pod from them.
 */
function madeTooEarly(subject: Subject): Partial<Explanation> {
  const { eligible, room } = subject.placement;
  const free = room.reduce((total, most, node) => total + (((eligible >>> node) & 1) === 1 ? most : 0), 0);
  const class_ = free < subject.replicas ? undefined : immediateClass(subject);
  return class_ === undefined
    ? {}
    : {
        reason:
          `StorageClass ${class_.name} has volumeBindingMode: Immediate,` +
          ' so its volume is made before the pod has a node, perhaps in a zone that the pod may not use',
        advice: waitForConsumerAdvice(class_.name),
        path: CLAIMS,
      };
}
