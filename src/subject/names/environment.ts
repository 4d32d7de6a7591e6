/**
 * The environment variables of a container, as the kubelet computes them (kubelet_pods.go:makeEnvironmentVariables).
 */
import { configNamed, keysOf, textsOf } from './configs';
import { bounded, expand, referencesIn } from './expand';
import type { Container, EnvVarSource } from '../../manifest/api/types';
import type { ManifestObject, Manifests, StatefulSet } from '../../manifest/objects';
import type { PodOwner } from '../pods';

/**
 * Placeholder for the ordinal of the pod that reads a text: a private-use character, which manifests do not contain.
 */
export const OWN = '\uE000';

/** A reference that the kubelet does not replace. */
export interface Unexpanded {
  /** The index of the variable whose value contains it. */
  readonly index: number;
  readonly name: string;
  /** The index of its definition, if that comes too late. Absent if there is none. */
  readonly definedAt?: number;
}

export interface Environment {
  /** The values that follow from the manifests. */
  readonly values: ReadonlyMap<string, string>;
  readonly unexpanded: readonly Unexpanded[];
}

/** The workload of a container, and the manifests that it may read. */
export interface PodContext {
  readonly set: ManifestObject<PodOwner>;
  readonly manifests: Manifests;
}

export interface SetContext extends PodContext {
  readonly set: ManifestObject<StatefulSet>;
}

export function environmentOf(container: Container, context: PodContext): Environment {
  const { env = [] } = container;
  const { values, isWhole } = importedBy(container, context);
  const defined = new Set(values.keys());
  const unexpanded: Unexpanded[] = [];
  // One bound for all variables: each of a thousand could otherwise reach it.
  const valueOf = bounded((name) => values.get(name));
  const firstIndexes = new Map(env.map(({ name }, index) => [name, index] as const).reverse());
  env.forEach(({ name, value = '', valueFrom }, index) => {
    for (const reference of new Set(referencesIn(value))) {
      if (defined.has(reference) || !isWhole || !isVariable(reference)) continue;
      unexpanded.push({ index, name: reference, definedAt: firstIndexes.get(reference) });
    }
    const known =
      value === '' && valueFrom !== undefined ? valueFromSource(valueFrom, context) : expand(value, valueOf);
    if (known === undefined) values.delete(name);
    else values.set(name, known);
    defined.add(name);
  });
  return { values, unexpanded };
}

/** Not the variables of Services (kubelet/envvars/envvars.go:FromServices), nor `$(command)` of a shell. */
const isVariable = (name: string): boolean =>
  /^[A-Z_][A-Z0-9_]*$/.test(name) && !/_SERVICE_HOST$|_SERVICE_PORT(?:_|$)|_PORT(?:_\d+_|$)/.test(name);

/** The variables of envFrom, and whether all of its sources are among the files. */
function importedBy({ envFrom = [] }: Container, { set, manifests }: PodContext) {
  const values = new Map<string, string>();
  let isWhole = true;
  for (const { secretRef, configMapRef, prefix = '' } of envFrom) {
    const kind = secretRef === undefined ? 'ConfigMap' : 'Secret';
    const config = configNamed(manifests, set.namespace, kind, (secretRef ?? configMapRef)?.name ?? '');
    if (config === undefined) {
      isWhole = false;
      continue;
    }
    for (const key of keysOf(config)) values.set(prefix + key, '');
    for (const [key, value] of textsOf(config)) values.set(prefix + key, value);
  }
  return { values, isWhole };
}

/** The value of `valueFrom`, if the manifests contain it. */
function valueFromSource(
  { fieldRef, configMapKeyRef }: EnvVarSource,
  { set, manifests }: PodContext,
): string | undefined {
  if (fieldRef?.fieldPath === 'metadata.name') return `${set.name}-${OWN}`;
  if (fieldRef?.fieldPath === 'metadata.namespace') return set.namespace;
  if (configMapKeyRef?.name === undefined) return undefined;
  const config = configNamed(manifests, set.namespace, 'ConfigMap', configMapKeyRef.name);
  return config && textsOf(config).find(([key]) => key === configMapKeyRef.key)?.[1];
}
