import { field, labelsIn, podLabels, selectorIn } from './pods';
import type { Labels } from './pods';
import { groupedBy } from '../../manifest/grouped';
import { nearby } from '../../manifest/nearby';
import { isObject } from '../../manifest/objects';
import type { Json, LabelSelector, Manifests, WrittenObject } from '../../manifest/objects';
import { perObject } from '../../manifest/per-object';
import { labelIndex, selectorIndex } from '../../manifest/selector-index';
import { list, object, text } from '../../manifest/values';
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

/** The path of the pod's metadata in each kind of object. */
const POD_METADATA: { readonly [kind: string]: readonly string[] } = {
  'v1 Pod': ['metadata'],
  'v1 ReplicationController': ['spec', 'template', 'metadata'],
  'apps/v1 Deployment': ['spec', 'template', 'metadata'],
  'apps/v1 ReplicaSet': ['spec', 'template', 'metadata'],
  'apps/v1 DaemonSet': ['spec', 'template', 'metadata'],
  'batch/v1 Job': ['spec', 'template', 'metadata'],
  'batch/v1 CronJob': ['spec', 'jobTemplate', 'spec', 'template', 'metadata'],
};

const COUNTED = ['v1 ReplicationController', 'apps/v1 Deployment', 'apps/v1 ReplicaSet'];

/**
 * The selectors of kinds that adopt pods; that of a ReplicationController is a plain map of labels
 * (controller_ref_manager.go:ClaimPods and its callers).
 */
const ADOPTS: { readonly [type: string]: (selector: Json | undefined) => LabelSelector | undefined } = {
  'v1 ReplicationController': (selector) => ({ matchLabels: labelsIn(selector) }),
  'apps/v1 ReplicaSet': selectorIn,
  'apps/v1 DaemonSet': selectorIn,
};

/**
 * The workloads of one namespace, without Helm hooks, which are temporary (helm.sh/docs/topics/charts_hooks): the test
 * pod of Helm's scaffold has the labels of the release.
 */
const workloadsIn = perObject(({ statefulSets, others }: Manifests): Workload[] => {
  const sets = statefulSets.map((written): Workload => {
    const {
      kind,
      name,
      object: { spec },
    } = written;
    return { kind, name, labels: spec.template.metadata?.labels ?? {}, replicas: spec.replicas, written };
  });
  const given = new Set([...statefulSets, ...others].map(({ kind, name }) => `${kind}/${name}`));
  const ofItself = ({ written }: Workload): boolean => !given.has(controllerOf(written) ?? '');
  return [...sets, ...others.flatMap(workloadOf).filter(ofItself)];
});

/** The controller of an object that was read from a cluster. A pod of a given set is not a separate workload. */
function controllerOf({ raw }: WrittenObject): string | undefined {
  const owner = list(object(raw, 'metadata'), 'ownerReferences').find((each) => each.controller === true);
  return owner === undefined ? undefined : `${text(owner, 'kind')}/${text(owner, 'name')}`;
}

const selectedIn = perObject((near: Manifests) => labelIndex(workloadsIn(near), ({ labels }) => labels));
const adoptersIn = perObject((near: Manifests) => selectorIndex(workloadsIn(near), ({ adopts }) => adopts));
/** Pods by the part of their names before the last dash, which is the name of a set that would adopt them. */
const podsIn = perObject((near: Manifests) =>
  groupedBy(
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

function workloadOf(written: WrittenObject): Workload[] {
  const { apiVersion, kind, name } = written;
  const type = `${apiVersion} ${kind}`;
  if (!Object.hasOwn(POD_METADATA, type)) return [];
  const { raw } = written;
  if (field(raw, 'metadata', 'annotations', 'helm.sh/hook') !== undefined) return [];
  const replicas = type === 'v1 Pod' ? 1 : COUNTED.includes(type) ? countIn(field(raw, 'spec', 'replicas')) : undefined;
  const labels = labelsIn(field(raw, ...POD_METADATA[type], 'labels'));
  const selector = field(raw, 'spec', 'selector');
  const adopts =
    isObject(selector) && Object.keys(selector).length > 0 && Object.hasOwn(ADOPTS, type)
      ? ADOPTS[type](selector)
      : undefined;
  return [
    {
      kind,
      name,
      labels,
      ...(replicas === undefined ? {} : { replicas }),
      ...(adopts === undefined ? {} : { adopts }),
      written,
    },
  ];
}

/** A workload without a count has one replica. */
function countIn(written: Json | undefined): number | undefined {
  if (written === undefined || written === null) return 1;
  return typeof written === 'number' ? written : undefined;
}
