/** The status of live objects, by their kind. Each is empty for an object that the input lacks. */
import { secondsIn } from './time';
import { typed } from '../../manifest/api/typed';
import type { AnyCondition, AnyStatus, NodeStatus, PodStatus, StatefulSetStatus } from '../../manifest/api/types';
import type { JsonObject } from '../../manifest/json';

type MaybeObject = JsonObject | undefined;

/** The fields that kinds share by convention, also custom ones. */
export const commonStatus = (object: MaybeObject): AnyStatus => typed(object?.status, 'AnyStatus');

export const podStatus = (pod: MaybeObject): PodStatus => typed(pod?.status, 'PodStatus');

/** Also fits a Deployment, for the fields that both kinds have. */
export const setStatus = (set: MaybeObject): StatefulSetStatus => typed(set?.status, 'StatefulSetStatus');

export const nodeStatus = (node: MaybeObject): NodeStatus => typed(node?.status, 'NodeStatus');

export const conditionOf = (object: MaybeObject, type: string): AnyCondition | undefined =>
  commonStatus(object).conditions?.find((condition) => condition.type === type);

/** When a pod or node last became ready or unready, in seconds since the epoch, or NaN. */
export const readinessChangedAt = (object: JsonObject): number =>
  secondsIn(conditionOf(object, 'Ready')?.lastTransitionTime);
