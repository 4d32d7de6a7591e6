/** Pods of Deployments, DaemonSets and ReplicaSets that are replaced. */
import { same } from '../../../manifest/compare';
import type { JsonObject } from '../../../manifest/json';
import type { ObjectChange } from '../../changes/object-change';
import { isEqual } from '../../../admission/equality';
import { typed } from '../../../manifest/api/typed';
import { allContainers, podSpec, rawPodTemplate } from '../../../manifest/workloads';
import { type Applied, latestOf } from '../../apply/applied';
import { afterMigrations } from '../database/migrations';
import type { Consequence, ObjectPlan } from '../../report';
import { detail } from '../details';

const hasEqualTemplates = ({ storedBefore, storedAfter }: Applied): boolean =>
  isEqual(rawPodTemplate(storedBefore), rawPodTemplate(storedAfter), 'PodTemplateSpec');

/** How the controller replaces the pods. Undefined if it does not. */
export function restartsOf({ applied, surroundings }: ObjectChange): ObjectPlan['restarts'] | 'OnDelete' {
  const { storedBefore, storedAfter, outcome } = applied;
  if (outcome !== 'configured' || storedBefore === undefined || storedAfter === undefined) return undefined;
  // If the tool deletes the workload, all pods go with it.
  if (surroundings.sync.recreationOf(applied) !== undefined) return undefined;
  const { kind } = latestOf(applied);
  if (kind === 'Deployment') {
    const { paused, replicas, strategy } = typed(storedAfter.spec, 'DeploymentSpec');
    // deployment/util/deployment_util.go:EqualIgnoreHash.
    if (paused || !replicas || hasEqualTemplates(applied)) return undefined;
    return strategy?.type === 'Recreate' ? 'Recreate' : 'RollingUpdate';
  }
  // daemon/update.go:Match compares the templates as text.
  if (kind !== 'DaemonSet' || same(rawPodTemplate(storedBefore), rawPodTemplate(storedAfter))) return undefined;
  const { updateStrategy } = typed(storedAfter.spec, 'DaemonSetSpec');
  return updateStrategy?.type === 'OnDelete' ? 'OnDelete' : 'RollingUpdate';
}

export function workloadRollout(change: ObjectChange): Consequence | undefined {
  const restarts = restartsOf(change);
  if (restarts === undefined) return undefined;
  if (restarts === 'OnDelete') {
    const why = 'no pod restarts by itself (OnDelete): each gets the new template when it is deleted';
    return { rule: 'waiting', headline: 'WAITS', fails: false, details: [detail('restarts', why)] };
  }
  const { kind } = change.applied.after!;
  return {
    rule: 'rollout',
    headline: 'ROLLS',
    fails: false,
    details: [
      ...afterMigrations(change.applied, change.surroundings.results),
      detail('restarts', HOW[kind === 'DaemonSet' ? kind : restarts]),
    ],
  };
}

const HOW = {
  DaemonSet: 'its pods, node by node',
  RollingUpdate: 'its pods; old ones stop once new ones are ready',
  Recreate: 'its pods; all stop before new ones start',
};

/** A changed ReplicaSet replaces no pod, and the kubelet restarts the containers of a Pod whose image changes. */
export function inPlace({ applied }: ObjectChange): Consequence | undefined {
  const { storedBefore, storedAfter, outcome } = applied;
  if (outcome !== 'configured' || storedBefore === undefined || storedAfter === undefined) return undefined;
  const { kind } = latestOf(applied);
  if (kind === 'ReplicaSet' && !hasEqualTemplates(applied)) {
    const why = 'no pod restarts by itself: each gets the new template when it is deleted';
    return { rule: 'waiting', headline: 'WAITS', fails: false, details: [detail('restarts', why)] };
  }
  const images = (pod: JsonObject) => allContainers(podSpec(pod)).map(({ image = '' }) => image);
  if (kind !== 'Pod' || same(images(storedBefore), images(storedAfter))) return undefined;
  const details = [detail('restarts', 'the containers with a new image')];
  return { rule: 'rollout', headline: 'ROLLS', fails: false, details };
}
