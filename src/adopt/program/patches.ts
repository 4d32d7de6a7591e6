/** The JSON patches that make a synthesized object equal to the wanted one. They cover all that has no property. */
import { call, Code, method, type Statement } from './code';
import type { Container } from '../../manifest/api/types';
import { compare, type Pair, same } from '../../manifest/compare';
import { isObject, type Json, type JsonObject, objectOrEmpty } from '../../manifest/json';
import { metadataOf } from '../../manifest/metadata';
import { parseQuantity } from '../../manifest/quantity';
import { podSpec, setSpec } from '../../manifest/workloads';
import { withoutDefaults, without } from '../release/plain';

export interface Patch {
  readonly path: readonly (string | number)[];
  /** Undefined removes the field. */
  readonly value: Json | undefined;
}

export const pointer = (path: Patch['path']): string =>
  path.map((key) => `/${String(key).replaceAll('~', '~0').replaceAll('/', '~1')}`).join('');

/** @param target an ApiObject */
export function patchStatement(target: Code, patches: readonly Patch[], comment?: string): Statement[] {
  if (patches.length === 0) return [];
  return [{ code: method(target, 'addJsonPatch', ...patches.map(patchCode)), comment }];
}

function patchCode({ path, value }: Patch): Code {
  if (value === undefined) return call('JsonPatch.remove', pointer(path));
  // In a list, `add` would insert.
  return call(typeof path.at(-1) === 'number' ? 'JsonPatch.replace' : 'JsonPatch.add', pointer(path), value);
}

/** `before` is the synthesized value, and `after` the wanted one, both as `comparable` spells them. */
interface SpecPair extends Pair<string | number> {
  /** The wanted value in its own spelling, for the patch. */
  readonly original?: Json;
}

/** The differences of two sets' specs that change what they do. */
export function patchesBetween(actual: JsonObject, wanted: JsonObject): Patch[] {
  const specs: SpecPair = {
    path: ['spec'],
    before: comparable(actual),
    after: comparable(wanted),
    original: withoutDefaults(wanted).spec,
  };
  const patches = compare(specs, { isSame, children }).map(({ path, after, original }) => ({
    path,
    value: after === undefined ? undefined : original,
  }));
  return patches.filter((patch) => !removesOwnNamespace(patch));
}

/** cdk8s-plus names the namespace of the set in a term of an affinity, which is what a term without one means. */
const removesOwnNamespace = ({ path, value }: Patch): boolean =>
  value === undefined && path.at(-1) === 'namespaces' && path.includes('podAntiAffinity');

/** The spec, with one spelling for values that the constructs spell in another way than people do. */
function comparable(raw: JsonObject): JsonObject {
  const set = withoutDefaults(raw);
  const spec = setSpec(set);
  const pod = podSpec(set);
  const { runAsNonRoot, ...context } = pod.securityContext ?? {};
  const hasToken = pod.serviceAccountName === undefined && pod.automountServiceAccountToken === true;
  return {
    ...spec,
    serviceName: spec.serviceName || undefined,
    template: {
      // The controller ignores the name and the namespace of the template.
      metadata: without(metadataOf(spec.template), ['name', 'namespace']),
      spec: {
        ...without(pod, hasToken ? ['automountServiceAccountToken'] : []),
        containers: pod.containers.map(withPortNumbers),
        initContainers: pod.initContainers?.map(withPortNumbers),
        securityContext: { ...context, runAsNonRoot: runAsNonRoot || undefined },
      },
    },
  };
}

/** The number of a port that a probe or a hook names. */
export const portNumber = ({ ports = [] }: Pick<Container, 'ports'>, port: Json | undefined): Json | undefined =>
  ports.find(({ name }) => name !== undefined && name === port)?.containerPort ?? port;

function withPortNumbers(container: Container): JsonObject {
  const replacePorts = (object: JsonObject): JsonObject => {
    const fields = Object.entries(object).map(([key, value]) => {
      if (key === 'port') return [key, portNumber(container, value)];
      return [key, isObject(value) ? replacePorts(value) : value];
    });
    return Object.fromEntries(fields);
  };
  return replacePorts(container);
}

function children({ path, before, after, original }: SpecPair): SpecPair[] | undefined {
  if (isObject(before) && isObject(after)) {
    const keys = new Set([...Object.keys(after), ...Object.keys(before)]);
    return [...keys].map((key) => ({
      path: [...path, key],
      before: before[key],
      after: after[key],
      original: objectOrEmpty(original)[key],
    }));
  }
  if (!Array.isArray(before) || !Array.isArray(after) || !Array.isArray(original)) return undefined;
  return pairItems(before, after, path.at(-1) === 'volumes')?.map((position, index) => ({
    path: [...path, position < 0 ? '-' : position],
    before: before[position],
    after: after[index],
    original: original[index],
  }));
}

const listItemName = (item: Json): Json | undefined =>
  isObject(item) ? (item.name ?? metadataOf(item).name) : undefined;

/** For each wanted item, its index in `actual`, or -1 if it can be appended. Undefined to replace the list. */
function pairItems(actual: readonly Json[], wanted: readonly Json[], inAnyOrder: boolean): number[] | undefined {
  const indexes = wanted.map((item, index) => {
    if (inAnyOrder) return actual.findIndex((other) => listItemName(other) === listItemName(item));
    return index < actual.length ? index : -1;
  });
  const found = indexes.filter((position) => position >= 0);
  const areNamesakes = indexes.every(
    (position, index) => position < 0 || listItemName(actual[position]) === listItemName(wanted[index]),
  );
  return new Set(found).size === actual.length && areNamesakes ? indexes : undefined;
}

function isSame({ path, before, after }: SpecPair): boolean {
  if (before === after) return true;
  if (path.at(-1) === 'items' && Array.isArray(before) && Array.isArray(after)) {
    // cdk8s-plus sorts the files of a volume.
    return before.length === after.length && after.every((item) => before.some((other) => same(other, item)));
  }
  const isQuantity = path.at(-1) === 'sizeLimit' || path.at(-2) === 'requests' || path.at(-2) === 'limits';
  if (!isQuantity || typeof before === 'object' || typeof after === 'object') return false;
  const first = parseQuantity(String(before));
  const second = parseQuantity(String(after));
  return typeof first !== 'string' && typeof second !== 'string' && first.nanos === second.nanos;
}
