/** The causes of a set's pods, each with the steps of the model that it blocks. */
import { labelsOf } from '../../manifest/metadata';
import { selects } from '../../manifest/selector';
import { POD_NAME_LABEL } from '../../subject/surroundings';
import type { BlockedSteps } from './blocked-steps';
import type { Model } from './model';
import { NEW_TEMPLATE } from './model';
import { kubectl } from '../../advice/kubectl';
import {
  COLLECTOR,
  KUBELET_READY,
  KUBELET_START,
  KUBELET_STOP,
  PROTECTION,
  SCHEDULER,
  VOLUMES,
} from '../../cluster/label';
import { CREATE_CLAIM, CREATE_POD } from '../../cluster/write';
import type { PodSpec } from '../../manifest/api/types';
import { podSpec } from '../../manifest/workloads';
import { refusedPods } from '../../prove/rules/refused-pods';
import { causeOf, contextOf } from '../causes';
import type { Cause, PodContext, Remedy, Stage } from '../causes/cause';
import { quoted } from '../causes/cause';
import { eventsAbout } from '../live/events';
import { controllerIn, type LivePod, uidOf } from '../live/metadata';
import type { LiveSet } from '../live/set';
import { claimNameOf, isOurs } from '../live/set';
import type { Evidence } from '../report';

export interface Obstacle extends Cause {
  /** The index of the pod in `Model.pods`. */
  readonly slot: number;
  /** The steps of the cluster that cannot happen until a remedy is applied. */
  readonly blocked: BlockedSteps;
}

const BLOCKED: { readonly [stage in Stage]: BlockedSteps } = {
  // To the model the other pod is of an earlier set (model.ts:ownerOfPod), which the garbage collector would remove.
  'name': { actors: [COLLECTOR] },
  'old claim': { actors: [PROTECTION] },
  'creation': { actors: [], refused: [CREATE_POD, CREATE_CLAIM] },
  'binding': { actors: [VOLUMES, SCHEDULER, KUBELET_START] },
  'scheduling': { actors: [SCHEDULER] },
  'start': { actors: [KUBELET_START, KUBELET_READY] },
  'stop': { actors: [KUBELET_STOP] },
};

export const contextIn = (set: LiveSet, name: string): PodContext =>
  contextOf(
    set.live,
    set.workload,
    name,
    set.podObjects.get(name),
    set.subject.claims.map((template) => claimNameOf(template.name, name)),
  );

export const obstaclesOf = (set: LiveSet, model: Model): Obstacle[] =>
  model.pods.flatMap((name, slot) => {
    const cause = takenName(set, name) ?? causeOf(contextIn(set, name), refusalOf(set, name));
    return cause === undefined ? [] : [{ ...cause, slot, blocked: blockedBy(set, model, slot, cause) }];
  });

/**
 * A cause in the pod's spec blocks the revisions that have it. If no pod of them is ready, it blocks their other pods
 * too.
 */
function blockedBy(set: LiveSet, model: Model, slot: number, { stage, persistsIn, movesUntil }: Cause): BlockedSteps {
  if (movesUntil !== undefined) return { actors: [], slot };
  const own = set.pods.find(({ name }) => name === model.pods[slot]);
  if (persistsIn === undefined || own === undefined) return { ...BLOCKED[stage], slot };
  const hasCause = (revision: string): boolean => {
    if (revision === NEW_TEMPLATE) return hasCause(set.wantedRevision);
    const template = templateIn(set, revision);
    return revision === (own.revision ?? '') || (template !== undefined && persistsIn(template));
  };
  const names = model.revisions.filter(hasCause);
  const works = set.pods.some(({ isReady, revision = '' }) => isReady && names.includes(revision));
  return { ...BLOCKED[stage], revisions: names.map((name) => model.revisions.indexOf(name)), ...(works && { slot }) };
}

/** The spec of a revision's pods, if the input shows it. */
export function templateIn(set: LiveSet, revision: string): PodSpec | undefined {
  if (revision === set.wantedRevision) return set.workload.template;
  const kept = set.revisions.find(({ name, template }) => name === revision && template.containers.length > 0);
  const pod = set.pods.find((each) => each.revision === revision);
  return kept?.template ?? (pod && podSpec(set.podObjects.get(pod.name)));
}

/** The latest event about the creation of this pod, if it reports a failure. The controller retries. */
export function reportedRefusal({ live, workload, podObjects, object }: LiveSet, name: string): Evidence | undefined {
  if (podObjects.has(name)) return undefined;
  const events = eventsAbout(live, workload, object).filter(({ message }) =>
    message.toLowerCase().includes(`pod ${name} `),
  );
  // Times have whole seconds, and the claims of a pod are created just before it.
  const failure = events.find(({ reason, last }) => reason === 'FailedCreate' && last === events[0].last);
  return failure && quoted(failure);
}

/** Without an event, the template itself shows whether the API server refuses its pods, unless one exists. */
function refusalOf(set: LiveSet, name: string): Evidence | undefined {
  const isMade = set.pods.some((pod) => pod.name === name || pod.revision === set.wantedRevision);
  const reported = reportedRefusal(set, name);
  // A set without a uid was described or shortened, so its template may lack fields.
  const isWhole = set.workload.observedTemplate !== undefined || uidOf(set.object) !== '';
  const message =
    reported !== undefined || isMade || !isWhole ? undefined : refusedPods(set.subject)?.diagnostic.message;
  return message === undefined
    ? reported
    : { object: `StatefulSet ${set.subject.name}`, reason: 'spec.template', message };
}

/** Another pod has the name that the set needs. */
function takenName(set: LiveSet, name: string): Cause | undefined {
  const pod = set.pods.find((each) => each.name === name);
  if (pod === undefined || isOurs(set, pod)) return undefined;
  const owner = controllerIn(pod.owners);
  const whose =
    owner === undefined ? 'has other labels than the selector asks for' : `belongs to ${owner.kind} ${owner.name}`;
  const step = {
    first:
      owner === undefined
        ? `make sure that nobody needs the pod ${name} that is there`
        : `stop ${owner.kind} ${owner.name}, or it creates the pod again`,
    commands: [kubectl(set.subject, ['delete', 'pod', name])],
    cost: 'stops that pod',
  };
  return {
    id: 'taken-name',
    stage: 'name',
    which: `whose name is taken by a pod that ${whose}`,
    why: 'two pods cannot have one name, and the controller reports no event about it',
    evidence: [
      {
        object: `Pod ${name}`,
        reason: owner === undefined ? 'metadata.labels' : 'metadata.ownerReferences',
        message: owner === undefined ? JSON.stringify(pod.labels) : `${owner.kind}/${owner.name}`,
      },
    ],
    remedy: (owner === undefined && adoptionRemedy(set, pod)) || { steps: [step], changes: 'pod' },
  };
}

/** For a pod of an earlier set of this name, which stays when a set is created again with another selector. */
function adoptionRemedy({ subject, podObjects }: LiveSet, { name }: LivePod): Remedy | undefined {
  const labels = labelsOf(podObjects.get(name));
  const { selector } = subject.manifest.object.spec;
  const { matchLabels = {} } = selector;
  if (labels[POD_NAME_LABEL] !== name || !selects(selector, { ...labels, ...matchLabels })) return undefined;
  const missing = Object.entries(matchLabels).filter(([key, value]) => labels[key] !== value);
  const command = kubectl(subject, ['label', 'pod', name, ...missing.map((label) => label.join('=')), '--overwrite']);
  const cost = 'the StatefulSet adopts the pod, and replaces it if its template differs';
  return { steps: [{ commands: [command], cost }], changes: 'pod' };
}
