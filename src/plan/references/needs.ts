/** The objects and keys that pods need, and whether one version of the cluster has them. */
import { typed } from '../../manifest/api/typed';
import type { PodSpec } from '../../manifest/api/types';
import { allStrings } from '../../manifest/json';
import { kindAndName, type WrittenObject } from '../../manifest/objects';
import { isOwn } from '../../manifest/registered';
import { claimNames } from '../../manifest/workloads';
import { mayHoldData } from '../../operators/guesses';
import { keysMadeBy, secretsMadeBy } from '../../prove/rules/made-secrets';
import { COPIES } from '../../prove/rules/named-objects';
import { keysOf } from '../../subject/names/configs';
import { type Applied, latestOf } from '../apply/applied';
import { CUSTOM, resultsOfKinds } from '../apply/neighbours';
import { configReferences } from '../../subject/names/references';
import type { Surroundings } from '../changes/surroundings';
import type { ClusterState } from '../live';
import { CONFIG_KINDS } from '../live/borrowed';

export interface Need {
  readonly kind: string;
  readonly name: string;
  /** Absent for the object itself. */
  readonly key?: string;
}

/** Kubernetes and OpenShift publish these ConfigMaps in each namespace. */
export const PUBLISHED = ['kube-root-ca.crt', 'openshift-service-ca.crt'];

/** All without which no pod starts. A controller makes the default ServiceAccount. */
export function needsOf(pod: PodSpec): Need[] {
  const needs: Need[] = [];
  for (const { kind, name, required = [], isOptional } of configReferences(pod)) {
    if (isOptional || (kind === 'ConfigMap' && PUBLISHED.includes(name))) continue;
    needs.push({ kind, name }, ...required.map((key) => ({ kind, name, key })));
  }
  const account = pod.serviceAccountName || pod.serviceAccount || 'default';
  if (account !== 'default') needs.push({ kind: 'ServiceAccount', name: account });
  return [...needs, ...claimNames(pod).map((name) => ({ kind: 'PersistentVolumeClaim', name }))];
}

export const needText = (need: Need): string =>
  need.key === undefined ? kindAndName(need) : `${need.key} of ${kindAndName(need)}`;

export const hasNeed = (pod: PodSpec, need: Need): boolean => needsOf(pod).map(needText).includes(needText(need));

/** The keys of a ConfigMap or Secret, or of the Secret that an object makes. Undefined if they are not all known. */
export const keysIn = (source: WrittenObject): string[] | undefined =>
  isOwn(source) ? keysOf(source) : keysMadeBy(source);

export function isMet({ kind, name, key }: Need, namespace: string, state: ClusterState): boolean {
  return state
    .sourcesOf(kind, namespace, name)
    .some((source) => key === undefined || (keysIn(source)?.includes(key) ?? true));
}

/** A new custom resource of an unknown kind is taken to make the Secret of its name. */
export const hasNewMaker = (results: readonly Applied[], namespace: string, secret: string): boolean =>
  resultsOfKinds(results, namespace, [CUSTOM]).some(
    (applied) => applied.outcome === 'created' && secretOf(latestOf(applied)) === secret,
  );

/** The Secret that a custom resource makes if it makes one, as an ExternalSecret or a Certificate does. */
export const secretOf = ({ raw, name }: WrittenObject): string =>
  typed(raw, 'Certificate').spec?.secretName ||
  typed(raw, 'ExternalSecret').spec?.target?.name ||
  typed(raw, 'VaultStaticSecret').spec?.destination?.name ||
  name;

/** Kinds that only refer to Services and Secrets, and often have the name of their application. */
const MAKES_NOTHING = /(?:Route|Monitor|Rule|Policy|Autoscaler|^Kustomization|^Application|Repository)$/;

/** Whether something may create an object at run time: an operator, a chart that was not rendered, or a pod. */
export function mayBeCreated(need: Need, namespace: string, { live, otherUnits }: Surroundings): boolean {
  const { kind, name } = need;
  const { mentioning, customResources } = live.after;
  const prefixes = name.split('-').map((_, index, parts) => parts.slice(0, index + 1).join('-'));
  const mayMake = (object: WrittenObject): boolean => {
    if (MAKES_NOTHING.test(object.kind)) return false;
    const isPrefix = object.namespace === namespace && prefixes.includes(object.name);
    if (object.kind === 'HelmRelease') return isPrefix && !otherUnits.hasUnit(object);
    if (isPrefix && mayHoldData(object)) return true;
    return secretsMadeBy(object).length === 0 && allStrings(object.raw).includes(name);
  };
  const mayCreate = ({ raw }: WrittenObject): boolean =>
    allStrings(typed(raw, 'Role').rules).includes(name) ||
    (typed(raw, 'Role').rules ?? []).some(
      ({ resources = [], verbs }) => resources.includes(`${kind.toLowerCase()}s`) && verbs.includes('create'),
    );
  const isCopied = ({ raw }: WrittenObject): boolean =>
    COPIES.test(JSON.stringify(raw)) && allStrings(raw).includes(name);
  return (
    customResources().some(mayMake) ||
    mentioning(['Role'], namespace, name).some(mayCreate) ||
    prefixes.some((prefix) => mentioning(['HelmRelease', 'Cluster'], namespace, prefix).some(mayMake)) ||
    mentioning(['ClusterExternalSecret', 'Bundle'], undefined, name).some(mayMake) ||
    mentioning(CONFIG_KINDS, undefined, name).some(isCopied)
  );
}
