/**
 * Every place that replaces a method of a cdk8s or cdk8s-plus object. These depend on how cdk8s renders, which is not
 * its public API, so look here first if a new release of a peer changes a manifest.
 */
import { ApiObject, ApiObjectMetadataDefinition, App, Chart, IResolver, JsonPatch } from 'cdk8s';
import { IConstruct } from 'constructs';
import * as kplus from '../kplus';

/** Renders a volume, probe or selector in a form that cdk8s-plus lacks. Their constructors are private. */
export function overrideRendering<T>(target: { _toKube(container: kplus.Container): T }, render: () => T): void {
  target._toKube = render;
}

/** Replaces the way in which a key of the Secret becomes an environment variable. */
export function overrideEnvValue(secret: kplus.ISecret, envValue: kplus.ISecret['envValue']): void {
  secret.envValue = envValue;
}

/** Replaces the rendering of an object, and returns the rendering function of cdk8s. */
export function overrideToJson(object: ApiObject, toJson: () => object): () => any {
  const render = object.toJson.bind(object);
  object.toJson = toJson;
  return render;
}

/** Returns the growing list of the JSON patches that are added from now on. */
export function observePatches(object: ApiObject): readonly JsonPatch[] {
  const add = object.addJsonPatch.bind(object);
  const patches: JsonPatch[] = [];
  object.addJsonPatch = (...added) => {
    patches.push(...added);
    add(...added);
  };
  return patches;
}

/** The JSON patches that cdk8s applies to an object. It keeps them private. */
export const patchesOf = (object: ApiObject): readonly JsonPatch[] => Reflect.get(object, 'patches') ?? [];

/** Calls `render` while the object has only its first JSON patches. */
export function withFirstPatches<T>(object: ApiObject, count: number, render: () => T): T {
  const all = patchesOf(object);
  Reflect.set(object, 'patches', all.slice(0, count));
  try {
    return render();
  } finally {
    Reflect.set(object, 'patches', all);
  }
}

/** The labels and annotations so far. `toJson` would also run the resolvers. */
export const entriesOfMetadata = (metadata: ApiObjectMetadataDefinition): object => ({
  ...Reflect.get(metadata, 'labels'),
  ...Reflect.get(metadata, 'annotations'),
});

/** Puts a resolver before the resolvers of the app, once. */
export function prependResolver({ resolvers }: App, resolver: IResolver): void {
  if (!resolvers.includes(resolver)) resolvers.unshift(resolver);
}

/** Changes the list of a chart's rendered objects. An app with a folder for each chart does not use that list. */
export function overrideChartRendering(chart: Chart, change: (objects: object[]) => object[]): void {
  const render = chart.toJson.bind(chart);
  chart.toJson = () => change(render());
}

/** Calls `notice` whenever somebody looks for a child of the construct, as `ApiObject.of` and `findAll` do. */
export function watchChildren({ node }: IConstruct, notice: () => void): void {
  const inherited = Object.getPrototypeOf(node);
  for (const member of ['children', 'defaultChild', 'tryFindChild']) {
    Object.defineProperty(node, member, {
      configurable: true,
      get: () => {
        notice();
        return Reflect.get(inherited, member, node);
      },
      set: (value) => {
        Reflect.set(inherited, member, value, node);
      },
    });
  }
}
