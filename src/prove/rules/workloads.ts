import { podLabels } from './pods';
import type { Labels } from './pods';
import { typed } from '../../manifest/api/typed';
import type { LabelSelector } from '../../manifest/api/types';
import { objectOrEmpty } from '../../manifest/json';
import { annotationOf, controllingOwner, labelsOf } from '../../manifest/metadata';
import { nearby } from '../../manifest/nearby';
import type { Manifests, WrittenObject } from '../../manifest/objects';
import { perObject } from '../../manifest/per-object';
import { serviceSelector } from '../../manifest/selector';
import { labelIndex, selectorIndex } from '../../manifest/selector-index';
import { isWorkload, rawPodTemplate } from '../../manifest/workloads';
import type { Subject } from '../../subject';

/** An object that creates pods, or a Pod. */
export interface Workload {
  readonly kind: string;
  readonly name: string;
  readonly labels: Labels;
  /** Absent if the manifest does not say how many pods it has, as for a DaemonSet. */
  readonly replicas?: number;
  /** The selector by which its controller adopts pods without an owner, if it does. */
  readonly adopts?: LabelSelector;
  readonly written: WrittenObject;
}

/**
 * The workloads of one namespace, without Helm hooks, which are temporary (helm.sh/docs/topics/charts_hooks): the test
 * pod of Helm's scaffold has the labels of the release.
 */
export const workloadsIn = perObject(({ statefulSets, others }: Manifests): Workload[] => {
  const sets = statefulSets.map((written): Workload => {
    const { kind, name } = written;
    const { spec } = written.object;
    return { kind, name, labels: spec.template.metadata?.labels ?? {}, replicas: spec.replicas, written };
  });
  const given = new Set([...statefulSets, ...others].map(({ kind, name }) => `${kind}/${name}`));
  const ofItself = ({ written }: Workload): boolean => !given.has(controllerOf(written) ?? '');
  return [...sets, ...others.flatMap(workloadOf).filter(ofItself)];
});

/** The controller of an object that was read from a cluster. A pod of a given set is not a separate workload. */
function controllerOf({ raw }: WrittenObject): string | undefined {
  const owner = controllingOwner(raw);
  return owner === undefined ? undefined : `${owner.kind}/${owner.name}`;
}

const selectedIn = perObject((near: Manifests) => labelIndex(workloadsIn(near), ({ labels }) => labels));
const adoptersIn = perObject((near: Manifests) => selectorIndex(workloadsIn(near), ({ adopts }) => adopts));
/** Pods by the part of their names before the last dash, which is the name of a set that would adopt them. */
const podsIn = perObject((near: Manifests) =>
  Map.groupBy(
    workloadsIn(near).filter(({ kind }) => kind === 'Pod'),
    ({ name }) => name.slice(0, Math.max(0, name.lastIndexOf('-'))),
  ),
);

/** The other workloads in the set's namespace with pods that a selector matches. */
export const othersSelected = (
  { manifest, namespace }: Subject,
  manifests: Manifests,
  selector: LabelSelector | undefined,
): Workload[] => selectedIn(nearby(manifests, namespace))(selector).filter(({ written }) => written !== manifest);

/** The workloads that would adopt pods of the set without an owner. */
export const adoptersOf = (subject: Subject, manifests: Manifests): Workload[] =>
  adoptersIn(nearby(manifests, subject.namespace))(podLabels(subject)).filter(
    ({ written }) => written !== subject.manifest,
  );

/** Separate Pod objects with the name of the set before the last dash. */
export const podsNamedAfter = ({ name, namespace }: Subject, manifests: Manifests): readonly Workload[] =>
  podsIn(nearby(manifests, namespace)).get(name) ?? [];

function workloadOf(object: WrittenObject): Workload[] {
  if (!isWorkload(object) || annotationOf(object.raw, 'helm.sh/hook') !== undefined) return [];
  const { kind, name, raw } = object;
  const labels = labelsOf(rawPodTemplate(raw));
  return [{ kind, name, labels, replicas: podCount(object), adopts: adoptionSelector(object), written: object }];
}

function podCount({ kind, raw }: WrittenObject): number | undefined {
  if (kind === 'Pod') return 1;
  if (!['ReplicationController', 'Deployment', 'ReplicaSet'].includes(kind)) return undefined;
  // A count that is no number, such as a placeholder, is not known.
  const count = objectOrEmpty(raw.spec).replicas ?? 1;
  return typeof count === 'number' ? count : undefined;
}

/** The selector of a kind that adopts pods, unless it is empty (controller_ref_manager.go:ClaimPods). */
function adoptionSelector({ kind, raw }: WrittenObject): LabelSelector | undefined {
  if (kind === 'ReplicationController') return serviceSelector(typed(raw, kind).spec?.selector);
  if (kind !== 'ReplicaSet' && kind !== 'DaemonSet') return undefined;
  const selector = typed(raw, 'Workload').spec?.selector ?? {};
  return Object.keys(selector).length > 0 ? selector : undefined;
}
