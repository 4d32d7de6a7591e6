/** Groups pods by the object that people edit to change them: a StatefulSet, Deployment, DaemonSet, Job or none. */
import type { Named } from './events';
import { eventOf, objectKey } from './events';
import { listsSets } from './listing';
import type { Owner } from './metadata';
import { controllerIn, ownersOf, POD_NAME_LABEL } from './metadata';
import type { LiveObjects } from './objects';
import { isReady, NO_TEMPLATE, revisionOfPod } from './pod';
import { typed } from '../../manifest/api/typed';
import type { PodSpec } from '../../manifest/api/types';
import { same } from '../../manifest/compare';
import type { Location } from '../../manifest/diagnostic';
import type { JsonObject } from '../../manifest/json';
import { labelsOf } from '../../manifest/metadata';
import type { WrittenObject } from '../../manifest/objects';
import { perObject } from '../../manifest/per-object';
import { podSpec, podTemplate, rawPodTemplate } from '../../manifest/workloads';

export interface Workload extends Named {
  readonly where: Location;
  /** Absent if the input has only its pods. */
  readonly object?: JsonObject;
  /** The spec of its pod template, if the input has it. */
  readonly template?: PodSpec;
  /** Present if `--then` has changed the template: the one before, which events are about. */
  readonly observedTemplate?: PodSpec;
  readonly pods: readonly JsonObject[];
  /** It reverts changes of the workload. */
  readonly operator?: Operator;
  /** Only tables or events show it. Its kind is then a guess from names, so no command may change it. */
  readonly isSketch: boolean;
}

export interface Operator {
  /** Such as `Prometheus shop`. */
  readonly title: string;
  /** The custom resource as kubectl names it, such as `prometheus.monitoring.coreos.com/shop`. */
  readonly resource?: string;
}

/** Kinds whose pods are replaced when the template changes. */
export const ROLLING_KINDS = ['StatefulSet', 'Deployment', 'DaemonSet'];
const KINDS = [...ROLLING_KINDS, 'Job'];
const OWN_KINDS = [...KINDS, 'CronJob', 'ReplicaSet', 'ReplicationController', 'Node', 'Pod', 'ConfigMap', 'Secret'];

export const templateOf = (workload: JsonObject): PodSpec | undefined => podTemplate(workload).spec;

export function workloadOf(live: LiveObjects, named: Named, where: Location, pods: readonly JsonObject[]): Workload {
  const object = named.kind === 'Pod' ? undefined : live.find(named.kind, named.name, named.namespace);
  const template = object && templateOf(object);
  const { before = {} } = live.applied.find((each) => objectKey(each) === objectKey(named)) ?? {};
  const observedTemplate = same(rawPodTemplate(before), rawPodTemplate(object)) ? undefined : templateOf(before);
  const operator = operatorOf(object ?? pods[0] ?? {});
  const specs = [template ?? NO_TEMPLATE, ...pods.map(podSpec)];
  return {
    kind: named.kind,
    name: named.name,
    namespace: named.namespace,
    where,
    pods,
    object,
    template,
    observedTemplate,
    operator,
    isSketch: specs.every((spec) => spec.containers.length === 0),
  };
}

/** Not every operator marks itself as the controller, and pods show only its label. */
function operatorOf(object: JsonObject): Operator | undefined {
  const custom = ownersOf(object).filter(({ kind }) => !OWN_KINDS.includes(kind));
  const owner = controllerIn(custom) ?? custom[0];
  if (owner !== undefined) return { title: `${owner.kind} ${owner.name}`, resource: resourceOf(owner) };
  const manager = labelsOf(object)['app.kubernetes.io/managed-by'] ?? '';
  return manager.includes('operator') ? { title: `the custom resource of ${manager}` } : undefined;
}

function resourceOf({ apiVersion, kind, name }: Owner): string {
  const group = apiVersion.includes('/') ? `.${apiVersion.split('/')[0]}` : '';
  return `${kind.toLowerCase()}${group}/${name}`;
}

/** Computed once, because the cause of each pod asks for them. */
export const readyByRevision = perObject(({ pods }: Workload) => Map.groupBy(pods.filter(isReady), revisionOfPod));

/**
 * All workloads of the input, but for the sets that are modelled.
 *
 * @param modelled these sets and their pods
 */
export function otherWorkloads(live: LiveObjects, modelled: ReadonlySet<JsonObject>): Workload[] {
  const pods = live.ofKind('Pod').filter(({ raw }) => !modelled.has(raw));
  const owned = Map.groupBy(pods, (pod) => objectKey(workloadNameOf(live, pod)));
  const workloadObjects = KINDS.flatMap((kind) => live.ofKind(kind));
  const raws = (of: readonly WrittenObject[] = []): JsonObject[] => of.map(({ raw }) => raw);
  // An event is all that shows a workload whose kind is not in the input, and whose pods are refused.
  const refused = live
    .ofKind('Event')
    .filter(({ raw }) => typed(raw, 'Event').reason === 'FailedCreate')
    .map((event) => ({ named: workloadOfEvent(eventOf(event).about), source: event }))
    .filter(({ named }) => KINDS.includes(named.kind) && live.ofKind(named.kind).length === 0);
  const isAlone = workloadObjects.length + live.ofKind('Pod').length === 0;
  const sources = [
    ...[...workloadObjects, ...(isAlone ? live.ofKind('PersistentVolumeClaim') : [])].map((source) => ({
      named: source,
      source,
    })),
    ...[...owned.values()].map(([source]) => ({ named: workloadNameOf(live, source), source })),
    ...refused,
  ];
  return [...Map.groupBy(sources, ({ named }) => objectKey(named))]
    .filter(([, [{ source }]]) => !modelled.has(source.raw))
    .map(([key, [{ named, source }]]) => workloadOf(live, named, source.at(), raws(owned.get(key))));
}

/** Events about the pods of a Deployment are about its ReplicaSets. */
export const workloadOfEvent = (about: Named): Named =>
  about.kind === 'ReplicaSet' ? { ...about, kind: 'Deployment', name: about.name.replace(/-[^-]+$/, '') } : about;

/** The ReplicaSets of a Deployment are called after it and the hash of their template (deployment/sync.go). */
function workloadNameOf(live: LiveObjects, { raw, name, namespace }: WrittenObject): Named {
  const owner = controllerIn(ownersOf(raw));
  if (owner === undefined && labelsOf(raw)[POD_NAME_LABEL] === name && listsSets(live)) {
    const set = name.replace(/-\d+$/, '');
    // `kubectl delete --cascade=orphan` leaves the pods of a StatefulSet without an owner.
    if (live.find('StatefulSet', set, namespace) === undefined) return { kind: 'StatefulSet', name: set, namespace };
  }
  if (owner === undefined || owner.kind === 'Node') return { kind: 'Pod', name, namespace };
  if (owner.kind !== 'ReplicaSet') return { kind: owner.kind, name: owner.name, namespace };
  const above = controllerIn(ownersOf(live.find('ReplicaSet', owner.name, namespace) ?? {}));
  if (above !== undefined) return { kind: above.kind, name: above.name, namespace };
  const suffix = `-${labelsOf(raw)['pod-template-hash']}`;
  return owner.name.endsWith(suffix)
    ? { kind: 'Deployment', name: owner.name.slice(0, -suffix.length), namespace }
    : { kind: owner.kind, name: owner.name, namespace };
}

/** `statefulset/db` */
export const targetOf = ({ kind, name }: Named): string => `${kind.toLowerCase()}/${name}`;
