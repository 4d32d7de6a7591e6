/** The JSON patches that make a synthesized object equal to the wanted one. They cover all that has no property. */
import { call, type Code, method, type Statement, type Value } from './code';
import { isObject, type Json, type JsonObject } from '../../manifest/objects';
import { parseQuantity } from '../../manifest/quantity';
import { list, object, same } from '../../manifest/values';
import { plain, without } from '../release/plain';

export interface Patch {
  readonly path: readonly (string | number)[];
  /** Undefined removes the field. */
  readonly value: Json | undefined;
}

export const pointer = (path: Patch['path']): string =>
  path.map((key) => `/${String(key).replaceAll('~', '~0').replaceAll('/', '~1')}`).join('');

export const add = (path: Patch['path'], value: Value): Code => call('JsonPatch.add', pointer(path), value);

/** @param target an ApiObject */
export function patchStatement(target: Code, patches: readonly Patch[], comment?: string): Statement[] {
  const codes = patches.map(({ path, value }) =>
    value === undefined
      ? call('JsonPatch.remove', pointer(path))
      : // In a list, `add` would insert.
        call(typeof path.at(-1) === 'number' ? 'JsonPatch.replace' : 'JsonPatch.add', pointer(path), value as Value),
  );
  return codes.length === 0 ? [] : [{ code: method(target, 'addJsonPatch', ...codes), comment }];
}

/** The differences of the specs that change what the object does. */
export const patchesBetween = (got: JsonObject, wanted: JsonObject): Patch[] =>
  differences(comparable(got), comparable(wanted), ['spec'], plain(wanted).spec).filter(
    ({ path, value }) =>
      // cdk8s-plus names the namespace of the set in a term of an affinity, which is what a term without one means.
      !(value === undefined && path.at(-1) === 'namespaces' && path.includes('podAntiAffinity')),
  );

/** The spec, with one spelling for values that the constructs spell in another way than people do. */
function comparable(raw: JsonObject): JsonObject {
  const spec = object(plain(raw), 'spec');
  if (raw.kind !== 'StatefulSet') return spec;
  const template = object(spec, 'template');
  const pod = object(template, 'spec');
  const containers = (field: string): JsonObject =>
    pod[field] === undefined ? {} : { [field]: list(pod, field).map(withPortNumbers) };
  const { runAsNonRoot, ...context } = object(pod, 'securityContext');
  const hasToken = pod.serviceAccountName === undefined && pod.automountServiceAccountToken === true;
  return {
    ...spec,
    serviceName: spec.serviceName || undefined,
    template: {
      // The controller ignores the name and the namespace of the template.
      metadata: without(object(template, 'metadata'), ['name', 'namespace']),
      spec: {
        ...without(pod, hasToken ? ['automountServiceAccountToken'] : []),
        ...containers('containers'),
        ...containers('initContainers'),
        securityContext: { ...context, runAsNonRoot: runAsNonRoot || undefined },
      },
    },
  };
}

/** The number of a port that a probe or a hook names. */
export const portNumber = (container: JsonObject, port: Json | undefined): Json | undefined =>
  list(container, 'ports').find(({ name }) => name !== undefined && name === port)?.containerPort ?? port;

function withPortNumbers(container: JsonObject): JsonObject {
  const numbered = (value: Json | undefined): Json | undefined =>
    !isObject(value)
      ? value
      : Object.fromEntries(
          Object.entries(value).map(([key, item]) => [
            key,
            key === 'port' ? portNumber(container, item) : numbered(item),
          ]),
        );
  return numbered(container) as JsonObject;
}

/** @param written `wanted` as it is to be written */
function differences(
  got: Json | undefined,
  wanted: Json | undefined,
  path: Patch['path'],
  written: Json | undefined,
): Patch[] {
  if (isObject(got) && isObject(wanted)) {
    return [...new Set([...Object.keys(wanted), ...Object.keys(got)])].flatMap((key) =>
      differences(got[key], wanted[key], [...path, key], isObject(written) ? written[key] : undefined),
    );
  }
  if (Array.isArray(got) && Array.isArray(wanted) && Array.isArray(written)) {
    // cdk8s-plus sorts the files of a volume.
    if (
      path.at(-1) === 'items' &&
      got.length === wanted.length &&
      wanted.every((item) => got.some((each) => same(each, item)))
    )
      return [];
    const places = placesOf(got, wanted, path.at(-1) === 'volumes');
    if (places !== undefined) {
      return wanted.flatMap((item, index) =>
        places[index] < 0
          ? [{ path: [...path, '-'], value: written[index] }]
          : differences(got[places[index]], item, [...path, places[index]], written[index]),
      );
    }
  }
  return isSame(got, wanted, path) ? [] : [{ path, value: wanted === undefined ? undefined : written }];
}

const nameOf = (item: Json): Json | undefined =>
  isObject(item) ? (item.name ?? object(item, 'metadata').name) : undefined;

/** For each wanted item, its index in `got`, or -1 if it can be appended. Undefined if the list has to be replaced. */
function placesOf(got: readonly Json[], wanted: readonly Json[], inAnyOrder: boolean): number[] | undefined {
  const places = wanted.map((item, index) =>
    inAnyOrder ? got.findIndex((each) => nameOf(each) === nameOf(item)) : index < got.length ? index : -1,
  );
  const found = places.filter((place) => place >= 0);
  const areNamesakes = places.every((place, index) => place < 0 || nameOf(got[place]) === nameOf(wanted[index]));
  return new Set(found).size === got.length && areNamesakes ? places : undefined;
}

function isSame(got: Json | undefined, wanted: Json | undefined, path: Patch['path']): boolean {
  if (got === wanted) return true;
  if (path.at(-1) !== 'sizeLimit' && path.at(-2) !== 'requests' && path.at(-2) !== 'limits') return false;
  const [a, b] = [got, wanted].map((each) => parseQuantity(String(each)));
  return typeof a !== 'string' && typeof b !== 'string' && a.nanos === b.nanos;
}
