/** All objects of the input, indexed. */
import type { Clock, Present } from './clock';
import { presentOf } from './clock';
import { type FailedList, failedListsIn } from './failed-lists';
import type { PastedLine } from './pasted-line';
import { type Kubernetes, kubernetesOf } from '../../environment/kubernetes';
import type { JsonObject } from '../../manifest/json';
import type { Manifests, WrittenManifests, WrittenObject } from '../../manifest/objects';
import { isOwn } from '../../manifest/registered';

export interface LiveObjects extends Present {
  /** The objects of Kubernetes' own kinds. */
  readonly manifests: Manifests;
  /** Objects of all other kinds, such as a ScaledObject of KEDA. */
  readonly custom: readonly WrittenObject[];
  /** @param namespace absent for all namespaces, and for kinds without one */
  readonly ofKind: (kind: string, namespace?: string) => readonly WrittenObject[];
  readonly find: (kind: string, name: string, namespace?: string) => JsonObject | undefined;
  /** The pasted lines of a pod's log, in their order. */
  readonly logOf: (pod: string, namespace: string) => readonly PastedLine[];
  /** The objects that `--then` has created or changed. Events and statuses are older than they are. */
  readonly applied: readonly AppliedObject[];
  readonly kubernetes: Kubernetes;
  /** The lists for which kubectl has printed an error. */
  readonly failedLists: readonly FailedList[];
}

export interface AppliedObject extends Pick<WrittenObject, 'kind' | 'name' | 'namespace'> {
  /** Absent if the object is new, or was not in the input. */
  readonly before?: JsonObject;
}

export interface Circumstances {
  readonly kubernetes?: Kubernetes;
  readonly clock?: Clock;
  readonly takenAt?: number;
  readonly lines?: readonly PastedLine[];
  readonly applied?: readonly AppliedObject[];
}

export function liveObjectsOf(
  input: WrittenManifests,
  { kubernetes = kubernetesOf({}), clock, takenAt, lines = [], applied = [] }: Circumstances = {},
): LiveObjects {
  const manifests = asAdmitted({ ...input, others: input.others.filter(isOwn) });
  const all: readonly WrittenObject[] = Object.values(manifests).flat();
  const byKind = Map.groupBy(all, ({ kind }) => kind);
  const byNamespace = Map.groupBy(all, ({ kind, namespace }) => `${kind} ${namespace}`);
  const byName = Map.groupBy(all, ({ kind, name }) => `${kind} ${name}`);
  const logLines = lines.filter(({ logOf }) => logOf !== undefined).sort((a, b) => a.where.line - b.where.line);
  const logs = Map.groupBy(logLines, ({ logOf, namespace }) => `${namespace} ${logOf}`);
  return {
    ...presentOf(
      all.map(({ raw }) => raw),
      clock,
      takenAt,
    ),
    manifests,
    custom: input.others.filter((other) => !isOwn(other)),
    ofKind: (kind, namespace) =>
      (namespace === undefined ? byKind.get(kind) : byNamespace.get(`${kind} ${namespace}`)) ?? [],
    find: (kind, name, namespace) =>
      byName.get(`${kind} ${name}`)?.find((object) => namespace === undefined || object.namespace === namespace)?.raw,
    logOf: (pod, namespace) => logs.get(`${namespace} ${pod}`) ?? [],
    applied,
    kubernetes,
    failedLists: failedListsIn(lines),
  };
}

/** Live objects have the API server's defaults already, so they are not admitted again. */
function asAdmitted(input: WrittenManifests): Manifests {
  const kept = (each: WrittenObject) => ({ ...each, object: each.raw, warnings: [] });
  const lists = Object.entries(input).map(([name, all]) => [name, name === 'others' ? all : all.map(kept)]);
  return Object.fromEntries(lists);
}

/** Whether `--then` has created or changed this object. */
export const isApplied = ({ applied }: LiveObjects, kind: string, name: string): boolean =>
  applied.some((object) => object.kind === kind && object.name === name);
