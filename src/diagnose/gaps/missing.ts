/** Objects that the input lacks: what `diagnose` assumes about them, and the command that prints them. */
import { kubectl } from '../../advice/kubectl';
import { BINDING_KIND, POLICY_KIND } from '../../manifest/guards/objects';
import { unique } from '../../manifest/grouped';
import { claimNames, podSpec } from '../../manifest/workloads';
import { LIVE_KINDS } from '../live/kinds';
import { asksForPromises, listsSets } from '../live/listing';
import { isTerminating, uidOf } from '../live/metadata';
import type { LiveObjects } from '../live/objects';
import { isReady, nodeNameOf, podPhase, revisionOfPod } from '../live/pod';
import { commonStatus } from '../live/status';
import type { Workload } from '../live/workload';
import type { Findings, Missing, SetDiagnosis, WorkloadDiagnosis } from '../report';

export interface Diagnosed {
  readonly workload: Workload;
  readonly found: Findings;
}

interface Needed {
  readonly kind: string;
  readonly resource: string;
  readonly assumed: string;
  /** Whether these objects could change the diagnosis. */
  readonly matters: (diagnosed: Diagnosed) => boolean;
}

const hasTwoTemplates = ({ workload: { pods }, found }: Diagnosed): boolean =>
  found.state === 'STUCK' && pods.some(isReady) && new Set(pods.map(revisionOfPod)).size > 1;

const NEEDED: readonly Needed[] = [
  {
    kind: 'StatefulSet',
    resource: 'sts',
    assumed: 'the StatefulSet has the template of this pod',
    matters: ({ workload }) => workload.kind === 'StatefulSet',
  },
  {
    kind: 'Pod',
    resource: 'pods',
    assumed: 'the status counts the pods correctly',
    matters: ({ found }) => found.state === 'UNDECIDED',
  },
  {
    kind: 'PersistentVolumeClaim',
    resource: 'pvc',
    assumed: 'every PVC has its volume',
    matters: ({ workload }) =>
      workload.pods.some(
        (pod) => podPhase(pod) === 'Pending' && nodeNameOf(pod) === '' && claimNames(podSpec(pod)).length > 0,
      ),
  },
  {
    kind: 'PersistentVolume',
    resource: 'pv',
    assumed: 'volumes are deleted with their PVCs',
    matters: ({ found }) => found.state === 'LOSES',
  },
  {
    kind: 'ControllerRevision',
    resource: 'controllerrevisions',
    assumed: 'the ready pods have the template before the last one',
    matters: (diagnosed) => diagnosed.workload.kind !== 'Deployment' && hasTwoTemplates(diagnosed),
  },
  {
    kind: 'ReplicaSet',
    resource: 'replicasets',
    assumed: 'the ready pods have the template before the last one',
    matters: (diagnosed) => diagnosed.workload.kind === 'Deployment' && hasTwoTemplates(diagnosed),
  },
  {
    kind: 'Node',
    resource: 'nodes',
    assumed: 'the pods show the state of their nodes',
    matters: ({ workload }) =>
      workload.pods.some((pod) => isTerminating(pod) || (podPhase(pod) === 'Pending' && nodeNameOf(pod) === '')),
  },
  {
    kind: 'VolumeAttachment',
    resource: 'volumeattachments',
    assumed: 'the status of each node lists its volumes',
    matters: ({ found }) => (found.evidence ?? []).some(({ reason }) => reason === 'FailedAttachVolume'),
  },
  {
    kind: 'Event',
    resource: 'events',
    assumed: 'no event reports a problem',
    matters: ({ found: { state, evidence = [] } }) =>
      state !== 'HELD' && (evidence.length === 0 || state === 'UNDECIDED'),
  },
];

/** The command for all objects of a namespace. */
export const listAllCommand = (namespace: string): string =>
  kubectl({ namespace }, ['get', LIVE_KINDS.join(','), '-o', 'yaml']);

/** One command for each namespace. Settled workloads need no more objects. */
export function missingFor(live: LiveObjects, diagnosed: readonly Diagnosed[]): Missing[] {
  const isAboutPods = ({ workload: { kind, object } }: Diagnosed): boolean =>
    kind !== 'CronJob' && !(kind === 'PersistentVolumeClaim' && commonStatus(object).phase === 'Bound');
  const open = diagnosed.filter((each) => each.found.state !== 'SETTLED' && isAboutPods(each));
  return [...Map.groupBy(open, ({ workload }) => workload.namespace)].flatMap(([namespace, here]) => {
    if (here.some(({ workload }) => workload.isSketch)) {
      const assumed = 'nothing else is wrong; tables and messages show neither specs nor volumes';
      return [{ kinds: NEEDED.map(({ kind }) => kind), assumed, command: listAllCommand(namespace) }];
    }
    // A command that lists classes also lists claims.
    const isListed = (kind: string): boolean =>
      kind === 'StatefulSet'
        ? listsSets(live)
        : kind === 'PersistentVolumeClaim' && live.ofKind('StorageClass').length > 0;
    const lacks = (kind: string): boolean => live.ofKind(kind).length === 0 && !isListed(kind);
    const needed = NEEDED.filter(({ kind, matters }) => lacks(kind) && here.some(matters));
    if (needed.length === 0) return [];
    return [
      {
        kinds: needed.map(({ kind }) => kind),
        assumed: [...new Set(needed.map(({ assumed }) => assumed))].join(', and '),
        command: kubectl({ namespace }, ['get', needed.map(({ resource }) => resource).join(','), '-o', 'yaml']),
      },
    ];
  });
}

/** For promises that the input does not show, if the command of the manual would. */
export function missingForPromises(live: LiveObjects, sets: readonly SetDiagnosis[]): Missing[] {
  if (asksForPromises(live)) return [];
  const open = sets.filter(({ promises = [] }) => promises.some(({ verdict }) => verdict === 'unknown'));
  return unique(open.map(({ namespace }) => namespace)).map((namespace) => ({
    kinds: ['ConfigMap', POLICY_KIND, BINDING_KIND],
    assumed: 'no promise is broken that the input does not show',
    command: listAllCommand(namespace),
  }));
}

/** For messages and warnings that are left undecided, unless the input has whole objects already. */
export function missingForText(live: LiveObjects, answers: readonly WorkloadDiagnosis[]): Missing[] {
  // An answer with a step says itself what to add.
  const open = answers.find(({ state, steps }) => state === 'UNDECIDED' && steps.length === 0);
  const hasWhole = (kind: string): boolean => live.ofKind(kind).some(({ raw }) => uidOf(raw) !== '');
  // A command that lists revisions or ReplicaSets also lists pods, so there are none.
  const isWhole = hasWhole('Event') && ['Pod', 'ControllerRevision', 'ReplicaSet'].some(hasWhole);
  if (open === undefined || isWhole) return [];
  return [{ kinds: ['Pod', 'Event'], assumed: 'the message is still true', command: listAllCommand(open.namespace) }];
}
