/**
 * The environment variables of a container, as the kubelet computes them (kubelet_pods.go:makeEnvironmentVariables).
 */
import { configNamed, keysOf, textsOf } from './configs';
import { expand, referencesIn } from './expand';
import type { Container, JsonObject, ManifestObject, Manifests, StatefulSet } from '../../manifest/objects';
import { asJson } from '../../manifest/objects';
import { fieldOf, list, object, text } from '../../manifest/values';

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

/** The set of a container, and the manifests that it may read. */
export interface Place {
  readonly set: ManifestObject<StatefulSet>;
  readonly manifests: Manifests;
}

export function environmentOf(container: Container, place: Place): Environment {
  const { env = [] } = container;
  const { values, isWhole } = importedBy(container, place);
  const defined = new Set(values.keys());
  const unexpanded: Unexpanded[] = [];
  env.forEach(({ name, value = '', valueFrom }, index) => {
    for (const reference of referencesIn(value)) {
      const definedAt = env.findIndex((each) => each.name === reference);
      if (defined.has(reference) || !isWhole || !isVariable(reference)) continue;
      unexpanded.push({ index, name: reference, ...(definedAt < 0 ? {} : { definedAt }) });
    }
    const known =
      value === '' && valueFrom !== undefined
        ? valueFromSource(valueFrom, place)
        : expand(value, (each) => values.get(each));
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
function importedBy(container: Container, { set, manifests }: Place) {
  const values = new Map<string, string>();
  let isWhole = true;
  for (const source of list(asJson(container), 'envFrom')) {
    const kind = fieldOf(source, 'secretRef') === undefined ? 'ConfigMap' : 'Secret';
    const name = text(object(source, kind === 'Secret' ? 'secretRef' : 'configMapRef'), 'name');
    const config = configNamed(manifests, set.namespace, kind, name);
    isWhole &&= config !== undefined;
    for (const key of config === undefined ? [] : keysOf(config)) values.set(`${text(source, 'prefix')}${key}`, '');
    for (const [key, value] of config === undefined ? [] : textsOf(config)) {
      values.set(`${text(source, 'prefix')}${key}`, value);
    }
  }
  return { values, isWhole };
}

/** The value of `valueFrom`, if the manifests contain it. */
function valueFromSource(source: JsonObject, { set, manifests }: Place): string | undefined {
  switch (text(object(source, 'fieldRef'), 'fieldPath')) {
    case 'metadata.name':
      return `${set.name}-${OWN}`;
    case 'metadata.namespace':
      return set.namespace;
  }
  const { name, key } = object(source, 'configMapKeyRef');
  const config = configNamed(manifests, set.namespace, 'ConfigMap', String(name));
  return config === undefined ? undefined : new Map(textsOf(config)).get(String(key));
}
